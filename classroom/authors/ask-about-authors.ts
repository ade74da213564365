import { quoteShellArg } from '../../platform/index.ts';
import { escapeControlChars } from '../../text/index.ts';
import { formatList } from '../../text/words.ts';
import { isSameSubject } from '../assignment/answers.ts';
import { formatTeam } from '../assignment/team-names.ts';
import { formatNameList } from '../common/format-name-list.ts';
import type { Authorship } from '../store/authorship.ts';
import type { Question } from '../store/questions.ts';
import {
  type AuthorSource,
  allUploadsSubject,
  formatNumberedName,
  listOptions,
  listSources,
  namesOtherWorker,
} from './author-answers.ts';
import { RosterTeams, type Student } from './roster-teams.ts';

/** The part of a class that the question about authors is derived from. */
export interface AuthorQuestionInput {
  readonly uploads: readonly Authorship[];
  readonly learners: readonly (Student & { readonly name: string; readonly inRoster: boolean })[];
  /** The ids of the uploads that are some student's attempt. */
  readonly attempted: ReadonlySet<string>;
  /** The points, extension and comments that each upload carries, in words, by its id. */
  readonly changes: ReadonlyMap<string, readonly string[]>;
  readonly exercises: readonly string[];
}

const reasons: Readonly<Record<AuthorSource, string>> = {
  saved: 'as before',
  named: 'as the upload says',
  roster: 'as the roster says',
};

/** Asks who wrote the uploads whose evidence disagrees. There's one question for all of them. */
export function askAboutAuthors(input: AuthorQuestionInput): Question[] {
  const { uploads, learners, attempted, changes, exercises } = input;
  const live = uploads.filter(({ id }) => attempted.has(id) || changes.has(id));
  const disputed = live.filter(({ isDisputed }) => isDisputed);
  if (disputed.length === 0) return [];
  const teams = RosterTeams.fromLearners(learners);
  const names = new Map(learners.map(({ id, name }) => [id, name]));
  const formatAuthors = (ids: readonly string[]): string =>
    formatList(ids.flatMap((id) => names.get(id) ?? []));
  const lines = disputed.flatMap((upload) => {
    const label = formatLabel(upload, live, uploads);
    const carried = changes.get(upload.id);
    const options = [...listOptions(upload, teams)].map(([source, authors]) => {
      const reason = source === 'named' && upload.clue ? upload.clue : reasons[source];
      const answer = source === 'roster' ? formatRosterAnswer(authors, teams) : source;
      return `  --answer ${quoteShellArg(escapeControlChars(`${label}=${answer}`))}  ${formatAuthors(authors)} (${reason})`;
    });
    const isReplaced = uploads.findLast(({ path }) => path === upload.path) !== upload;
    const isSuspect = namesOtherWorker(upload, uploads, teams);
    const details = [
      upload.key && isReplaced && ', which a newer upload has replaced',
      upload.key && describeMove(upload, formatAuthors(upload.senders)),
      carried && `, with ${formatList(carried)}`,
    ];
    return [
      `${escapeControlChars(label + details.filter(Boolean).join(''))}:`,
      ...options,
      ...(isSuspect
        ? ['  It names someone who has other work, so check that the names are true.']
        : []),
    ];
  });
  const sources = new Set(disputed.flatMap((upload) => listSources(upload, uploads, teams)));
  const quoted = [...new Set(disputed.map(({ name }) => `"${name}"`))];
  return [
    {
      about: 'authors',
      learners: [...new Set(disputed.flatMap((upload) => listAffected(upload, teams)))],
      exercises,
      text: `Who are the authors of the upload${quoted.length > 1 ? 's' : ''} ${formatNameList(quoted)}? The evidence disagrees.`,
      remedy: [
        'Run `class grade` again with one answer for each upload. The week remembers it.',
        ...lines,
        'You can also answer with any team, or with students, separated by commas.',
        `To answer for all at once, add --answer ${allUploadsSubject}=${[...sources].join(` or ${allUploadsSubject}=`)}.`,
      ].join('\n'),
    },
  ];
}

function describeMove({ team, previous }: Authorship, senders: string): string {
  if (!senders || !previous?.team || previous.team === team) return '';
  return `, which ${senders} sent before moving from "${previous.team}" to ${team ? `"${team}"` : 'no team'}`;
}

/** A name alone would be taken for the newest upload that has it. */
function formatLabel(
  upload: Authorship,
  live: readonly Authorship[],
  all: readonly Authorship[],
): string {
  const isAmbiguous = live.some((one) => one !== upload && isSameSubject(one.name, upload.name));
  return isAmbiguous ? formatNumberedName(upload, all) : upload.name;
}

/** Whoever else wrote a new upload, its sender did. */
function listAffected(upload: Authorship, teams: RosterTeams): string[] {
  const candidates = [...listOptions(upload, teams).values()].flat();
  const certain = upload.key && !upload.decidedBy ? upload.senders : [];
  return candidates.filter((id) => !certain.includes(id));
}

/** The answer has to mean the same students if the teacher gives it later. */
function formatRosterAnswer(authors: readonly string[], teams: RosterTeams): string {
  const team = teams.getTeam(authors[0]!);
  return authors.length > 1 && teams.areSame(teams.listMembers(team), authors)
    ? formatTeam(team)
    : authors.join();
}
