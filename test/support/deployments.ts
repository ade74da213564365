import type { ClusterClient } from '../../cluster/client/cluster-client.ts';

const path = '/apis/apps/v1/namespaces/default/deployments';

/** Creates a Deployment of the built-in `web` image. */
export async function deploy(api: ClusterClient, name: string, replicas: number): Promise<void> {
  const labels = { app: name };
  const template = {
    metadata: { labels },
    spec: { containers: [{ name: 'web', image: 'web' }] },
  };
  const spec = { replicas, selector: { matchLabels: labels }, template };
  await api.request('POST', path, { metadata: { name }, spec });
}

/** Returns each Pod's state: `ready`, `leaving` (terminating), or its phase. */
export async function listPodStates(api: ClusterClient): Promise<string[]> {
  const { items } = await api.request('GET', '/api/v1/namespaces/default/pods');
  return items.map(({ metadata, status }: Pod) => {
    const isReady = status.conditions?.some(
      (each) => each.type === 'Ready' && each.status === 'True',
    );
    return metadata.deletionTimestamp ? 'leaving' : isReady ? 'ready' : status.phase;
  });
}

interface Pod {
  readonly metadata: { readonly deletionTimestamp?: string };
  readonly status: {
    readonly phase: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
}
