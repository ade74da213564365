import { bodyRows, isWide } from '../../components/layout.ts';
import { panelBorder } from '../../components/panel.ts';
import type { ScreenContext } from '../../session/screen-context.ts';

/** The maximum size that simulation pictures are drawn for. */
export const maxPictureColumns = 76;
const maxPictureRows = 15;
/** The minimum height of the log below the picture. */
const minLogRows = 4;
/** The log can shrink further while the learner is picking a choice. */
const minLogRowsWhileChoosing = 2;
/** The choices crop the picture, but not below this height. */
const minPictureRowsWhileChoosing = 4;
/** Includes the border. */
const minChoicesPanelRows = 6;
/** The width of a choice with its number. */
const choiceColumns = 36;

export interface SimulationLayout {
  /** Whether the choices are always visible next to the picture. */
  readonly sideBySide: boolean;
  /** The height of the picture, or 0 if it doesn't fit. */
  readonly picture: number;
  /** The size of the log, without its border. */
  readonly log: { readonly columns: number; readonly rows: number };
  /**
   * The size of the choices panel, with its border. It has 0 columns in a story, which isn't
   * interactive. `perRow` is the number of choices side by side.
   */
  readonly choices: { readonly columns: number; readonly rows: number; readonly perRow: number };
}

/** Computes the sizes of the picture, the log and the choices. */
export function simulationLayout(
  { size, screenReader }: Pick<ScreenContext, 'size' | 'screenReader'>,
  { tallestPicture, choices, choosing, challengeRows, isNarrationOnly }: SimulationLayoutOptions,
): SimulationLayout {
  const rows = bodyRows(size);
  if (isWide(size) && !screenReader) return sideBySideLayout(size.columns, rows, isNarrationOnly);
  const preferredPictureRows = screenReader ? 0 : Math.min(tallestPicture, maxPictureRows);
  const minLog = choosing
    ? Math.max(minLogRowsWhileChoosing, challengeRows)
    : minLogRows + challengeRows;
  const columns = Math.min(size.columns, maxPictureColumns + panelBorder.columns);
  const perRow = !screenReader && columns - panelBorder.columns >= 2 * choiceColumns ? 2 : 1;
  const available = rows - Math.min(preferredPictureRows, minPictureRowsWhileChoosing) - minLog - 1;
  const panel = choosing ? panelRows(available, Math.ceil(choices / perRow)) : 0;
  const picture = Math.max(0, Math.min(preferredPictureRows, rows - minLog - 1 - panel));
  return {
    sideBySide: false,
    picture,
    log: { columns: size.columns - 2, rows: rows - panel - picture - (picture > 0 ? 1 : 0) },
    choices: { columns, rows: panel, perRow },
  };
}

/** What the layout depends on, apart from the terminal. */
export interface SimulationLayoutOptions {
  /** The height of the tallest picture so far, which keeps the layout from jumping. */
  readonly tallestPicture: number;
  /** The number of choices. */
  readonly choices: number;
  readonly choosing: boolean;
  /** The height of a challenge's text, which the log always has room for. */
  readonly challengeRows: number;
  /** Whether no moment so far has offered a choice. */
  readonly isNarrationOnly: boolean;
}

/** Returns the height of the choices panel. It always shows a few rows of choices. */
function panelRows(available: number, choiceRows: number): number {
  const fullHeight = choiceRows + panelBorder.rows;
  return Math.min(fullHeight, Math.max(minChoicesPanelRows, available));
}

function sideBySideLayout(
  columns: number,
  rows: number,
  isNarrationOnly: boolean,
): SimulationLayout {
  const leftWidth = isNarrationOnly ? columns : maxPictureColumns + panelBorder.columns;
  const picture = Math.min(maxPictureRows, rows - minLogRows - 2 * panelBorder.rows);
  return {
    sideBySide: true,
    picture,
    log: { columns: leftWidth - panelBorder.columns, rows: rows - picture - 2 * panelBorder.rows },
    choices: { columns: isNarrationOnly ? 0 : Math.min(columns - leftWidth, 56), rows, perRow: 1 },
  };
}
