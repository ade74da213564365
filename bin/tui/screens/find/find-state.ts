import { movementDelta, type RelativeMovement } from '../../text/page.ts';

/** The state of the screen that searches the whole course. */
export interface FindState {
  readonly kind: 'find';
  readonly query: string;
  /** The index of the selected result. */
  readonly selected: number;
  /** The index of the first visible result. */
  readonly top: number;
}

/** The total and visible number of results. */
export interface ResultListSize {
  readonly length: number;
  readonly height: number;
}

export const initialFindState: FindState = { kind: 'find', query: '', selected: 0, top: 0 };

/** Moves the selection, scrolling just enough to keep it visible. */
export function moveInResults(
  state: FindState,
  to: RelativeMovement,
  list: ResultListSize,
): FindState {
  const by = movementDelta(to, list.height);
  const selected = Math.max(0, Math.min(state.selected + by, list.length - 1));
  const top = Math.max(selected + 1 - list.height, Math.min(state.top, selected));
  return { ...state, selected, top };
}
