import type { Screen } from '../screen.ts';
import { type ClusterKeyContext, getClusterKeyContext } from './cluster-key-context.ts';
import { clusterKeys, noClusterKeys } from './cluster-keys.ts';
import { clusterPicture, isStill } from './cluster-picture.ts';
import { type ClusterState, type Pane, selectRow, showView } from './cluster-state.ts';

/** The learner's running cluster: what is in it, who asks for what, and whose code that was. */
export const clusterScreen: Screen<ClusterState, ClusterKeyContext, 'cluster' | 'no-cluster'> = {
  kind: 'cluster',
  modes: {
    cluster: { title: 'Live cluster', keys: clusterKeys },
    'no-cluster': { title: 'Cluster not running', keys: noClusterKeys },
  },
  mode: ({ standing }) => (standing === 'live' ? 'cluster' : 'no-cluster'),
  keyContext: getClusterKeyContext,
  reducers: {
    'cluster-seen': (state, { view }, context) => {
      const shown = showView(state, view);
      return isStill(context) ? { ...shown, paused: true } : shown;
    },
    // One that is being started is not there yet, which is no news.
    'cluster-absent': (state, { trouble }) =>
      state.standing === 'starting' && trouble === null
        ? state
        : { ...state, standing: 'absent', trouble: trouble ?? state.trouble },
    interfered: (state, { note }) => ({ ...state, note }),
  },
  foreground: ({ goal }) => ({ showsLiveCluster: true, goal }),
  view: clusterPicture,
  mouse: {
    focus: (state, pane) => ({ ...state, pane: pane as Pane }),
    onClick: { row: (state, _, key) => ({ state: selectRow(state, key) }) },
  },
};
