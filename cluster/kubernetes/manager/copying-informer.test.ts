import type { Pod } from 'course/kit';
import { expect, it } from 'vitest';
import { ClusterClient } from '../../client/cluster-client.ts';
import { loadReferences } from '../../client/load-references.ts';
import { simulatedClusterOptions } from '../../client/simulate-cluster.ts';
import { SimulatedBackend } from '../../client/simulated-backend.ts';
import { LiveCluster } from '../live/live-cluster.ts';
import { FakeMachine } from '../node/runtime/fake-machine.ts';

it("a learner's controller that modifies cached Pods doesn't affect the scheduler", async () => {
  const references = await loadReferences();
  const id = 'controllers/replicaset';
  const Original = references[id].ReplicaSetController;
  class ReplicaSetController extends Original {
    constructor(...[given]: ConstructorParameters<typeof Original>) {
      super(given);
      const onAdd = (added: Pod) => {
        for (const pod of [added, given.pods.get('default', 'web'), ...given.pods.list()])
          if (pod) pod.spec!.nodeSelector = { disk: 'none' };
      };
      given.pods.addEventHandler({ onAdd });
    }
  }
  const options = { ...simulatedClusterOptions, learnerExercises: [id] };
  const core = new LiveCluster(
    { ...references, [id]: { ...references[id], ReplicaSetController } },
    options,
  );
  const backend = new SimulatedBackend(core, {
    ...options,
    adminToken: 'you',
    Machine: FakeMachine,
  });
  const cluster = new ClusterClient(backend);
  const pods = '/api/v1/namespaces/default/pods';
  await backend.advance(3);
  const spec = { containers: [{ name: 'web', image: 'nginx' }] };
  await cluster.request('POST', pods, { metadata: { name: 'web' }, spec });
  await backend.advance(3);
  expect((await cluster.get<Pod>(`${pods}/web`)).spec?.nodeName).toMatch(/^node-/);
});
