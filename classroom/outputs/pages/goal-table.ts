import { type Markup, markup } from '../../../text/index.ts';
import type { Gradebook } from '../../points/gradebook/gradebook.ts';
import type { GoalStatus, ReportedGoals } from '../../points/gradebook/reported-goals.ts';
import { renderLearnerLink } from './learner-link.ts';
import { renderTable } from './table.ts';

const statusLabels: Readonly<Record<GoalStatus, Markup>> = {
  reached: markup`<span class="good">✓ reached</span>`,
  'not reached': markup`not reached`,
  'not reported': markup`<span class="quiet">not reported</span>`,
};

/** Renders the class report's section on the goals that students say they've reached. */
export function renderGoalTable(
  { rules, rows }: Gradebook,
  goals: ReportedGoals,
  links: ReadonlyMap<string, string>,
): Markup {
  const body = rows.map((row) => {
    const statuses = [...goals.get(row.learner.id)!.values()];
    return markup`<tr><td class="name">${renderLearnerLink(row, links)}</td>${statuses.map((status) => markup`<td>${statusLabels[status]}</td>`)}</tr>`;
  });
  return markup`<h2 id="goals">Goals (self-reported)</h2>
<p>This is what <code>hand-in</code> found on each student's computer. It isn't verified and earns no points. "Not reported" means that the student's uploads say nothing about the goal, so they may still have reached it.</p>
${renderTable(['Student', ...rules.goals], body)}`;
}
