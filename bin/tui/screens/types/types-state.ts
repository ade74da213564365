/**
 * A list of type names: the stub's imports, the types that another type uses, or search results.
 */
export interface ListView {
  readonly kind: 'list';
  /** The type whose dependencies are listed, or null for the stub's imports. */
  readonly usedBy: string | null;
  readonly query: string;
  readonly selected: number;
}

/** A single type's declaration. */
export interface TypeView {
  readonly kind: 'type';
  readonly name: string;
  /** The first visible line. */
  readonly top: number;
}

/** The state of the kit types screen, which is opened from an exercise. */
export interface TypesState {
  readonly kind: 'types';
  readonly exercise: string;
  readonly view: ListView | TypeView;
  /** The previous views, oldest first. */
  readonly history: readonly (ListView | TypeView)[];
}

export function listView(usedBy: string | null): ListView {
  return { kind: 'list', usedBy, query: '', selected: 0 };
}

/** Creates the initial state, which lists the stub's imports. */
export function createTypesState(exercise: string): TypesState {
  return { kind: 'types', exercise, view: listView(null), history: [] };
}

/** Opens a view on top of the current one, which Esc returns to. */
export function pushView(state: TypesState, view: TypesState['view']): TypesState {
  return { ...state, view, history: [...state.history, state.view] };
}
