// Asks about manual points and extensions that disagree with each other, or with work that came
// after them. Setting them again is the answer.

import { quoteShellArg } from '../../../platform/index.ts';
import { formatList } from '../../../text/words.ts';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import { formatLearnerName } from '../../inputs/assignment/learner-name.ts';
import type { ManualExtension, Override } from '../../store/adjustments.ts';
import type { Authorship } from '../../store/authorship.ts';
import type { StoredLearner } from '../../store/parse-rows.ts';
import type { Question } from '../../store/questions.ts';
import { type GradebookCell, isDecided } from './cell.ts';
import { formatOverrideCommand, formatShownPoints, formatTarget, getWorth } from './overrides.ts';

/** One student's reason to ask, and the commands that answer it. */
export interface Doubt extends Pick<Question, 'about' | 'exercises'> {
  readonly learner: StoredLearner;
  /** The students whom a command with `--team` would reach. */
  readonly team: readonly string[];
  readonly reason: string;
  readonly listCommands: (learner: string) => string[];
}

/** Describes points for several uploads that don't agree. */
export function doubtRivalPoints(
  rows: readonly Override[],
  uploads: ReadonlyMap<string, Authorship>,
  rules: GradingRules,
): Omit<Doubt, 'learner' | 'team'> {
  const given = rows.map(
    (row) => `${describePoints(row, rules)} to "${uploads.get(row.uploadId!)!.name}"`,
  );
  return describeChoice(rows, `You gave ${formatList(given)}.`, rules);
}

/**
 * Describes points that hide the result of work which the teacher hasn't seen. That's only a doubt if
 * the work earns more, or if it's by other authors than the marked work and earns something else.
 */
export function doubtOutdatedPoints(
  rows: readonly Override[],
  cells: { readonly marked: GradebookCell; readonly automatic: GradebookCell },
  counted: Authorship | undefined,
  uploads: ReadonlyMap<string, Authorship>,
  rules: GradingRules,
): Omit<Doubt, 'learner' | 'team'> | undefined {
  const { marked, automatic } = cells;
  if (!counted || automatic.job === null || !isDecided(automatic)) return undefined;
  if (rows.some(({ seen }) => !seen || seen.includes(counted.id) || seen.includes(automatic.job!)))
    return undefined;
  const listAuthors = ({ authors }: Authorship): string => authors.toSorted().join();
  const isOtherWork = rows.some(
    ({ uploadId }) => uploadId && listAuthors(uploads.get(uploadId)!) !== listAuthors(counted),
  );
  if (isOtherWork ? automatic.points === marked.points : automatic.points <= marked.points)
    return undefined;
  const given = formatList(rows.map((row) => describePoints(row, rules)));
  const reason = `You gave ${given} for other work than "${counted.name}" has now, which earns ${automatic.points}.`;
  return describeChoice(rows, reason, rules);
}

/** Describes extensions for several teams that don't agree. */
export function doubtRivalExtensions(
  rows: readonly ManualExtension[],
  rules: GradingRules,
): Omit<Doubt, 'learner' | 'team'> {
  const texts = rows.map(({ text }) => text!);
  return {
    about: 'extension',
    exercises: rules.exercises.map(({ id }) => id),
    reason: `You gave their teams the extensions ${formatList(texts.map((text) => `"${text}"`))}.`,
    listCommands: (learner) =>
      [...texts, 'none'].map(
        (time) =>
          `npx course class extend ${quoteShellArg(learner)} ${quoteShellArg(time)} --out FOLDER`,
      ),
  };
}

/** A team gets one question, unless `--team` would also reach someone who isn't in doubt. */
export function askAboutMarks(doubts: readonly Doubt[]): Question[] {
  const getKey = ({ team, reason, exercises }: Doubt): string =>
    JSON.stringify([team.toSorted(), reason, exercises]);
  return [...Map.groupBy(doubts, getKey).values()]
    .flatMap((same) => (same.length === same[0]!.team.length ? [same] : same.map((one) => [one])))
    .map(toQuestion);
}

function toQuestion(doubts: readonly Doubt[]): Question {
  const { about, exercises, learner, reason, listCommands } = doubts[0]!;
  const students = doubts.map((one) => one.learner);
  const flag = students.length > 1 ? ' --team' : '';
  const lines = [...new Set(listCommands(learner.id))].map(
    (one) => `  ${one.replace(/ --out FOLDER$/, `${flag}$&`)}`,
  );
  return {
    about,
    exercises,
    learners: students.map(({ id }) => id),
    text: `What counts for ${formatList(students.map(formatLearnerName))}? ${reason}`,
    remedy: ['Run one of these, or set another value:', ...lines].join('\n'),
  };
}

function describeChoice(
  rows: readonly Override[],
  reason: string,
  rules: GradingRules,
): Omit<Doubt, 'learner' | 'team'> {
  const formatKeep = (override: Override): string => {
    const { points, percent = null } = override;
    const isBonus = percent === null ? points! > (getWorth(override, rules) ?? 100) : percent > 100;
    return formatOverrideCommand(override, percent === null ? `${points}` : `${percent}%`, isBonus);
  };
  const listCommands = (learner: string): string[] => {
    const own = rows.map((row) => ({ ...row, learner }));
    return [...own.map(formatKeep), ...own.map((row) => formatOverrideCommand(row, 'none'))];
  };
  return { about: 'points', exercises: [rows[0]!.exercise], reason, listCommands };
}

/** Describes manual points in a few words, such as `7 points in etcd/lease`. */
export function describePoints(row: Override, rules: GradingRules): string {
  return `${formatShownPoints(row, rules)} points in ${formatTarget(row)}`;
}
