import type { Interference } from '../../ports.ts';
import type { Pane } from './cluster-state.ts';
import { kindsOf } from './log/read-request.ts';

/** All that the screen says about the cluster as a whole. */
export const words = {
  standings: { looking: '', absent: 'not running', starting: 'starting', live: 'running' },
  looking: 'Looking for your cluster …',
  absent: 'Your cluster does not run. Press Enter to start it, or type in a shell:',
  up: (cd: string) => `${cd} && npx course cluster up`,
  starting: 'Your cluster starts. This takes a few seconds …',
  paused: 'Paused. p shows what happens now.',
  still: 'The picture is paused. p shows what is new.',
  titles: {
    picture: 'The cluster',
    log: 'Requests to the apiserver',
    machines: 'Nodes, and the members of etcd',
    parts: 'Whose code runs',
  },
  inNamespace: (namespace: string | null) =>
    namespace === null ? 'all namespaces' : `namespace ${namespace}`,
  nothingOf: (resource: string) => `There are no ${kindsOf(resource)}.`,
  onlyMine: 'only you and your code',
  all: 'with reads and events',
  nothingYet: 'Nothing has happened yet.',
  /** With the commands it fits into three rows of the smallest terminal. */
  noPods: 'No Pods yet. In a second terminal, type:',
  tryThis: (cd: string) => [
    `${cd} && npx course cluster shell`,
    'kubectl create deployment web --image=web --replicas=2',
  ],
  nothingMine: 'Neither you nor your code has asked for anything yet. m shows the others.',
} as const;

/** The footer's word for a pane. */
export const paneWords: Readonly<Record<Pane, string>> = {
  log: 'requests',
  objects: 'objects',
  machines: 'machines',
  parts: 'code',
};

/** The footer's word for what `s` does. */
export const interferenceWords: Readonly<Record<Interference['do'], string>> = {
  'cut-node': 'cut off',
  'reconnect-node': 'connect',
  'stop-member': 'stop',
  'start-member': 'start',
  'stop-component': 'stop',
  'start-component': 'start',
};
