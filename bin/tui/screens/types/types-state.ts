/** A list of names: what the stub imports, what a type names, or what a search of the whole kit finds. */
export interface ListView {
  readonly shows: 'list';
  /** The type whose names these are; null for the stub. */
  readonly of: string | null;
  readonly query: string;
  readonly selected: number;
}

/** One declaration. */
export interface TypeView {
  readonly shows: 'type';
  readonly name: string;
  /** First line that is visible. */
  readonly top: number;
}

/** The kit's types, looked up from an exercise. */
export interface TypesState {
  readonly kind: 'types';
  readonly exercise: string;
  readonly view: ListView | TypeView;
  /** The views that led here, the first one first. */
  readonly trail: readonly (ListView | TypeView)[];
}

export function listView(of: string | null): ListView {
  return { shows: 'list', of, query: '', selected: 0 };
}

/** The screen as it opens: with what the stub imports. */
export function openedTypes(exercise: string): TypesState {
  return { kind: 'types', exercise, view: listView(null), trail: [] };
}

/** Shows another view; Esc comes back. */
export function goOn(state: TypesState, view: TypesState['view']): TypesState {
  return { ...state, view, trail: [...state.trail, state.view] };
}
