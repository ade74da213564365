import { foldForSearch } from '../../../../text/index.ts';
import type { ItemRef } from '../../ports.ts';
import { type Movement, stepsBy } from '../../text/page.ts';
import type { SearchAction } from '../../text/page-search.ts';
import {
  acceptSearch,
  changeQuery,
  emptySearch,
  type Search,
  turnToMatch,
} from '../../text/search.ts';

/** Which lesson, exercise or goal. */
type EntryName = ItemRef | { readonly kind: 'goal'; readonly id: string };

/** The map of the cluster, and the list of the core path or of everything. */
export interface HomeState {
  readonly kind: 'home';
  /** Was everything chosen, or the core path? Null where the progress decides. */
  readonly all: boolean | null;
  readonly selected: EntryName | null;
  /** First line of the list that is visible. */
  readonly top: number;
  readonly search: Search | null;
  readonly searchedFrom: EntryName | null;
}

/** The list laid out: which line each item stands on, and its words for the search. */
export interface HomeList<Item extends EntryName = EntryName> {
  readonly items: readonly {
    readonly item: Item;
    readonly component: string;
    readonly line: number;
    readonly words: string;
  }[];
  readonly length: number;
  readonly height: number;
}

export type HomeAction =
  | { readonly type: 'move'; readonly to: Movement }
  | { readonly type: 'go-to-part'; readonly by: 1 | -1 }
  | { readonly type: 'select'; readonly item: EntryName }
  | SearchAction;

/** Home as it is when it opens. */
export function createHomeState(selected: EntryName | null): HomeState {
  return { kind: 'home', all: null, selected, top: 0, search: null, searchedFrom: null };
}

/** Home after an action. */
export function updateHome(state: HomeState, action: HomeAction, list: HomeList): HomeState {
  const at = selectedIndex(state, list);
  switch (action.type) {
    case 'move':
      return selectAt(state, moveIndex(action.to, at, list), list);
    case 'go-to-part':
      return showPart(state, partIndex(at, action.by, list), list);
    case 'select':
      return selectAt(state, indexOf(action.item, list), list);
    case 'start-search':
      return { ...state, search: emptySearch, searchedFrom: state.selected };
    case 'type-query':
      return searchList(state, action.query, list);
    case 'accept-search':
      return { ...state, search: acceptSearch(state.search) };
    case 'cancel-search':
      return selectItem({ ...state, search: null }, state.searchedFrom, list);
    case 'forget-search':
      return { ...state, search: null };
    case 'go-to-match':
      return goToMatch(state, action.by, list);
  }
}

/** Is the first or the last item selected, and of the parts the first or the last one? */
export function homeEdges(state: HomeState, list: HomeList) {
  const at = selectedIndex(state, list);
  return {
    atTop: at === 0,
    atEnd: at === list.items.length - 1,
    firstPart: partIndex(at, -1, list) === at,
    lastPart: partIndex(at, 1, list) === at,
  };
}

/** Indexes of the items whose title or component holds the letters. */
export function matchesOf(query: string, list: HomeList): number[] {
  const wanted = foldForSearch(query);
  if (!wanted) return [];
  return list.items.flatMap(({ words }, index) => (words.includes(wanted) ? [index] : []));
}

/** Place of the selected item among all items; the first when nothing is selected. */
export function selectedIndex(state: HomeState, list: HomeList): number {
  return state.selected ? Math.max(0, indexOf(state.selected, list)) : 0;
}

/** Does the list have a row for it? */
export function isListed(item: EntryName, list: HomeList): boolean {
  return indexOf(item, list) >= 0;
}

function indexOf({ kind, id }: EntryName, list: HomeList): number {
  return list.items.findIndex(({ item }) => item.kind === kind && item.id === id);
}

function moveIndex(to: Movement, at: number, list: HomeList): number {
  if (to === 'top') return 0;
  if (to === 'bottom') return list.items.length - 1;
  return at + stepsBy(to, list.height);
}

/** To the first item of the next part; backward, first to the beginning of this one. */
function partIndex(at: number, by: 1 | -1, list: HomeList): number {
  const { items } = list;
  const starts = items.flatMap(({ component }, index) =>
    items[index - 1]?.component === component ? [] : [index],
  );
  const found =
    by === 1 ? starts.find((start) => start > at) : starts.findLast((start) => start < at);
  return found ?? at;
}

/** Selects the first item of a part, and shows as much of the part as has room. */
function showPart(state: HomeState, index: number, list: HomeList): HomeState {
  const selected = selectAt(state, index, list);
  const line = list.items[index]?.line ?? 0;
  const last = Math.max(0, list.length - list.height);
  return { ...selected, top: Math.max(0, Math.min(line - 1, last)) };
}

function searchList(state: HomeState, query: string, list: HomeList): HomeState {
  const from = state.searchedFrom ? Math.max(0, indexOf(state.searchedFrom, list)) : 0;
  const matches = matchesOf(query, list);
  const search = changeQuery(query, matches, from);
  return { ...selectAt(state, matches[search.match] ?? from, list), search };
}

function goToMatch(state: HomeState, by: 1 | -1, list: HomeList): HomeState {
  if (!state.search) return state;
  const matches = matchesOf(state.search.query, list);
  const search = turnToMatch(state.search, matches.length, by);
  return { ...selectAt(state, matches[search.match] ?? selectedIndex(state, list), list), search };
}

function selectItem(state: HomeState, item: EntryName | null, list: HomeList): HomeState {
  return item ? selectAt(state, indexOf(item, list), list) : state;
}

/** Selects an item and scrolls as little as shows it with a line of air, and the title of its component. */
function selectAt(state: HomeState, index: number, list: HomeList): HomeState {
  const at = Math.max(0, Math.min(index, list.items.length - 1));
  const chosen = list.items[at];
  if (!chosen) return state;
  const first = list.items[at - 1]?.component !== chosen.component;
  const highest = chosen.line - (first ? 2 : 1);
  const lowest = chosen.line + 2 - list.height;
  const top = Math.max(lowest, Math.min(state.top, highest));
  return {
    ...state,
    selected: chosen.item,
    top: Math.max(0, Math.min(top, list.length - list.height)),
  };
}
