import { type Markup, markup } from '../../../text/index.ts';
import type { Penalties, Penalty } from '../../points/gradebook/penalties.ts';
import { renderLearnerLink } from './learner-link.ts';
import { renderInlineCode } from './question-item.ts';
import { renderTable } from './table.ts';

/** Renders tables of every student who lost points for lateness, scored zero or has no grade. */
export function renderPenaltyTables(
  { late, lowered, zero, ungraded }: Penalties,
  links: ReadonlyMap<string, string>,
): Markup {
  const nameCell = (penalty: Penalty) =>
    markup`<td class="name">${renderLearnerLink(penalty, links)}</td>`;
  const lateRows = late.map(
    (penalty) =>
      markup`<tr>${nameCell(penalty)}<td class="name" data-sort="${penalty.lost}">${penalty.cost}</td><td class="text">${renderInlineCode(penalty.detail)}</td><td class="text">${penalty.deadline}</td></tr>`,
  );
  const reasonRows = (penalties: readonly Penalty[]) =>
    penalties
      .toSorted((a, b) => a.reason.localeCompare(b.reason, 'en'))
      .map(
        (penalty) =>
          markup`<tr>${nameCell(penalty)}<td class="text">${penalty.reason}</td><td class="text">${renderInlineCode(penalty.detail)}</td></tr>`,
      );
  const section = (title: string, headers: readonly string[], rows: readonly Markup[]) =>
    rows.length > 0 && markup`<h3>${title}</h3>\n${renderTable(['Student', ...headers], rows)}`;
  const isEmpty = late.length + lowered.length + zero.length + ungraded.length === 0;
  return markup`<h2 id="penalties">Penalties</h2>
${isEmpty && markup`<p>There are no late penalties or zeros, and everyone has a grade.</p>`}
${section('Late penalties', ['Lost', 'Submitted', 'Deadline'], lateRows)}${section('An earlier attempt was worth more', ['Reason', 'Details'], reasonRows(lowered))}
${section('Scored zero', ['Reason', 'Details'], reasonRows(zero))}
${section('No grade', ['Reason', 'Details'], reasonRows(ungraded))}`;
}
