import type { ResultRecord } from '../verdict/record.ts';
import { isFailure } from '../verdict/rules/judge-tests.ts';
import { formatFailure } from './format-failure.ts';
import { type Graded, groupRows } from './graded.ts';
import { markdownCode, markdownText } from './markdown-text.ts';
import { notRunText, waitingText } from './not-decided.ts';
import { signOf, verdictWords } from './verdict-words.ts';
import { words } from './wording.ts';

const maxDetailedFailures = 5;

/**
 * Formats one exercise as Markdown: its groups and points, the first failures in full, the rest by
 * name, and what to implement next.
 */
export function formatExerciseMarkdown({ exercise, record }: Graded): string {
  const groups = groupRows({ exercise, record }).map(
    ({ group, standing, good, all, earned, worth }) =>
      `| ${words.sign[standing]} ${markdownText(group)} | ${good} of ${all} | ${earned} of ${worth} |`,
  );
  return [
    `## ${markdownText(exercise.title)} (${markdownText(exercise.id)})`,
    `${signOf(record)} **${verdictWords(record)}**, ${record.points} of ${record.maxPoints} points`,
    record.problem ? markdownCode(words.problem(record.problem)) : '',
    record.tests.length > 0
      ? ['| Group | Tests | Points |', '|---|---|---:|', ...groups].join('\n')
      : '',
    ...formatFailures(record),
    markdownText(waitingText(record.tests)),
    record.problem ? '' : notRunText(record.tests),
  ]
    .filter(Boolean)
    .join('\n\n');
}

/** Formats the failures. The class view of a record may have nothing but a failure's name. */
function formatFailures(record: ResultRecord): string[] {
  const failed = record.tests.filter(isFailure);
  const detailed = failed
    .filter((test) => test.message || test.at || test.output)
    .slice(0, maxDetailedFailures);
  const nameOnly = failed.filter((test) => !detailed.includes(test));
  const list = nameOnly.map(({ group, name }) => `- ✗ ${markdownText(`${group}: ${name}`)}`);
  return [
    ...detailed.map((test) => markdownCode(formatFailure(test))),
    detailed.length > 0 && list.length > 0 ? words.folded(list.length) : '',
    list.join('\n'),
  ];
}
