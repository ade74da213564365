import {
  type Card,
  type Cell,
  type Panel,
  type Span,
  type Step,
  type StepsPanel,
  type TablePanel,
  type TreeCard,
  type TreePanel,
  toSpans,
} from '#simulation';
import { type Markup, markup } from '../../text/index.ts';
import { raftMarkup } from './raft-markup.ts';
import { timelineMarkup } from './timeline-markup.ts';

/** Renders one section of a simulation's picture. */
export function panelMarkup(panel: Panel): Markup {
  switch (panel.kind) {
    case 'cards':
      return markup`<ul class="cards">${panel.cards.map((card) => cardMarkup(card))}</ul>`;
    case 'steps':
      return stepsMarkup(panel);
    case 'table':
      return tableMarkup(panel);
    case 'tree':
      return treeMarkup(panel);
    case 'timeline':
      return timelineMarkup(panel);
    case 'raft':
      return raftMarkup(panel);
  }
}

function cardMarkup({ name, facts, tone = 'plain' }: Card, style?: string): Markup {
  return markup`<li data-tone="${tone}" data-name="${name}"${style ? markup` style="${style}"` : null}><b>${name}</b> ${facts.map(factMarkup)}</li>`;
}

function stepsMarkup({ steps, capacity = 0, leadsTo }: StepsPanel): Markup {
  const current = steps.findLast(({ mark }) => mark);
  const items = steps.map((step) => stepMarkup(step, step === current));
  const end = leadsTo ? (leadsTo.index + 0.5) / leadsTo.count : 0;
  return markup`<ol class="stages${end > 0 && ' leads-on'}" style="--capacity: ${Number(capacity)}; --end: ${end}">${items}</ol>`;
}

function stepMarkup({ name, mark, facts }: Step, isCurrent: boolean): Markup {
  return markup`<li data-tone="${mark?.tone ?? 'dim'}"${isCurrent && markup` aria-current="step"`}>
<i>${mark?.text ?? ''}</i><b>${name}</b> <p>${facts.map(factMarkup)}</p>
</li>`;
}

function tableMarkup({ widths, header, rows, legend }: TablePanel): Markup {
  const total = widths.reduce((sum, width) => sum + width, 0);
  return markup`<div class="figures"><table>
<colgroup>${widths.map((width) => markup`<col style="width: ${(100 * width) / total}%">`)}</colgroup>
${header ? markup`<thead>${rowMarkup(header, widths.length, 'col')}</thead>` : null}
<tbody>${rows.map((row) => rowMarkup(row, widths.length, 'row'))}</tbody>
</table>${legend ? legendMarkup(legend) : null}</div>`;
}

function rowMarkup(row: readonly Cell[], columns: number, scope: 'col' | 'row'): Markup {
  const cells = row.map((cell, i) => {
    const facts = toSpans(cell).map(factMarkup);
    const colspan = i === row.length - 1 ? columns - i : 1;
    return (scope === 'col' || i === 0) && facts.some(Boolean)
      ? markup`<th scope="${scope}" colspan="${colspan}">${facts}</th>`
      : markup`<td colspan="${colspan}">${facts}</td>`;
  });
  const name = scope === 'row' && toSpans(row[0] ?? [])[0]?.text;
  return markup`<tr${name ? markup` data-name="${name}"` : null}>${cells}</tr>`;
}

/** Each line runs from center to center, behind the cards. */
function treeMarkup({ cards, legend }: TreePanel): Markup {
  const columns = Math.max(...cards.map(({ column }) => column + 2));
  const rows = Math.max(...cards.map(({ row }) => row + 1));
  const center = ({ column, row }: TreeCard) => `${column + 1},${row + 0.5}`;
  const lines = cards.flatMap((child) =>
    child.parents.flatMap(({ name, isBroken }) =>
      cards
        .filter((card) => card.name === name)
        .map(
          (parent) =>
            markup`<path d="M${center(parent)} ${center(child)}"${isBroken && markup` class="broken"`}/>`,
        ),
    ),
  );
  const items = cards.map((card) =>
    cardMarkup(card, `grid-area: ${card.row + 1} / ${card.column + 1} / auto / span 2`),
  );
  return markup`<div><div class="tree"><svg viewBox="0 0 ${columns} ${rows}" preserveAspectRatio="none" aria-hidden="true">${lines}</svg><ul class="cards">${items}</ul></div>${legendMarkup(legend)}</div>`;
}

function legendMarkup(legend: readonly string[]): Markup {
  return markup`<p class="legend">${legend.map((text) => markup`<span>${text}</span> `)}</p>`;
}

function factMarkup({ text, tone, isChip = false }: Span): Markup | null {
  if (text === '') return null;
  return markup`<span${isChip && markup` class="chip"`} data-tone="${tone}">${text}</span> `;
}
