import { expect, it } from 'vitest';
import { parseRoster } from '../../inputs/assignment/roster.ts';
import { labelEntries } from '../../uploads/unpacking/downloads/label-entries.ts';
import type { EntryKind } from '../../uploads/unpacking/entry.ts';
import { groupSubmissions } from '../../uploads/unpacking/submission.ts';
import { matchLearners } from './match-learners.ts';

const teams = [
  'Raft',
  'Raft Riders',
  'The etcd Fans',
  'Équipe Zéro',
  '共识队',
  'Team 1',
  'Team 12',
  '3',
  'Stores',
  'Warm Up',
  'Cole',
  'C++ Club',
  'C# Club',
];
const rows = [
  '1,Ada Abel,Quorum',
  '2,Ben Brandt,Quorum',
  '12,Cy Cole,Paxos',
  ...teams.map((team, index) => `${9000 + index},,${team}`),
];
const roster = parseRoster(['id,name,team', ...rows].join('\n'), 'roster.csv');

function match(names: readonly string[], kind: EntryKind = 'folder', signatures: string[] = []) {
  const entries = names.map((name) => ({ name, stem: name, path: name, kind, modifiedMs: 0 }));
  const submissions = groupSubmissions(labelEntries(entries, { dir: '/nowhere', timeZone: null }));
  const signed = submissions.map((one) => ({ ...one, signatures }));
  return matchLearners(signed, roster, 'Week 1: Stores start/warm-up etcd/lease');
}

/** Lists the teams that get work, and those that wait for an answer with a `?`. */
function listTeams(...args: Parameters<typeof match>): string {
  const found = match(...args).flatMap(({ person, inRoster, submissions, possibleMatches }) => {
    if (!inRoster || submissions.length + possibleMatches.length === 0) return [];
    return submissions.length > 0 ? person.group : `${person.group}?`;
  });
  return [...new Set(found)].join();
}

it.each([
  ['week-1-quorum', 'Quorum'],
  ['hw3_team-raft_final', 'Raft'],
  ['week-1-raft-riders', 'Raft Riders'],
  ['week-1-raft-kings', 'Raft?'],
  ['week-1-the-etcd-fans', 'The etcd Fans'],
  ['hw1_equipe_zero', 'Équipe Zéro'],
  ['week1共识队', '共识队'],
  ['week-1-team-1', 'Team 1'],
  ['week-1-team01', 'Team 1'],
  ['week-1-team-12', 'Team 12'],
  ['Team 1 (2)', 'Team 1'],
  ['week-1-team-2', ''],
  ['week-1', ''],
  ['week-3', ''],
  ['team (3)', ''],
  ['week-1-group-3', '3'],
  ['stores-warm-up-quorum', 'Quorum'],
  ['stores-zed', ''],
  ['week-1-stores', 'Stores?'],
  ['week-1-team-stores', 'Stores'],
  ['week-1-cole', 'Paxos?,Cole?'],
  ['week-1-cy-cole', 'Paxos'],
  ['c-club', 'C++ Club?,C# Club?'],
  ['quorum-paxos', 'Quorum?,Paxos?'],
  ['quorum-ada', 'Quorum'],
  ['quorum-ada-abel-ben-brandt', 'Quorum'],
  ['quorum-cy-cole', 'Quorum?,Paxos?'],
  ['Quorum_Cy Cole', 'Paxos'],
  ['Quorum_Zed Zink', 'Quorum?'],
  ['Quorm', 'Quorum?'],
  ['Quorum-Ada Abel_7_assignsubmission_file_', 'Quorum'],
  ['teamquorum_77_901_a', 'Quorum'],
])('matches the entry %s to "%s"', (name, expected) => {
  expect(listTeams([name])).toBe(expected);
});

it.each([
  [['week-1-3', 'week-1-stores', 'week-1-warm-up'], '3,Stores,Warm Up'],
  [['week-1-team-1', 'week-1-team-12'], 'Team 1,Team 12'],
  [['k8s-quorum', 'k8s-cy-cole'], 'Quorum,Paxos'],
])('matches the repositories %s', (names, expected) => {
  expect(listTeams(names, 'clone')).toBe(expected);
});

it.each([
  ['hand-in', 'Team Quorum', 'Quorum'],
  ['hand-in', 'Quorum (Ada, Ben)', 'Quorum'],
  ['Ada Abel', 'Team Quorum', 'Quorum'],
  ['quorum-fixed', 'Quorum', 'Quorum'],
  ['week-1-quorum', 'Ben Brandt', 'Quorum'],
  ['week-1-quorum', 'Cy Cole', 'Quorum?,Paxos?'],
  ['week-1-team-1', 'Cy Cole', 'Paxos'],
])('matches %s, signed by %s, to "%s"', (name, signature, expected) => {
  expect(listTeams([name], 'folder', [signature])).toBe(expected);
});

it("gives every member all of the team's attempts, and says why", () => {
  expect(match(['quorum-v1', 'quorum-v2', 'paxos'])[1]!.matchReasons).toEqual([
    'quorum-v1: the team name "quorum" is in "quorum-v1"',
    'quorum-v2: the team name "quorum" is in "quorum-v2"',
  ]);
});

it.each([
  ['quorum-fixed', 'Quorum (team)'],
  ['Ada Abell', 'Ada Abel (1)'],
])('gives no teammate a zero while %s could be from %s', (name, owner) => {
  expect(match([name])[1]!.possibleMatches).toEqual([expect.stringContaining(`from ${owner}:`)]);
});
