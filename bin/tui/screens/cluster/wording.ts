import type { MachineAction } from '../../ports.ts';
import type { Pane } from './cluster-state.ts';
import { pluralKindOf } from './log/parse-request.ts';

/** User-facing text for the cluster screen. */
export const messages = {
  statuses: { connecting: '', absent: 'not running', starting: 'starting', live: 'running' },
  connecting: 'Looking for your cluster …',
  absent: "Your cluster isn't running. Press Enter to start it, or run this in a shell:",
  startCommand: (cd: string) => `${cd} && npx course cluster up`,
  starting: 'Starting your cluster. This takes a few seconds …',
  paused: 'Paused. Press p to resume.',
  manualRefresh: 'Live updates are paused. Press p to refresh.',
  titles: {
    picture: 'The cluster',
    log: 'Requests to the apiserver',
    machines: 'Nodes and etcd members',
    parts: 'Whose code is running',
  },
  inNamespace: (namespace: string | null) =>
    namespace === null ? 'all namespaces' : `namespace ${namespace}`,
  noObjects: (resource: string) => `There are no ${pluralKindOf(resource)}.`,
  onlyMine: 'only you and your code',
  all: 'including reads and events',
  noRequests: 'Nothing has happened yet.',
  /** Together with the commands, this must fit in three rows of the smallest terminal. */
  noPods: 'No Pods yet. In a second terminal, run:',
  suggestedCommands: (cd: string) => [
    `${cd} && npx course cluster shell`,
    'kubectl create deployment web --image=web --replicas=2',
  ],
  noLearnerRequests: "No requests from you or your code yet. Press m to see everyone's.",
} as const;

/** The footer label for each pane. */
export const paneLabels: Readonly<Record<Pane, string>> = {
  log: 'requests',
  objects: 'objects',
  machines: 'machines',
  parts: 'code',
};

/** The footer label for each action of the `s` key. */
export const machineActionLabels: Readonly<Record<MachineAction['do'], string>> = {
  'cut-node': 'cut off',
  'reconnect-node': 'connect',
  'stop-member': 'stop',
  'start-member': 'start',
  'stop-component': 'stop',
  'start-component': 'start',
};
