import { sum } from '../../platform/index.ts';
import { line, renderLines, wrapLine } from '../../text/index.ts';
import type { Milestone } from '../outline/outline.ts';
import { formatMilestoneList } from './milestone-plan.ts';
import { estimateHours, formatWeekTitle, type Period, type Week } from './week.ts';

/** Formats a plan for a teacher, in 80 columns. `unplanned` are milestones to choose instead. */
export function formatTermPlan(
  weeks: readonly Week[],
  period: Period,
  unplanned: readonly Milestone[],
): string {
  const total = [
    `About ${sum(weeks.map(estimateHours))} hours in total. This adds up our estimates, and hasn't been measured`,
    'with a real class. Allow more time for beginners. Goals earn no points.',
  ];
  const paragraphs = [...weeks.map((week) => formatWeek(week, period)), total.join('\n')];
  if (unplanned.length > 0) {
    const heading =
      'To teach any of these after the core path, pass their numbers to --milestones:';
    paragraphs.push(`${heading}\n${formatMilestoneList(unplanned)}`);
  }
  return `${paragraphs.join('\n\n')}\n`;
}

function formatWeek(week: Week, period: Period): string {
  const heading = `${formatWeekTitle(week, period)} (about ${estimateHours(week)} h)`;
  const milestones = week.milestones.map(
    ({ number, title, summary = title }) => `  ${number}. ${summary}`,
  );
  const rows = (['lessons', 'exercises', 'goals'] as const)
    .filter((kind) => week[kind].length > 0)
    .flatMap((kind) => listRows(kind, week[kind]));
  return [heading, ...milestones, ...rows].join('\n');
}

function listRows(label: string, ids: readonly string[]): string[] {
  return renderLines(wrapLine(line(ids.join(', ')), 66), {})
    .trimEnd()
    .split('\n')
    .map((row, index) => `  ${(index === 0 ? label : '').padEnd(11)}${row}`);
}
