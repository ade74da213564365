// Sections often number their teams from 1, so one name on a roster can stand for several teams. It
// can just as well be one team whose members attend on different days. Only the teacher knows.

import { normalizeId } from '../common/normalize.ts';
import type { Answers } from './answers.ts';
import { isBlankValue } from './roster-cells.ts';
import type { RosterLearner } from './roster-learner.ts';
import { sectionSeparator } from './team-names.ts';

/** The subjects of the answer. The second is for rosters that have a column named like the first. */
export const sectionSubjects = ['teams', 'team names'] as const;

/**
 * Canvas lists a student's sections as a sentence, in any order: "Lab A, Lab B, and Lecture". Moodle
 * separates a student's groups with commas.
 */
const listSeparator = /\s*[,;、]\s*(?:and\s+)?|\s+(?:and|und|et|y|e|en|och|и)\s+/;

/** Applies `teams=per-section`, if the teacher has answered that. */
export function splitTeams(learners: readonly RosterLearner[], answers: Answers): RosterLearner[] {
  if (!learners.some(({ group, section }) => group && section)) return [...learners];
  if (getSectionAnswer(answers) !== 'per-section') return [...learners];
  const split = [...listSplits(learners).values()].flat();
  return learners.map((learner) => split.find(({ id }) => id === learner.id) ?? learner);
}

/** Returns whether teams of the same name are `per-section` or `across-sections`, if that's known. */
export function getSectionAnswer(answers: Answers): string | undefined {
  const parse = (answer: string): string | undefined =>
    answer === 'per-section' || answer === 'across-sections' ? answer : undefined;
  return sectionSubjects.map((subject) => answers.tryParse(subject, parse)).findLast(Boolean);
}

/** Finds the teams that span sections, and returns their members as they would be after a split. */
export function listSplits(learners: readonly RosterLearner[]): Map<string, RosterLearner[]> {
  const named = learners.filter(({ group, isListedTeam }) => group && !isListedTeam);
  const teams = Map.groupBy(named, ({ group }) => group);
  const spanning = [...teams].filter(([, members]) => !areTogether(members));
  return new Map(spanning.map(([name, members]) => [name, splitTeam(members)]));
}

/** A student who fits into several of the new teams is left without one. */
function splitTeam(members: readonly RosterLearner[]): RosterLearner[] {
  const listPeers = (member: RosterLearner): RosterLearner[] =>
    members.filter((other) => areTogether([member, other]));
  const placed = members.filter((member) => areTogether(listPeers(member)));
  const getName = (member: RosterLearner): string => {
    const peers = listPeers(member).filter((peer) => placed.includes(peer));
    const sections = listSections(peers[0]!).filter(
      (section) => attendAll(peers, section) && !attendAll(placed, section),
    );
    return `${sections.join(', ')}${sectionSeparator}${member.group}`;
  };
  return members.map((member) => {
    if (placed.includes(member)) return { ...member, group: getName(member) };
    const candidates = listPeers(member).filter((peer) => placed.includes(peer));
    const reason = `"${member.group}" is a team in several sections`;
    const teams = [...new Set(candidates.map(getName))];
    return { ...member, group: '', unknownTeam: { reason, teams } };
  });
}

/** Two students are apart if each has a section that the other lacks, even if they share a lecture. */
function areTogether(students: readonly RosterLearner[]): boolean {
  const distinct = new Map(students.map((student) => [student.section, student]));
  const sets = [...distinct.values()].map((one) => new Set(listSections(one).map(normalizeId)));
  return sets.every((a) => sets.every((b) => a.isSubsetOf(b) || b.isSubsetOf(a)));
}

function attendAll(students: readonly RosterLearner[], section: string): boolean {
  return students.every((one) => listSections(one).map(normalizeId).includes(normalizeId(section)));
}

function listSections({ section = '' }: RosterLearner): string[] {
  return section.split(listSeparator).filter((part) => /^\w$/.test(part) || !isBlankValue(part));
}
