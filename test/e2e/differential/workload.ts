import { expect } from 'vitest';
import type { Json } from '../../../cluster/client/cluster-client.ts';
import { deploy, listPodStates } from '../../support/deployments.ts';
import type { LiveWorkspace } from '../../support/live-workspace.ts';

const timeoutSeconds = 90;

/** Creates a Deployment and a Service, then scales the Deployment up and down and rolls it out. */
export async function runDeployment({ api, cluster }: LiveWorkspace): Promise<void> {
  const patch = (spec: object) =>
    api.request('PATCH', '/apis/apps/v1/namespaces/default/deployments/web', { spec });
  const observe = async () => {
    const { components, parts } = await cluster.view();
    // After an error, the cluster may carry on with the reference solutions.
    const errors = [...components.map(({ fault }) => fault), ...parts.map(({ note }) => note)];
    expect(errors.filter(Boolean)).toEqual([]);
    const { items } = await api.get('/api/v1/namespaces/default/pods');
    const versions = items.map(({ metadata }: Json) => metadata.labels.version ?? 'v1');
    return { states: await listPodStates(api), versions };
  };
  const waitForPods = (count: number, version = 'v1') =>
    api.eventually(
      observe,
      { states: Array(count).fill('ready'), versions: Array(count).fill(version) },
      timeoutSeconds,
    );

  await api.request('POST', '/api/v1/namespaces/default/services', {
    metadata: { name: 'web' },
    spec: { selector: { app: 'web' }, ports: [{ port: 8080 }] },
  });
  await deploy(api, 'web', 1);
  await waitForPods(1);
  await patch({ replicas: 4 });
  await waitForPods(4);
  await patch({ replicas: 2 });
  await waitForPods(2);
  await patch({ template: { metadata: { labels: { version: 'v2' } } } });
  await waitForPods(2, 'v2');
}

/** Lists the exercises for which the cluster has called the learner's file, and still uses it. */
export async function listCalledFiles({ cluster }: LiveWorkspace): Promise<string[]> {
  const { parts, happenings } = await cluster.view();
  const wasCalled = (id: string) =>
    happenings.some((entry) => entry.kind === 'work' && id in entry.calls);
  return parts
    .filter(({ own }) => own)
    .map(({ exercise }) => exercise)
    .filter(wasCalled);
}
