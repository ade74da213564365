import type { MachineAction } from '../../ports.ts';
import type { Pane } from './cluster-state.ts';
import { kindsOf } from './log/read-request.ts';

/** All that the screen says about the cluster as a whole. */
export const words = {
  standings: { looking: '', absent: 'not running', starting: 'starting', live: 'running' },
  looking: 'Looking for your cluster …',
  absent: "Your cluster isn't running. Press Enter to start it, or run this in a shell:",
  up: (cd: string) => `${cd} && npx course cluster up`,
  starting: 'Starting your cluster. This takes a few seconds …',
  paused: 'Paused. Press p to resume.',
  still: 'Live updates are paused. Press p to refresh.',
  titles: {
    picture: 'The cluster',
    log: 'Requests to the apiserver',
    machines: 'Nodes and etcd members',
    parts: 'Whose code is running',
  },
  inNamespace: (namespace: string | null) =>
    namespace === null ? 'all namespaces' : `namespace ${namespace}`,
  nothingOf: (resource: string) => `There are no ${kindsOf(resource)}.`,
  onlyMine: 'only you and your code',
  all: 'including reads and events',
  nothingYet: 'Nothing has happened yet.',
  /** With the commands it fits into three rows of the smallest terminal. */
  noPods: 'No Pods yet. In a second terminal, run:',
  tryThis: (cd: string) => [
    `${cd} && npx course cluster shell`,
    'kubectl create deployment web --image=web --replicas=2',
  ],
  nothingMine: "No requests from you or your code yet. Press m to see everyone's.",
} as const;

/** The footer's word for a pane. */
export const paneWords: Readonly<Record<Pane, string>> = {
  log: 'requests',
  objects: 'objects',
  machines: 'machines',
  parts: 'code',
};

/** The footer's word for what `s` does. */
export const interferenceWords: Readonly<Record<MachineAction['do'], string>> = {
  'cut-node': 'cut off',
  'reconnect-node': 'connect',
  'stop-member': 'stop',
  'start-member': 'start',
  'stop-component': 'stop',
  'start-component': 'start',
};
