import { Agent, get } from 'node:https';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import type { LivingWorkspace } from './living-workspace.ts';

/** Creates a ServiceAccount in `default` that can read ConfigMaps. Gives its token. */
export async function createAccount(api: ClusterClient, name: string): Promise<string> {
  const metadata = { name };
  const accounts = '/api/v1/namespaces/default/serviceaccounts';
  const rbac = '/apis/rbac.authorization.k8s.io/v1/namespaces/default';
  const rules = [{ verbs: ['get', 'list'], apiGroups: [''], resources: ['configmaps'] }];
  await api.request('POST', accounts, { metadata });
  await api.request('POST', `${rbac}/roles`, { metadata, rules });
  await api.request('POST', `${rbac}/rolebindings`, {
    metadata,
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name },
    subjects: [{ kind: 'ServiceAccount', name, namespace: 'default' }],
  });
  const { token } = (await api.request('POST', `${accounts}/${name}/token`, { spec: {} })).status;
  const url = '/api/v1/namespaces/default/configmaps?limit=1';
  await api.eventually(async () => (await api.send('GET', url, { token })).status, 200);
  return token;
}

interface FloodOptions {
  readonly path: string;
  readonly token: string;
  readonly connections: number;
}

/** Connections to a workspace's own cluster that ask again as soon as they have an answer. After a 429, each waits as it is told. */
export class Flood {
  served = 0;
  refused = 0;
  readonly #agent: Agent;
  #isOver = false;

  constructor({ cluster, certificates }: LivingWorkspace, options: FloodOptions) {
    const agent = new Agent({
      keepAlive: true,
      maxFreeSockets: options.connections,
      ca: certificates.authority,
    });
    this.#agent = agent;
    const headers = { authorization: `Bearer ${options.token}` };
    const request = {
      host: '127.0.0.1',
      port: cluster.apiserver,
      path: options.path,
      agent,
      headers,
    };
    const ask = () => {
      if (this.#isOver) return;
      get(request, (answer) => {
        if (answer.statusCode === 200) this.served++;
        if (answer.statusCode === 429) this.refused++;
        const ms = Number(answer.headers['retry-after'] ?? 0) * 1000;
        answer.on('error', () => {}).on('close', () => setTimeout(ask, ms));
        answer.resume();
      }).on('error', () => setTimeout(ask, 1000));
    };
    for (let opened = 0; opened < options.connections; opened++) ask();
  }

  stop(): void {
    this.#isOver = true;
    this.#agent.destroy();
  }
}
