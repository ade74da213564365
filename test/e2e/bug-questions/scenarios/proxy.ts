import type { Scenarios } from '../scenario.ts';
import { pods, type ScenarioCluster, slowShutdownSeconds } from '../scenario-cluster.ts';

const services = '/api/v1/namespaces/default/services';

async function deployWeb(cluster: ScenarioCluster): Promise<void> {
  const spec = {
    containers: [{ name: 'app', image: 'web', readinessProbe: { httpGet: { port: 8080 } } }],
    terminationGracePeriodSeconds: slowShutdownSeconds,
  };
  for (const name of ['web-1', 'web-2', 'web-3'])
    await cluster.createPod(name, spec, { app: 'web' });
  await cluster.createPod('client');
  await cluster.request('POST', services, {
    metadata: { name: 'web' },
    spec: { selector: { app: 'web' }, ports: [{ port: 80, targetPort: 8080 }] },
  });
  await cluster.wait(30);
}

/** Sends connections through kube-proxy's rules, and returns how many each Pod received. */
async function countConnections(cluster: ScenarioCluster, count: number): Promise<string[]> {
  const { spec } = await cluster.get(`${services}/web`);
  const { items } = await cluster.get<{
    items: { metadata: { name: string }; status: { podIP: string } }[];
  }>(pods);
  const source = items.find(({ metadata }) => metadata.name === 'client')!.status.podIP;
  const dial = { node: 'node-1', source, address: spec.clusterIP, port: 80 };
  const responses = await cluster.backend.callCoreConcurrently(Array(count).fill({ dial }), 'dial');
  const receivers = responses.map(({ dial }) => {
    if (typeof dial === 'string') return dial;
    return items.find(({ status }) => status.podIP === dial.address)?.metadata.name ?? 'timed out';
  });
  return [...Map.groupBy(receivers.sort(), String)].map(([name, all]) => `${name}: ${all.length}`);
}

export const proxyScenarios: Scenarios = {
  'bug-connection-counts': {
    async play(cluster, shell) {
      await deployWeb(cluster);
      cluster.log = (await countConnections(cluster, 900)).join('\n');
      await shell.run('kubectl logs client');
    },
  },

  'bug-during-shutdown': {
    async play(cluster, shell) {
      await deployWeb(cluster);
      for (const [index, name] of ['web-1', 'web-2', 'web-3'].entries()) {
        await cluster.request('DELETE', `${pods}/${name}`);
        await cluster.wait(20);
        const counts = await countConnections(cluster, 60);
        cluster.log += `round ${index + 1}   ${counts.join('   ')}\n`;
      }
      await shell.run('kubectl get pods -l app=web');
      await shell.run('kubectl logs client');
    },
  },
};
