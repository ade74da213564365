import { sum } from '../../platform/index.ts';
import { line, printLines, wrapLine } from '../../text/index.ts';
import { estimateHours, type Week } from './plan.ts';

/** The plan for a teacher to read, in 80 columns. */
export function planText(weeks: readonly Week[]): string {
  const hours = sum(weeks.map(({ items }) => estimateHours(items)));
  const end = [
    `About ${hours} hours in total. This adds up the estimated times of the lessons`,
    "and exercises; it hasn't been measured with a real class. Allow more time for",
    'beginners. Goals are optional and take extra time.',
    '',
    'To write the assignments: npx course class plan --start YYYY-MM-DD',
  ];
  return `${[...weeks.map(weekText), end.join('\n')].join('\n\n')}\n`;
}

function weekText(week: Week): string {
  const rows = (['lessons', 'exercises', 'goals'] as const)
    .filter((kind) => week[kind].length > 0)
    .flatMap((kind) => listRows(kind, week[kind]));
  const head = `Week ${week.number}: ${week.title} (about ${estimateHours(week.items)} h)`;
  return [head, ...rows].join('\n');
}

function listRows(label: string, ids: readonly string[]): string[] {
  return printLines(wrapLine(line(ids.join(', ')), 66), {})
    .trimEnd()
    .split('\n')
    .map((row, index) => `  ${(index === 0 ? label : '').padEnd(11)}${row}`);
}
