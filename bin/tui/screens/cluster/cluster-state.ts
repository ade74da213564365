import type { ClusterView, Goal } from '../../ports.ts';
import { type Movement, stepsBy } from '../../text/page.ts';

/** What the keys can be on, in the order of Tab. */
export const panes = ['log', 'objects', 'machines', 'parts'] as const;
export type Pane = (typeof panes)[number];

/** The running cluster as a person looks at it. */
export interface ClusterState {
  readonly kind: 'cluster';
  /** Is it looked for, is there none, is one being started, is it seen? */
  readonly standing: 'looking' | 'absent' | 'starting' | 'live';
  /** Why none could be started. */
  readonly trouble: string | null;
  /** What is shown; while it is paused, not the latest. */
  readonly view: ClusterView | null;
  readonly latest: ClusterView | null;
  readonly paused: boolean;
  readonly pane: Pane;
  /** The selected row of each pane by its key; without one the first, in the log the last. */
  readonly selected: Readonly<Partial<Record<Pane, string>>>;
  /** Only what the learner and their code did. */
  readonly onlyMine: boolean;
  /** The exercise that the learner came to watch, and the time of its first pass. */
  readonly watched?: { readonly id: string; readonly since: number };
  /** The goal whose cluster the learner came to watch. */
  readonly goal?: Goal;
  /** Reads, heartbeats and events, too. */
  readonly all: boolean;
  readonly resource: string;
  /** Null for all. */
  readonly namespace: string | null;
  /** What to watch for after something was done to a machine. */
  readonly note: string | null;
}

export type ClusterAction =
  | {
      readonly type: 'move';
      readonly to: Movement;
      /** The keys of the rows, and how many are visible. */
      readonly rows: readonly string[];
      readonly height: number;
    }
  | { readonly type: 'go-to-pane'; readonly by: 1 | -1 }
  | { readonly type: 'pause' | 'go-on' };

/** The screen as it is when it opens. */
export const openedCluster: ClusterState = {
  kind: 'cluster',
  standing: 'looking',
  trouble: null,
  view: null,
  latest: null,
  paused: false,
  pane: 'log',
  selected: {},
  onlyMine: false,
  all: false,
  resource: 'pods',
  namespace: null,
  note: null,
};

/** The screen after an action. */
export function updateCluster(state: ClusterState, action: ClusterAction): ClusterState {
  switch (action.type) {
    case 'move':
      return move(state, action);
    case 'go-to-pane':
      return { ...state, pane: paneBeside(state.pane, action.by) };
    case 'pause':
      return { ...state, paused: true };
    case 'go-on':
      return { ...state, paused: false, view: state.latest, selected: withoutLog(state) };
  }
}

/** A picture that stands still keeps standing; the latest one is kept for later. */
export function showView(state: ClusterState, latest: ClusterView): ClusterState {
  const view = state.paused && state.view ? state.view : latest;
  return { ...state, standing: 'live', trouble: null, latest, view };
}

/** The pane `by` places further, round and round. */
export function paneBeside(pane: Pane, by: 1 | -1): Pane {
  return panes.at((panes.indexOf(pane) + by) % panes.length)!;
}

/** Where the selected row stands; one that is gone leaves the selection at its end of the list. */
export function selectedAt({ pane, selected }: ClusterState, rows: readonly string[]): number {
  const at = rows.indexOf(selected[pane] ?? '');
  if (at >= 0) return at;
  return pane === 'log' ? rows.length - 1 : 0;
}

/** Who looks back in the log wants it to stand still, and who comes to its end wants it to go on. */
function move(
  state: ClusterState,
  { to, rows, height }: Extract<ClusterAction, { type: 'move' }>,
): ClusterState {
  const last = rows.length - 1;
  const at = selectedAt(state, rows);
  const wanted = to === 'top' ? 0 : to === 'bottom' ? last : at + stepsBy(to, height);
  const next = Math.max(0, Math.min(wanted, last));
  if (state.pane === 'log' && next === last)
    return updateCluster({ ...state, note: null }, { type: 'go-on' });
  return selectRow(state, rows[next]);
}

/** Selects a row of the pane that has the keys. */
export function selectRow(state: ClusterState, key: string | undefined): ClusterState {
  const selected = { ...state.selected, [state.pane]: key };
  return { ...state, note: null, selected, paused: state.paused || state.pane === 'log' };
}

function withoutLog({ selected: { log: _, ...others } }: ClusterState): ClusterState['selected'] {
  return others;
}
