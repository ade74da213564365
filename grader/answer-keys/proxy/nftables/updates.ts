import { type App, cart, http, metrics, pod, web } from './objects.ts';

const idle: App = { ...web, pods: [] };
const externalIPs = ['192.0.2.10'];

/** The Services in a cluster at successive moments. */
export type History = readonly (readonly App[])[];

/** The kinds of change that a partial sync must handle, by test title. */
export const updates: Readonly<Record<string, History>> = {
  'adds a Service (rule 8)': [[], [web], [cart, web]],
  'deletes a Service (rules 8 to 10)': [[web, cart], [cart], [], [{ ...web, externalIPs }], []],
  "follows a port's endpoints (rules 8 and 10)": versions(
    cart,
    { pods: [pod(7), pod(8)] },
    { pods: [pod(7), pod(9)] },
    { pods: [pod(9)] },
  ),
  'handles a port that loses all its endpoints and gets them back (rules 8 to 10)': [
    [web],
    [idle],
    [web],
    [idle],
  ],
  'adds, changes and deletes a Service without endpoints (rules 8 and 10)': [
    [],
    [idle],
    [{ ...idle, externalIPs }],
    [idle],
    [],
  ],
  "follows a port's destinations (rules 8 and 10)": versions(
    cart,
    { externalIPs },
    { externalIPs: ['192.0.2.11'] },
    {},
    { clusterIP: '10.96.0.99' },
  ),
  "follows a Service's ports and protocols (rules 8 to 10)": versions(
    cart,
    { ports: [metrics, http] },
    { ports: [http] },
    { ports: [{ ...http, port: 8000 }] },
    { ports: [{ ...http, port: 8000, protocol: 'UDP' }] },
    { ports: [{ ...http, port: 8000, protocol: 'UDP', targetPort: 3000 }] },
  ),
  "lets a new Service reuse a deleted one's address (rules 9 and 10)": [
    [web],
    [{ ...cart, clusterIP: web.clusterIP }],
    [{ ...cart, clusterIP: web.clusterIP, name: 'shop/basket' }],
    [idle],
    [{ ...idle, name: 'shop/store' }],
  ],
  'moves a destination between two Services (rule 9)': [
    [{ ...web, externalIPs }, cart],
    [web, { ...cart, externalIPs }],
    [{ ...web, externalIPs }, cart],
  ],
};

function versions(app: App, ...changes: readonly Partial<App>[]): History {
  return [{}, ...changes].map((change) => [{ ...app, ...change }]);
}
