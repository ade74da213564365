import { expect, it } from 'vitest';
import type { Movement } from '../../text/page.ts';
import {
  createHomeState,
  type HomeAction,
  type HomeList,
  type HomeState,
  homeReducer,
} from './home-state.ts';

const item = (component: string, number: number, line: number) => ({
  item: { kind: 'lesson' as const, id: `${component}/${number}` },
  component,
  line,
  searchText: `${component} lesson ${number}`,
});
/**
 * Three components with five lessons each. Each has a title, and all but the first have a blank
 * line above it.
 */
const list: HomeList = {
  items: ['etcd', 'apiserver', 'kubelet'].flatMap((component, index) =>
    [0, 1, 2, 3, 4].map((number) => item(component, number, 1 + index * 7 + number)),
  ),
  length: 20,
  height: 8,
};

function stateAfter(...actions: HomeAction[]): HomeState {
  const home = createHomeState(list.items[0]!.item);
  return actions.reduce((state, action) => homeReducer(state, action, list), home);
}
const selectedId = (state: HomeState) => state.selected?.id;
const move = (to: Movement): HomeAction => ({ type: 'move', to });

it('skips titles and stops at both ends', () => {
  expect(selectedId(stateAfter(move('down')))).toBe('etcd/1');
  expect(selectedId(stateAfter(move('page-down')))).toBe('apiserver/1');
  expect(selectedId(stateAfter(move('up')))).toBe('etcd/0');
  expect(selectedId(stateAfter(move('bottom')))).toBe('kubelet/4');
});

it('keeps the selection visible', () => {
  const movements = ['down', 'page-down', 'page-down', 'up', 'bottom', 'page-up', 'top'] as const;
  let state = createHomeState(null);
  for (const to of movements) {
    state = homeReducer(state, move(to), list);
    const row =
      list.items.find(({ item: each }) => each.id === selectedId(state))!.line - state.top;
    expect(row).toBeGreaterThanOrEqual(0);
    expect(row).toBeLessThan(list.height);
  }
});

it('left goes to the start of the component, and then to the previous one', () => {
  const back: HomeAction = { type: 'go-to-part', by: -1 };
  const intoSecondComponent = [{ type: 'go-to-part', by: 1 } as const, move('down'), move('down')];
  expect(selectedId(stateAfter(...intoSecondComponent, back))).toBe('apiserver/0');
  expect(selectedId(stateAfter(...intoSecondComponent, back, back))).toBe('etcd/0');
  expect(selectedId(stateAfter(...intoSecondComponent, back, back, back))).toBe('etcd/0');
});

it('restores the selection when a search is canceled', () => {
  const search: HomeAction[] = [
    { type: 'start-search' },
    { type: 'type-query', query: 'kubelet lesson 3' },
  ];
  expect(selectedId(stateAfter(move('down'), ...search))).toBe('kubelet/3');
  expect(selectedId(stateAfter(move('down'), ...search, { type: 'cancel-search' }))).toBe('etcd/1');
});
