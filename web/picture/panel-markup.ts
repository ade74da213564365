import type { Card, Panel, Span, Step, StepsPanel, TablePanel } from '#simulation';
import { type Markup, markup } from '../../text/index.ts';
import { raftMarkup } from './raft-markup.ts';
import { timelineMarkup } from './timeline-markup.ts';

/** Renders one section of a simulation's picture. */
export function panelMarkup(panel: Panel): Markup {
  switch (panel.kind) {
    case 'cards':
      return markup`<ul class="cards">${panel.cards.map(cardMarkup)}</ul>`;
    case 'steps':
      return stepsMarkup(panel);
    case 'table':
      return tableMarkup(panel);
    case 'timeline':
      return timelineMarkup(panel);
    case 'raft':
      return raftMarkup(panel);
  }
}

function cardMarkup({ name, facts, tone = 'plain' }: Card): Markup {
  return markup`<li data-tone="${tone}"><b>${name}</b> ${facts.map(factMarkup)}</li>`;
}

function stepsMarkup({ steps, capacity = 0 }: StepsPanel): Markup {
  const current = steps.findLast(({ mark }) => mark);
  const items = steps.map((step) => stepMarkup(step, step === current));
  return markup`<ol class="stages" style="--capacity: ${Number(capacity)}">${items}</ol>`;
}

function stepMarkup({ name, mark, facts }: Step, isCurrent: boolean): Markup {
  return markup`<li data-tone="${mark?.tone ?? 'dim'}"${isCurrent && markup` aria-current="step"`}>
<i>${mark?.text ?? ''}</i><b>${name}</b> <p>${facts.map(factMarkup)}</p>
</li>`;
}

function tableMarkup({ rows }: TablePanel): Markup {
  const cellMarkup = (cell: Span, isHeader: boolean) =>
    isHeader ? markup`<th>${factMarkup(cell)}</th>` : markup`<td>${factMarkup(cell)}</td>`;
  const body = rows.map(
    (row, y) => markup`<tr>${row.map((cell, x) => cellMarkup(cell, x === 0 || y === 0))}</tr>`,
  );
  return markup`<table class="figures">${body}</table>`;
}

function factMarkup({ text, tone }: Span): Markup | null {
  return text === '' ? null : markup`<span data-tone="${tone}">${text}</span> `;
}
