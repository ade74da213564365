import { Agent, get } from 'node:https';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import type { LiveWorkspace } from './live-workspace.ts';

/** Creates a ServiceAccount in `default` that can read ConfigMaps, and returns its token. */
export async function createServiceAccount(api: ClusterClient, name: string): Promise<string> {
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

/**
 * Floods a workspace's cluster: each connection sends its next request as soon as it gets a
 * response. After a 429, it honors Retry-After.
 */
export class Flood {
  served = 0;
  rejected = 0;
  readonly #agent: Agent;
  #isStopped = false;

  constructor({ cluster, certificates }: LiveWorkspace, options: FloodOptions) {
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
    const sendNext = () => {
      if (this.#isStopped) return;
      get(request, (response) => {
        if (response.statusCode === 200) this.served++;
        if (response.statusCode === 429) this.rejected++;
        const delayMs = Number(response.headers['retry-after'] ?? 0) * 1000;
        response.on('error', () => {}).on('close', () => setTimeout(sendNext, delayMs));
        response.resume();
      }).on('error', () => setTimeout(sendNext, 1000));
    };
    for (let opened = 0; opened < options.connections; opened++) sendNext();
  }

  stop(): void {
    this.#isStopped = true;
    this.#agent.destroy();
  }
}
