import type { ClusterState, Pane } from './cluster-state.ts';
import { getSelectedIndex } from './cluster-state.ts';
import { logRows } from './log/log-rows.ts';
import { machineRows } from './panes/machine-rows.ts';
import { objectRows } from './panes/object-rows.ts';
import { partRows } from './panes/part-rows.ts';
import type { Row } from './row.ts';

/** Returns a pane's rows. There are none until the first snapshot arrives. */
export function getPaneRows(state: ClusterState, pane: Pane): readonly Row[] {
  const { view } = state;
  if (!view) return [];
  if (pane === 'log') return logRows(view, state);
  if (pane === 'objects') return objectRows(view, state);
  return pane === 'machines' ? machineRows(view) : partRows(view);
}

/** Returns the selected row of the focused pane. */
export function selectedRow(state: ClusterState): Row | undefined {
  const rows = getPaneRows(state, state.pane);
  return rows[getSelectedIndex(state, getRowKeys(rows))];
}

export function getRowKeys(rows: readonly Row[]): string[] {
  return rows.map(({ key }) => key);
}
