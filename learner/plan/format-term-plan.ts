import type { Goal } from '../../cluster/index.ts';
import { sum } from '../../platform/index.ts';
import { line, renderLines, wrapLine } from '../../text/index.ts';
import type { Milestone } from '../outline/outline.ts';
import { formatMilestoneList } from './milestone-plan.ts';
import { estimateHours, formatWeekTitle, type Period, type Week } from './week.ts';

/**
 * Formats a plan for a teacher, in 80 columns. `dueDays` is empty if the plan has no dates, and
 * `unplanned` are milestones to choose instead.
 */
export function formatTermPlan(
  weeks: readonly Week[],
  period: Period,
  dueDays: readonly string[],
  unplanned: readonly Milestone[],
): string {
  const total = [
    `About ${sum(weeks.map(estimateHours))} hours in total. This adds up our estimates, and hasn't been measured`,
    'with a real class. Allow more time for beginners. Goals earn no points.',
  ];
  const paragraphs = [
    ...weeks.map((week, index) => formatWeek(week, period, dueDays[index])),
    total.join('\n'),
  ];
  if (unplanned.length > 0) {
    const heading = 'To teach any of these after the core path, pass their names to --milestones:';
    paragraphs.push(`${heading}\n${formatMilestoneList(unplanned)}`);
  }
  return `${paragraphs.join('\n\n')}\n`;
}

/** Says what students must install to finish the plan's checkpoints. */
export function formatRequiredTools(weeks: readonly Week[], goals: readonly Goal[]): string {
  const checkpoints = weeks.flatMap(({ milestones }) => milestones.map(({ goal }) => goal));
  const needs = goals.flatMap(({ name, needs = [] }) => (checkpoints.includes(name) ? needs : []));
  const tools = new Intl.ListFormat('en-GB').format(new Set(['kubectl', ...needs]));
  return `Students need ${tools} for the milestones' checkpoints.\n`;
}

/** Returns a week's subjects on one line. */
export function formatTopics({ title, milestones }: Week): string {
  return milestones.map((milestone) => milestone.title).join('; ') || title;
}

/** Returns a text such as `due Sun 2027-01-17`. */
export function formatDueDay(day: string): string {
  const weekday = new Date(day).toLocaleDateString('en-GB', { weekday: 'short', timeZone: 'UTC' });
  return `due ${weekday} ${day}`;
}

function formatWeek(week: Week, period: Period, dueDay: string | undefined): string {
  const due = dueDay ? `, ${formatDueDay(dueDay)}` : '';
  const heading = `${formatWeekTitle(week, period)} (about ${estimateHours(week)} h${due})`;
  const milestones = week.milestones.flatMap(({ name, title, summary = title }) =>
    listRows(name, summary),
  );
  const rows = (['lessons', 'exercises', 'goals'] as const)
    .filter((kind) => week[kind].length > 0)
    .flatMap((kind) => listRows(kind, week[kind].join(', ')));
  return [heading, ...milestones, ...rows].join('\n');
}

function listRows(label: string, text: string): string[] {
  return renderLines(wrapLine(line(text), 66), {})
    .trimEnd()
    .split('\n')
    .map((row, index) => `  ${(index === 0 ? label : '').padEnd(10)} ${row}`);
}
