import { expect, it } from 'vitest';
import type { ClusterView } from '../../ports.ts';
import {
  adjacentPane,
  getSelectedIndex,
  initialClusterState,
  moveSelection,
  receiveSnapshot,
} from './cluster-state.ts';

const view = (at: number) => ({ at }) as ClusterView;
const rows = ['a', 'b', 'c', 'd'];

const live = receiveSnapshot(initialClusterState, view(1));

it('selects the last row of the log and the first row of other panes by default', () => {
  expect(getSelectedIndex(live, rows)).toBe(3);
  expect(getSelectedIndex({ ...live, pane: 'objects' }, rows)).toBe(0);
});

it('scrolling back in the log pauses updates, and reaching its end resumes them', () => {
  const scrolledBack = receiveSnapshot(moveSelection(live, 'up', rows, 9), view(2));
  expect(scrolledBack).toMatchObject({ paused: true, view: { at: 1 }, latest: { at: 2 } });
  expect(getSelectedIndex(scrolledBack, rows)).toBe(2);
  expect(moveSelection(scrolledBack, 'down', rows, 9)).toMatchObject({
    paused: false,
    view: { at: 2 },
  });
});

it("moving through objects doesn't pause, and the selection follows its object", () => {
  const down = moveSelection({ ...live, pane: 'objects' }, 'down', rows, 9);
  expect(down.paused).toBe(false);
  expect(getSelectedIndex(down, ['new', ...rows])).toBe(2);
  expect(getSelectedIndex(down, ['c', 'd'])).toBe(0);
});

it('Tab cycles through the panes in both directions', () => {
  const paneAfter = (by: 1 | -1) => adjacentPane(live.pane, by);
  expect([paneAfter(1), paneAfter(-1)]).toEqual(['objects', 'parts']);
});
