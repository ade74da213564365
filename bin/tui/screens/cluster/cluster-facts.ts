import type { Interference } from '../../ports.ts';
import { lookUpExercise, type World } from '../../session/world.ts';
import { isStill } from './cluster-picture.ts';
import { type ClusterState, type Pane, paneBeside, selectedAt } from './cluster-state.ts';
import { keysOf, rowsOf } from './pane-rows.ts';
import { namespacesOf, resourcesOf } from './panes/object-rows.ts';

/** What the keys of the running cluster look at. */
export interface ClusterFacts {
  readonly atTop: boolean;
  readonly atEnd: boolean;
  readonly pane: Pane;
  readonly nextPane: Pane;
  readonly paused: boolean;
  readonly onlyMine: boolean;
  /** Does nothing move by itself? */
  readonly still: boolean;
  /** Does the selected line belong to an exercise, does it name a place in the learner's file? */
  readonly exercise: boolean;
  readonly place: boolean;
  readonly editor: boolean;
  /** What `s` does to the selected machine. */
  readonly turn: Interference['do'] | null;
  /** Has etcd a leader? */
  readonly leader: boolean;
  readonly resources: number;
  readonly namespaces: number;
  readonly starting: boolean;
}

/** The facts about the cluster as it is shown. */
export function clusterFacts(state: ClusterState, world: World): ClusterFacts {
  const { view, pane, paused } = state;
  const rows = rowsOf(state, pane);
  const at = selectedAt(state, keysOf(rows));
  const row = rows[at];
  return {
    atTop: at <= 0,
    // The log goes on when its end is reached.
    atEnd: at >= rows.length - 1 && !(pane === 'log' && paused),
    pane,
    nextPane: paneBeside(pane, 1),
    paused,
    onlyMine: state.onlyMine,
    still: isStill(world),
    exercise: Boolean(row?.exercise && lookUpExercise(world.outline, row.exercise)),
    place: row?.place !== undefined,
    editor: row?.place !== undefined && world.editor() !== null,
    turn: row?.turn?.deed.do ?? null,
    leader: view?.members.some(({ leads }) => leads) ?? false,
    resources: view ? resourcesOf(view).length : 0,
    namespaces: view ? namespacesOf(view).length : 0,
    starting: state.standing === 'starting',
  };
}
