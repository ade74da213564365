import { type ListSize, moveIndex } from '../../components/list.ts';
import type { Movement } from '../../text/page.ts';

/** The state of the screen that searches the whole course. */
export interface FindState {
  readonly kind: 'find';
  readonly query: string;
  /** The index of the selected result. */
  readonly selected: number;
  /** The index of the first visible result. */
  readonly top: number;
}

export const initialFindState: FindState = { kind: 'find', query: '', selected: 0, top: 0 };

/** Moves the selection, scrolling just enough to keep it visible. */
export function moveInResults(state: FindState, to: Movement, list: ListSize): FindState {
  const selected = moveIndex(to, state.selected, list);
  const top = Math.max(selected + 1 - list.height, Math.min(state.top, selected));
  return { ...state, selected, top };
}
