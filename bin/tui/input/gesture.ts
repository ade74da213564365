/** A cell of the terminal, from 0. */
export interface Cell {
  readonly column: number;
  readonly row: number;
}

/** What a person does besides pressing a key. */
export type Gesture =
  | {
      readonly type: 'click';
      readonly at: Cell;
      /** Did it give the window its focus? */
      readonly focuses?: boolean;
      /** Is it the second half of a double click? */
      readonly repeats?: boolean;
    }
  | { readonly type: 'wheel'; readonly at: Cell; readonly by: 1 | -1 }
  | { readonly type: 'drag' }
  | { readonly type: 'paste'; readonly text: string };

/** Lines that one notch of the wheel scrolls. */
export const notchLines = 3;

/** The terminal gives a drag to us, unless one of these keys is held. */
export const howToSelect = 'To select text, hold Shift while dragging (Option or Fn on a Mac).';
