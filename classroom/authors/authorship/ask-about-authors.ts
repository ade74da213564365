import { quoteShellArg } from '../../../platform/index.ts';
import { escapeControlChars } from '../../../text/index.ts';
import { formatList } from '../../../text/words.ts';
import { formatTeam } from '../../inputs/assignment/team-names.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import type { Authorship } from '../../store/authorship.ts';
import type { Question } from '../../store/questions.ts';
import {
  type AuthorSource,
  allUploadsSubject,
  formatSubject,
  listOptions,
  listSources,
  namesOtherWorker,
} from './author-answers.ts';
import { RosterTeams, type Student } from './roster-teams.ts';

/** Returns the totals of `students` if an upload had these authors. Null means no grade yet. */
export type TotalPredictor = (
  upload: Authorship,
  authors: readonly string[],
  students: readonly string[],
) => ReadonlyMap<string, number | null>;

/** The part of a class that the question about authors is derived from. */
export interface AuthorQuestionInput {
  readonly uploads: readonly Authorship[];
  readonly learners: readonly (Student & { readonly name: string; readonly inRoster: boolean })[];
  /** The ids of the uploads that are some student's attempt. */
  readonly attempted: ReadonlySet<string>;
  /** The points, extension and comments that each upload carries, in words, by its id. */
  readonly changes: ReadonlyMap<string, readonly string[]>;
  readonly exercises: readonly string[];
  /** Absent if nothing has been graded, as in a dry run. */
  readonly predictTotals?: TotalPredictor;
}

/** One way to answer for an upload. */
interface Choice {
  readonly answer: string;
  readonly authors: readonly string[];
  readonly reason: string;
}

type NameFormatter = (ids: readonly string[]) => string;

const reasons: Readonly<Record<AuthorSource, string>> = {
  saved: 'as before',
  named: 'as the upload says',
  roster: 'as the roster says',
};

/** Asks who gets the uploads whose evidence disagrees. There's one question for all of them. */
export function askAboutAuthors(input: AuthorQuestionInput): Question[] {
  const { uploads, learners, attempted, changes, exercises } = input;
  const disputed = uploads.filter(
    ({ id, isDisputed }) => isDisputed && (attempted.has(id) || changes.has(id)),
  );
  if (disputed.length === 0) return [];
  const teams = RosterTeams.fromLearners(learners);
  const names = new Map(learners.map(({ id, name }) => [id, name]));
  const formatNames: NameFormatter = (ids) => formatList(ids.flatMap((id) => names.get(id) ?? []));
  const quoted = [...new Set(disputed.map(({ name }) => `"${name}"`))];
  const hasSeveral = disputed.length > 1;
  return [
    {
      about: 'authors',
      learners: [...new Set(disputed.flatMap((upload) => listAffected(upload, teams)))],
      exercises,
      text: `Who gets the points for the upload${quoted.length > 1 ? 's' : ''} ${formatNameList(quoted)}? The evidence about the authors disagrees.`,
      remedy: [
        `Run \`npx course class grade --out FOLDER\` with one answer${hasSeveral ? ' for each upload' : ''}.`,
        ...disputed.flatMap((upload) => formatUpload(upload, input, teams, formatNames)),
        ...(hasSeveral && input.predictTotals
          ? ['Each line of totals is for that answer alone.']
          : []),
        'You can also answer with any team, or with students, separated by commas.',
        ...formatAnswersForAll(disputed, uploads, teams),
      ].join('\n'),
    },
  ];
}

function formatUpload(
  upload: Authorship,
  { uploads, changes, predictTotals }: AuthorQuestionInput,
  teams: RosterTeams,
  formatNames: NameFormatter,
): string[] {
  const subject = formatSubject(upload, uploads);
  const carried = changes.get(upload.id);
  const isReplaced = uploads.findLast(({ path }) => path === upload.path) !== upload;
  const details = [
    upload.key && isReplaced && ', which a newer upload has replaced',
    upload.key && describeMove(upload, formatNames(upload.senders)),
    carried && `, with ${formatList(carried)}`,
  ];
  const choices = listChoices(upload, teams);
  const students = [...new Set(choices.flatMap(({ authors }) => authors))];
  const lines = choices.flatMap(({ answer, authors, reason }) => [
    `  --answer ${quoteShellArg(escapeControlChars(`${subject}=${answer}`))}  ${formatNames(authors)} (${reason})`,
    ...formatTotals(predictTotals?.(upload, authors, students) ?? new Map(), formatNames),
  ]);
  if (namesOtherWorker(upload, uploads, teams))
    lines.push('  It names someone who has other work, so check that the names are true.');
  return [`${escapeControlChars(subject + details.filter(Boolean).join(''))}:`, ...lines];
}

/** Lists the answers that lead to different authors. */
function listChoices(upload: Authorship, teams: RosterTeams): Choice[] {
  const choices = [...listOptions(upload, teams)].map(([source, authors]) => ({
    answer: source === 'roster' ? formatAuthorsAnswer(authors, teams) : source,
    authors,
    reason: source === 'named' && upload.clue ? upload.clue : reasons[source],
  }));
  // With both teams' uploads, a mover can earn more than either team.
  const formerTeam = hasMoved(upload) ? teams.listMembers(upload.previous!.team) : [];
  if (formerTeam.some((id) => upload.authors.includes(id))) {
    const answer = formatAuthorsAnswer(formerTeam, teams);
    choices.push({ answer, authors: formerTeam, reason: 'the former team, as it is now' });
  }
  const listPresent = ({ authors }: Choice): string =>
    JSON.stringify(authors.filter((id) => teams.has(id)).sort());
  return [...Map.groupBy(choices, listPresent).values()].map((same) => ({
    ...same[0]!,
    reason: same.map(({ reason }) => reason).join(', and '),
  }));
}

function formatTotals(
  totals: ReadonlyMap<string, number | null>,
  formatNames: NameFormatter,
): string[] {
  const byTotal = Map.groupBy(totals.keys(), (id) => totals.get(id));
  const parts = [...byTotal]
    .sort(([a], [b]) => (b ?? -1) - (a ?? -1))
    .map(([total, ids]) => `${total ?? 'still open'} for ${formatNames(ids)}`);
  return totals.values().some((total) => total !== null) ? [`    Totals: ${parts.join('; ')}`] : [];
}

/** Offers the answers that settle several uploads, unless an earlier one has the same effect. */
function formatAnswersForAll(
  disputed: readonly Authorship[],
  uploads: readonly Authorship[],
  teams: RosterTeams,
): string[] {
  const sources = new Map(disputed.map((one) => [one, listSources(one, uploads, teams)]));
  const byEffect = new Map<string, string>();
  for (const source of new Set([...sources.values()].flat())) {
    const settled = disputed.filter((one) => sources.get(one)!.includes(source));
    const effect = settled.map((one) => [one.id, listOptions(one, teams).get(source)!.toSorted()]);
    const count = settled.length === disputed.length ? 'all' : settled.length;
    const line = `  --answer ${allUploadsSubject}=${source}  ${reasons[source]}, for ${count} of these uploads`;
    if (settled.length > 1) byEffect.getOrInsert(JSON.stringify(effect), line);
  }
  return byEffect.size > 0 ? ['To answer for several at once:', ...byEffect.values()] : [];
}

function hasMoved({ senders, team, previous }: Authorship): boolean {
  return senders.length > 0 && Boolean(previous?.team) && previous!.team !== team;
}

function describeMove(upload: Authorship, senders: string): string {
  const { team, previous } = upload;
  if (!senders || !hasMoved(upload)) return '';
  return `, which ${senders} sent before moving from "${previous!.team}" to ${team ? `"${team}"` : 'no team'}`;
}

/** The sender of a new upload needn't wait, unless it may be another team's archive. */
function listAffected(upload: Authorship, teams: RosterTeams): string[] {
  const options = listChoices(upload, teams).map(({ authors }) => authors);
  const senders = upload.key && !upload.decidedBy ? upload.senders : [];
  const certain = senders.filter((id) => options.every((authors) => authors.includes(id)));
  return options.flat().filter((id) => !certain.includes(id));
}

/** The answer has to mean the same students if the teacher gives it later. */
function formatAuthorsAnswer(authors: readonly string[], teams: RosterTeams): string {
  const team = teams.getTeam(authors[0]!);
  return authors.length > 1 && teams.areSame(teams.listMembers(team), authors)
    ? formatTeam(team)
    : authors.join();
}
