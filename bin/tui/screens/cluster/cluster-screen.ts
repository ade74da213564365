import { msg } from '../../../../text/messages.ts';
import type { Screen } from '../screen.ts';
import { type ClusterKeyContext, getClusterKeyContext } from './cluster-key-context.ts';
import { clusterKeys, confirmDisruptionKeymap, noClusterKeys } from './cluster-keys.ts';
import { clusterScreenView } from './cluster-screen-view.ts';
import { type ClusterState, type Pane, receiveSnapshot, selectRow } from './cluster-state.ts';

type ClusterMode = 'cluster' | 'no-cluster' | 'confirm';

/**
 * Shows the learner's live cluster: its objects, the requests to its apiserver, and whose code made
 * them.
 */
export const clusterScreen: Screen<ClusterState, ClusterKeyContext, ClusterMode> = {
  kind: 'cluster',
  modes: {
    cluster: { title: msg('Live cluster'), keys: clusterKeys },
    'no-cluster': { title: msg('Cluster not running'), keys: noClusterKeys },
    confirm: confirmDisruptionKeymap,
  },
  mode: ({ status, confirming }) => {
    if (status !== 'live') return 'no-cluster';
    return confirming ? 'confirm' : 'cluster';
  },
  keyContext: getClusterKeyContext,
  reducers: {
    'cluster-updated': (state, { view }, context) => {
      const updated = receiveSnapshot(state, view);
      // Without motion, the screen only updates on request.
      return context.reducedMotion ? { ...updated, paused: true } : updated;
    },
    // While a cluster is starting, it's expected to be absent.
    'cluster-absent': (state, { error }) =>
      state.status === 'starting' && error === null
        ? state
        : { ...state, status: 'absent', error: error ?? state.error, confirming: undefined },
    'machine-action-done': (state, { note }) => ({ ...state, note }),
  },
  foreground: ({ goal }) => ({ showsLiveCluster: true, goal }),
  view: clusterScreenView,
  mouse: {
    focus: (state, pane) => ({ ...state, pane: pane as Pane }),
    onClick: { row: (state, _, key) => ({ state: selectRow(state, key) }) },
  },
};
