import { type Markup, markup } from '../../text/index.ts';
import type { Penalties, Penalty } from '../gradebook/penalties.ts';
import { learnerLink } from './learner-link.ts';
import { withCode } from './question-item.ts';
import { table } from './table.ts';

/** The complete lists of who lost points for lateness, who got a zero and who got no grade. */
export function penaltyTables(
  { late, zero, ungraded }: Penalties,
  links: ReadonlyMap<string, string>,
): Markup {
  const name = (penalty: Penalty) => markup`<td class="name">${learnerLink(penalty, links)}</td>`;
  const lateRows = late.map(
    (one) =>
      markup`<tr>${name(one)}<td class="name" data-sort="${one.lost}">${one.cost}</td><td class="text">${one.detail}</td><td class="text">${one.deadline}</td></tr>`,
  );
  const reasonRows = (penalties: readonly Penalty[]) =>
    penalties
      .toSorted((a, b) => a.reason.localeCompare(b.reason, 'en'))
      .map(
        (one) =>
          markup`<tr>${name(one)}<td class="text">${one.reason}</td><td class="text">${withCode(one.detail)}</td></tr>`,
      );
  const section = (title: string, heads: readonly string[], rows: readonly Markup[]) =>
    rows.length > 0 && markup`<h3>${title}</h3>\n${table(['Student', ...heads], rows)}`;
  const isEmpty = late.length + zero.length + ungraded.length === 0;
  return markup`<h2 id="penalties">Penalties</h2>
${isEmpty && markup`<p>There are no late penalties or zeros, and everyone has a grade.</p>`}
${section('Late penalties', ['Lost', 'Submitted', 'Deadline'], lateRows)}
${section('Scored zero', ['Reason', 'Details'], reasonRows(zero))}
${section('No grade', ['Reason', 'Details'], reasonRows(ungraded))}`;
}
