import { sum } from '../../platform/index.ts';
import { line, renderLines, wrapLine } from '../../text/index.ts';
import { estimateHours, type Week } from './plan.ts';

/** Formats the term plan for a teacher, in 80 columns. */
export function formatTermPlan(weeks: readonly Week[]): string {
  const hours = sum(weeks.map(({ items }) => estimateHours(items)));
  const footer = [
    `About ${hours} hours in total. This adds up the estimated times of the lessons`,
    "and exercises; it hasn't been measured with a real class. Allow more time for",
    'beginners. Goals are optional and take extra time. The last week ends on call:',
    'npx course cluster goal outages',
    '',
    'To write the assignments: npx course class plan --start YYYY-MM-DD',
  ];
  return `${[...weeks.map(formatWeek), footer.join('\n')].join('\n\n')}\n`;
}

function formatWeek(week: Week): string {
  const rows = (['lessons', 'exercises', 'goals'] as const)
    .filter((kind) => week[kind].length > 0)
    .flatMap((kind) => listRows(kind, week[kind]));
  const heading = `Week ${week.number}: ${week.title} (about ${estimateHours(week.items)} h)`;
  return [heading, ...rows].join('\n');
}

function listRows(label: string, ids: readonly string[]): string[] {
  return renderLines(wrapLine(line(ids.join(', ')), 66), {})
    .trimEnd()
    .split('\n')
    .map((row, index) => `  ${(index === 0 ? label : '').padEnd(11)}${row}`);
}
