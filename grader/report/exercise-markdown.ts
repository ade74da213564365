import type { ResultRecord } from '../verdict/record.ts';
import { listFailures } from '../verdict/rules/test-state.ts';
import { escapeMarkdown, formatCodeBlock } from './escape-markdown.ts';
import { formatFailure } from './format-failure.ts';
import { type GradedExercise, getGroupRows } from './graded-exercise.ts';
import { describeSkippedTests, describeWaitingTests } from './pending-tests.ts';
import { getVerdictLabel, getVerdictSymbol } from './verdict-label.ts';
import { wording } from './wording.ts';

const maxDetailedFailures = 5;

/**
 * Formats one exercise as Markdown: its groups and points, the first failures in full, the rest by
 * name, and what to implement next. `note` is Markdown that explains the points.
 */
export function formatExerciseMarkdown(
  { exercise, record }: GradedExercise,
  note: string = '',
): string {
  const groups = getGroupRows({ exercise, record }).map(
    ({ group, state, passedCount, testCount, earned, worth }) =>
      `| ${wording.symbols[state]} ${escapeMarkdown(group)} | ${passedCount} of ${testCount} | ${earned} of ${worth} |`,
  );
  return [
    `## ${escapeMarkdown(exercise.title)} (${escapeMarkdown(exercise.id)})`,
    `${getVerdictSymbol(record)} **${getVerdictLabel(record)}**, ${record.points} of ${record.maxPoints} points`,
    note,
    record.output ? formatCodeBlock(wording.topLevelOutput(record)) : '',
    record.problem ? formatCodeBlock(wording.problem(record.problem)) : '',
    record.tests.length > 0
      ? ['| Group | Tests | Points |', '|---|---|---:|', ...groups].join('\n')
      : '',
    ...formatFailures(record),
    escapeMarkdown(describeWaitingTests(record.tests)),
    record.problem ? '' : describeSkippedTests(record),
  ]
    .filter(Boolean)
    .join('\n\n');
}

/** Formats the failures. The class view of a record may have nothing but a failure's name. */
function formatFailures(record: ResultRecord): string[] {
  const failed = listFailures(record.tests);
  const detailed = failed
    .filter((test) => test.message || test.at || test.output)
    .slice(0, maxDetailedFailures);
  const nameOnly = failed.filter((test) => !detailed.includes(test));
  const list = nameOnly.map(({ group, name }) => `- ✗ ${escapeMarkdown(`${group}: ${name}`)}`);
  return [
    ...detailed.map((test) => formatCodeBlock(formatFailure(test))),
    detailed.length > 0 && list.length > 0 ? wording.moreFailuresHeading(list.length) : '',
    list.join('\n'),
  ];
}
