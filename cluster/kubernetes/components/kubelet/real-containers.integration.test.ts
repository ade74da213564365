import { manualClock, seededRandom } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { Cluster } from '../../cluster.ts';
import { MetricsServer } from '../../node/metrics/metrics-server.ts';
import { FakeMachine } from '../../node/runtime/fake-machine.ts';
import { RemoteRuntime } from '../../node/runtime/remote-runtime.ts';
import { createContainerSources } from './container-sources.ts';
import { Kubelet } from './kubelet.ts';

const node = 'node-1';
const capacity = { cpu: '4', memory: '8Gi', pods: '110' };
const description = {
  operatingSystem: 'linux',
  architecture: 'amd64',
  kernelVersion: '6.18.0',
  osImage: 'Debian GNU/Linux 12',
};

/** Starts a complete cluster with one node, whose containers run on a FakeMachine. */
async function startCluster() {
  const clock = manualClock();
  const parts = await loadReferences();
  let uids = 0;
  const newUid = () => `uid-${++uids}`;
  const users = { you: { name: 'you', groups: ['system:masters'] } };
  const cluster = new Cluster({ parts, clock, seed: 1, users, bindings: [], newUid });
  const machine = new FakeMachine(clock);
  const runtime = new RemoteRuntime({ clock, random: seededRandom(7), network: '127.244.1' });
  const client = cluster.clientOf(node);
  const caches = cluster.cachesOf(node);
  const kubelet = new Kubelet({
    parts,
    node,
    client,
    caches,
    clock,
    runtime,
    runProbe: runtime.runProbe,
    events: cluster.eventsOf(node),
    machine: () => ({
      capacity,
      available: {},
      errors: [],
      addresses: [{ type: 'InternalIP', address: '127.0.0.1' }],
    }),
    sources: createContainerSources(caches, () => capacity),
    description: () => description,
  });
  cluster.join([kubelet]);
  const advanceSeconds = (seconds: number) => {
    for (let second = 0; second < seconds; second++) {
      runtime.handleEvents(machine.takeEvents());
      expect(cluster.round()).toEqual([]);
      machine.execute(runtime.takeCommands());
      clock.advance(1000);
    }
  };
  return { clock, machine, advanceSeconds, you: cluster.clientOf('you') };
}

it('passes a Pod its ConfigMap, Secret and Service variables, and reports its usage', async () => {
  const { you, advanceSeconds, machine, clock } = await startCluster();
  you.create('configmaps', { metadata: { name: 'settings' }, data: { COLOR: 'red' } });
  you.create('secrets', { metadata: { name: 'login' }, data: { user: 'YW5u' } });
  you.create('services', { metadata: { name: 'db' }, spec: { ports: [{ port: 5432 }] } });
  you.create('pods', {
    metadata: { name: 'web' },
    spec: {
      containers: [
        {
          name: 'app',
          image: 'web',
          envFrom: [{ configMapRef: { name: 'settings' } }, { secretRef: { name: 'login' } }],
        },
      ],
    },
  });
  advanceSeconds(15);
  const web = you.get('pods', 'default', 'web');
  expect(web.status).toMatchObject({ phase: 'Running', hostIP: '127.0.0.1' });
  const [command] = machine.commandsOfType('start-container');
  const env = Object.fromEntries(command!.container.env!.map(({ name, value }) => [name, value]));
  expect(env).toMatchObject({ COLOR: 'red', user: 'ann', DB_SERVICE_HOST: '10.96.1.1' });

  const sources = { nodes: () => you.list('nodes').items, pods: () => you.list('pods').items };
  const metrics = new MetricsServer(sources);
  const containers = { [command!.id]: { cpuSeconds: 1, memoryBytes: 2 ** 20 } };
  metrics.record({ node, at: clock.now(), containers });
  expect(metrics.pods('default').items).toMatchObject([
    { metadata: { name: 'web' }, containers: [{ name: 'app', usage: { memory: '1024Ki' } }] },
  ]);
});

it('reports machine details in the Node and keeps them across heartbeats', async () => {
  const { you, advanceSeconds } = await startCluster();
  advanceSeconds(30);
  const { metadata, status } = you.get('nodes', '', node);
  expect(metadata.labels).toMatchObject({ 'kubernetes.io/os': 'linux' });
  expect(status).toMatchObject({
    capacity,
    nodeInfo: { osImage: 'Debian GNU/Linux 12', kubeletVersion: 'v1.34.3-course' },
  });
  advanceSeconds(30);
  expect(you.get('nodes', '', node).status).toMatchObject({ nodeInfo: status!.nodeInfo });
});

describe('warning Events', () => {
  const exec = { exec: { command: ['check'] } };
  async function startPod(container: object, spec: object = {}) {
    const cluster = await startCluster();
    const { you } = cluster;
    const containers = [{ name: 'app', image: 'web', ...container }];
    you.create('configmaps', { metadata: { name: 'settings' } });
    you.create('secrets', { metadata: { name: 'login' } });
    you.create('pods', { metadata: { name: 'web' }, spec: { containers, ...spec } });
    const listEvents = (type: string) =>
      you
        .list('events')
        .items.filter((event) => event.type === type)
        .map(({ reason, message, count }) => `${count} ${reason}: ${message}`);
    return { ...cluster, listEvents };
  }

  it("reports a failed postStart hook without the hook's output", async () => {
    const lifecycle = { postStart: exec };
    const pod = await startPod({ lifecycle }, { restartPolicy: 'Never' });
    pod.machine.probeFailure = 'wrong password hunter2';
    pod.advanceSeconds(10);
    expect(pod.listEvents('Warning')).toEqual(['1 FailedPostStartHook: PostStartHook failed']);
    expect(pod.listEvents('Normal')).toContain('1 Killing: FailedPostStartHook');
  });

  it.each([
    ['', []],
    ['refused', ['1 FailedPreStopHook: PreStopHook failed']],
  ])('reports a preStop hook only if it fails: "%s"', async (failure, expected) => {
    const pod = await startPod({ lifecycle: { postStart: exec, preStop: exec } });
    pod.advanceSeconds(8);
    pod.machine.probeFailure = failure;
    pod.you.delete('pods', 'default', 'web');
    pod.advanceSeconds(8);
    expect([pod.you.list('pods').items, pod.listEvents('Warning')]).toEqual([[], expected]);
  });

  it('reports a probe that succeeds with a warning', async () => {
    const pod = await startPod({ readinessProbe: { httpGet: { port: 80 }, periodSeconds: 60 } });
    pod.machine.probeWarning = 'redirected';
    pod.advanceSeconds(10);
    expect(pod.listEvents('Warning')).toEqual([
      '1 ProbeWarning: Readiness probe warning: redirected',
    ]);
    expect(pod.you.get('pods', 'default', 'web').status?.containerStatuses?.[0]?.ready).toBe(true);
  });

  it('reports missing pull secrets and omitted name servers, and starts the Pod', async () => {
    const imagePullSecrets = [{ name: 'login' }, { name: 'hub' }, { name: 'quay' }];
    const dnsConfig = { nameservers: ['127.0.0.2', '127.0.0.3', '127.0.0.4'] };
    const pod = await startPod({}, { imagePullSecrets, dnsConfig });
    pod.you.create('services', {
      metadata: { namespace: 'kube-system', name: 'kube-dns' },
      spec: { clusterIP: '10.96.0.10', ports: [{ port: 53 }] },
    });
    pod.advanceSeconds(10);
    expect(pod.listEvents('Warning').sort()).toEqual([
      expect.stringMatching(/^1 DNSConfigForming: .* is: 10.96.0.10 127.0.0.2 127.0.0.3$/),
      expect.stringMatching(/^1 FailedToRetrieveImagePullSecret: .*\(hub, quay\)/),
    ]);
    expect(pod.machine.running).toHaveLength(1);
  });

  it("reports that a running Pod's ConfigMap was deleted", async () => {
    const volumes = [{ name: 'config', configMap: { name: 'settings' } }];
    const pod = await startPod(
      { volumeMounts: [{ name: 'config', mountPath: '/c' }] },
      { volumes },
    );
    pod.advanceSeconds(8);
    pod.you.delete('configmaps', 'default', 'settings');
    pod.advanceSeconds(15);
    expect(pod.listEvents('Warning')).toEqual([
      '1 FailedMount: MountVolume.SetUp failed for volume "config" : configmap "settings" not found',
    ]);
    expect(pod.machine.running).toHaveLength(1);
  });
});
