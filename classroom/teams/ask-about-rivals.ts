// Asks about the points and extensions of a student whose team has several. Any newer adjustment to
// the same thing is the answer.
import { groupBy, quoteShellArg } from '../../platform/index.ts';
import { formatList } from '../../text/words.ts';
import type { GradingRules } from '../assignment/grading-rules.ts';
import { formatLearnerName } from '../assignment/learner-name.ts';
import {
  formatOverrideCommand,
  formatShownPoints,
  formatTarget,
  getWorth,
} from '../gradebook/overrides.ts';
import type { ManualExtension, Override, TeamAttribution } from '../store/adjustments.ts';
import type { StoredLearner } from '../store/parse-rows.ts';
import type { Question } from '../store/questions.ts';
import { identifyChange } from './follow-work.ts';

type Rivals<Row> = readonly (readonly Row[])[];

export function askAboutRivalPoints(
  rivals: Rivals<Override>,
  learners: readonly StoredLearner[],
  rules: GradingRules,
): Question[] {
  const formatKeep = (override: Override): string => {
    const { points, percent = null } = override;
    const isBonus = percent === null ? points! > (getWorth(override, rules) ?? 100) : percent > 100;
    return formatOverrideCommand(override, percent === null ? `${points}` : `${percent}%`, isBonus);
  };
  // `--team` would replace the own points of a teammate who isn't asked.
  const choices = groupTeammates(rivals, learners).flatMap(({ rows, students }) => {
    const { group } = students[0]!;
    const isWholeTeam =
      !group || learners.every((one) => one.group !== group || students.includes(one));
    if (isWholeTeam) return [{ rows, students }];
    return students.map((one) => ({
      rows: rows.map((row) => ({ ...row, learner: one.id })),
      students: [one],
    }));
  });
  return choices.map(({ rows, students }) => ({
    about: 'points',
    exercises: [rows[0]!.exercise],
    ...describeChoice(
      students,
      rows.map(
        (row) => `${formatShownPoints(row, rules)} points for ${formatTarget(row)} ${origin(row)}`,
      ),
      [...rows.map(formatKeep), ...rows.map((row) => formatOverrideCommand(row, 'none'))],
    ),
  }));
}

export function askAboutRivalExtensions(
  rivals: Rivals<ManualExtension>,
  learners: readonly StoredLearner[],
  rules: GradingRules,
): Question[] {
  if (!rules.late) return [];
  return groupTeammates(rivals, learners).map(({ rows, students }) => ({
    about: 'extension',
    exercises: rules.exercises.map(({ id }) => id),
    ...describeChoice(
      students,
      rows.map((row) => `the extension "${row.text}" ${origin(row)}`),
      [...rows.map(({ text }) => text!), 'none'].map(
        (time) =>
          `npx course class extend ${quoteShellArg(rows[0]!.learner)} ${quoteShellArg(time)} --out FOLDER`,
      ),
    ),
  }));
}

/** Teammates have the same rivals, and get one question. */
function groupTeammates<Row extends TeamAttribution>(
  rivals: Rivals<Row>,
  learners: readonly StoredLearner[],
): { readonly rows: readonly Row[]; readonly students: readonly StoredLearner[] }[] {
  const enrolled = rivals.flatMap((rows) => {
    const student = learners.find(({ id }) => id === rows[0]!.learner);
    return student ? [{ rows, student }] : [];
  });
  const teams = groupBy(enrolled, ({ rows, student }) =>
    rows.length > 1 ? student.group + rows.map(identifyChange) : student,
  );
  return [...teams.values()].map((same) => ({
    rows: same[0]!.rows,
    students: same.map(({ student }) => student),
  }));
}

function origin({ team }: TeamAttribution): string {
  return team!.name ? `to "${team!.name}"` : 'to a team';
}

function describeChoice(
  students: readonly StoredLearner[],
  given: readonly string[],
  commands: readonly string[],
): Pick<Question, 'learners' | 'text' | 'remedy'> {
  const flag = students.length > 1 ? ' --team' : '';
  const lines = [...new Set(commands)].map(
    (one) => `  ${one.replace(' --out ', `${flag} --out `)}`,
  );
  return {
    learners: students.map(({ id }) => id),
    text: `What counts for ${formatList(students.map(formatLearnerName))}? You gave ${formatList(given)}, and the teams have changed since.`,
    remedy: ['Run one of these, or set another value:', ...lines].join('\n'),
  };
}
