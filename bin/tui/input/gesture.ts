import { msg } from '../../../text/messages.ts';

/** A 0-based position in the terminal. */
export interface Cell {
  readonly column: number;
  readonly row: number;
}

/** User input other than a key press. */
export type Gesture =
  | {
      readonly type: 'click';
      readonly at: Cell;
      /** Whether this click gave the window focus. */
      readonly focusesWindow?: boolean;
      /** Whether this is the second click of a double click. */
      readonly isDoubleClick?: boolean;
    }
  | { readonly type: 'wheel'; readonly at: Cell; readonly by: 1 | -1 }
  | { readonly type: 'drag' }
  | { readonly type: 'paste'; readonly text: string };

/** The number of lines that one notch of the mouse wheel scrolls. */
export const linesPerWheelNotch = 3;

/**
 * The terminal sends drags to the app instead of selecting text, unless one of these keys is held.
 */
export const textSelectionHint = msg(
  'To select text, hold Shift while dragging (Option or Fn on a Mac).',
);
