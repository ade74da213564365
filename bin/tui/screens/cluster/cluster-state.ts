import { moveIndex } from '../../components/list.ts';
import type { ClusterView, Goal } from '../../ports.ts';
import type { Movement } from '../../text/page.ts';
import type { Row } from './row.ts';

/**
 * The focusable panes, in Tab order: the activity log, the API objects, the nodes and etcd members,
 * and the exercise modules that the cluster runs.
 */
export const panes = ['log', 'objects', 'machines', 'parts'] as const;
export type Pane = (typeof panes)[number];

/** The state of the live cluster screen. */
export interface ClusterState {
  readonly kind: 'cluster';
  readonly status: 'connecting' | 'absent' | 'starting' | 'live';
  /** Why the cluster couldn't be started. */
  readonly error: string | null;
  /** The snapshot on screen. It lags behind `latest` while paused. */
  readonly view: ClusterView | null;
  readonly latest: ClusterView | null;
  readonly paused: boolean;
  readonly pane: Pane;
  /**
   * The key of each pane's selected row. Defaults to the first row, or to the last one in the log.
   */
  readonly selected: Readonly<Partial<Record<Pane, string>>>;
  /** Whether the log only shows activity from the learner and their code. */
  readonly onlyMine: boolean;
  /** The exercise that the learner opened this screen to watch, and when it first passed. */
  readonly watched?: { readonly id: string; readonly since: number };
  /** The goal whose cluster is shown, if any. */
  readonly goal?: Goal;
  /** Whether the log also includes reads, heartbeats and events. */
  readonly showsAll: boolean;
  readonly resource: string;
  /** Null means all namespaces. */
  readonly namespace: string | null;
  /** What to watch for after the last action on a machine. */
  readonly note: string | null;
  /** The disruption that the learner is being asked to confirm. */
  readonly confirming?: Row['toggle'];
}

export const initialClusterState: ClusterState = {
  kind: 'cluster',
  status: 'connecting',
  error: null,
  view: null,
  latest: null,
  paused: false,
  pane: 'log',
  selected: {},
  onlyMine: false,
  showsAll: false,
  resource: 'pods',
  namespace: null,
  note: null,
};

/** Resumes after a pause, and jumps to the latest snapshot and the end of the log. */
export function resumeUpdates(state: ClusterState): ClusterState {
  const { log: _, ...selected } = state.selected;
  return { ...state, paused: false, view: state.latest, selected };
}

/** Stores a new snapshot and shows it, unless the screen is paused. */
export function receiveSnapshot(state: ClusterState, latest: ClusterView): ClusterState {
  const view = state.paused && state.view ? state.view : latest;
  return { ...state, status: 'live', error: null, latest, view };
}

/** Returns the next or previous pane, wrapping around. */
export function adjacentPane(pane: Pane, by: 1 | -1): Pane {
  return panes.at((panes.indexOf(pane) + by) % panes.length)!;
}

/**
 * Returns the index of the selected row. If that row is gone, falls back to the first row, or to
 * the last one in the log.
 */
export function getSelectedIndex(
  { pane, selected }: ClusterState,
  rows: readonly string[],
): number {
  const index = rows.indexOf(selected[pane] ?? '');
  if (index >= 0) return index;
  return pane === 'log' ? rows.length - 1 : 0;
}

/**
 * Moves the selection through the rows with these keys, of which `height` are visible. Scrolling
 * back in the log pauses updates, and reaching its end resumes them.
 */
export function moveSelection(
  state: ClusterState,
  to: Movement,
  rows: readonly string[],
  height: number,
): ClusterState {
  const next = moveIndex(to, getSelectedIndex(state, rows), { length: rows.length, height });
  if (state.pane === 'log' && next === rows.length - 1)
    return resumeUpdates({ ...state, note: null });
  return selectRow(state, rows[next]);
}

/** Selects a row in the focused pane. */
export function selectRow(state: ClusterState, key: string | undefined): ClusterState {
  const selected = { ...state.selected, [state.pane]: key };
  return { ...state, note: null, selected, paused: state.paused || state.pane === 'log' };
}
