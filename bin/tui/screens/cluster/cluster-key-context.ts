import { lookUpExercise } from '../../../../presenter/index.ts';
import type { MoveKeyContext } from '../../input/key-context.ts';
import type { MachineAction } from '../../ports.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { adjacentPane, type ClusterState, getSelectedIndex, type Pane } from './cluster-state.ts';
import { getPaneRows, getRowKeys } from './pane-rows.ts';
import { listNamespaces, listResources } from './panes/object-rows.ts';

/** The values that the cluster screen's key bindings depend on. */
export interface ClusterKeyContext extends MoveKeyContext {
  readonly pane: Pane;
  readonly nextPane: Pane;
  readonly paused: boolean;
  readonly onlyMine: boolean;
  /** Whether the screen only updates on request. */
  readonly manualRefresh: boolean;
  /**
   * Whether the selected row belongs to an exercise, and whether it points to a location in the
   * learner's file.
   */
  readonly hasExercise: boolean;
  readonly hasLocation: boolean;
  readonly hasEditor: boolean;
  /** What `s` would do to the selected machine. */
  readonly machineAction: MachineAction['do'] | null;
  /** Whether etcd has a leader. */
  readonly hasLeader: boolean;
  readonly resourceCount: number;
  readonly namespaceCount: number;
  readonly starting: boolean;
}

export function getClusterKeyContext(
  state: ClusterState,
  context: ScreenContext,
): ClusterKeyContext {
  const { view, pane, paused } = state;
  const rows = getPaneRows(state, pane);
  const index = getSelectedIndex(state, getRowKeys(rows));
  const row = rows[index];
  return {
    atTop: index <= 0,
    // Moving down at the end of a paused log resumes it.
    atEnd: index >= rows.length - 1 && !(pane === 'log' && paused),
    pane,
    nextPane: adjacentPane(pane, 1),
    paused,
    onlyMine: state.onlyMine,
    manualRefresh: context.reducedMotion,
    hasExercise: Boolean(row?.exercise && lookUpExercise(context.outline, row.exercise)),
    hasLocation: row?.errorLocation !== undefined,
    hasEditor: row?.errorLocation !== undefined && context.editor() !== null,
    machineAction: row?.toggle?.action.do ?? null,
    hasLeader: view?.members.some(({ leads }) => leads) ?? false,
    resourceCount: view ? listResources(view).length : 0,
    namespaceCount: view ? listNamespaces(view).length : 0,
    starting: state.status === 'starting',
  };
}
