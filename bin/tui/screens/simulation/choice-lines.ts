import type { Choice } from '../../../../exercises/simulation/index.ts';
import {
  getCurrentMoment,
  type SimulationState,
  selectedChoice,
} from '../../../../presenter/index.ts';
import { fitLine, type Line, pickable, span, withStyle } from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import { panel, panelBorder } from '../../components/panel.ts';
import type { SimulationLayout } from './simulation-layout.ts';

/** Returns what the learner types to pick a choice, such as `07` in a list of 20. */
export function formatChoiceNumber(index: number, count: number): string {
  return String(index + 1).padStart(String(count).length, '0');
}

/**
 * Renders the choices from top to bottom and then from left to right. If they don't all fit, it
 * shows the page that has the selected one.
 */
export function choicesPanel(
  state: SimulationState,
  { columns, rows, perRow }: SimulationLayout['choices'],
  screenReader: boolean,
): Line[] {
  const choices = getCurrentMoment(state)?.choices ?? [];
  const selectedIndex = choices.findIndex(({ id }) => id === selectedChoice(state)?.id);
  const cellColumns = Math.floor((columns - panelBorder.columns) / perRow);
  const cells = choices.map((choice, index) => {
    const number = formatChoiceNumber(index, choices.length);
    const offset = index - selectedIndex;
    const cell = fitLine(choiceLine(choice, number, offset === 0, screenReader), cellColumns);
    // A click identifies its choice by the offset from the selected one.
    return pickable(offset === 0 ? withStyle(cell, 'selected') : cell, 'choice', offset, 'enter');
  });
  const height = rows - panelBorder.rows;
  const pageSize = Math.max(1, height * perRow);
  const first = Math.max(0, selectedIndex - (selectedIndex % pageSize));
  const page = cells.slice(first, first + pageSize);
  const values = { first: first + 1, last: first + page.length, total: cells.length };
  return panel({
    screenReader,
    title: [span(t('Choices'), 'strong')],
    note: [span(t('type a number'), 'muted')],
    below:
      page.length < cells.length
        ? [span(t('{first} to {last} of {total}, ↑↓ for more', values), 'muted')]
        : [],
    lines: page
      .slice(0, height)
      .map((_, row) => page.filter((_cell, index) => index % height === row).flat()),
    width: columns,
    height: rows,
    focused: true,
  });
}

/** A choice is unavailable if it has a reason in `why`. Then it's muted, and has no number. */
function choiceLine(
  { label, why }: Choice,
  number: string,
  isSelected: boolean,
  screenReader: boolean,
): Line {
  const marker = span(isSelected ? '▸' : ' ', 'accent');
  if (why === undefined) return [span(number, 'key'), marker, span(label)];
  const text = screenReader ? `${label}  ${t('choice::unavailable')}` : label;
  return [span(' '.repeat(number.length)), marker, span(text, 'muted')];
}
