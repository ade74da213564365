import type { Pod, PodCondition } from 'course/kit';
import { isReady } from '../../../../diagnosis/objects.ts';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { agnhost, makePod, pause, runPod, shellCommand, startPod } from '../../../pods.ts';
import { httpd } from '../../../workloads.ts';

const nginx = 'registry.k8s.io/e2e-test-images/nginx:1.14-4';

/** Upstream: test/e2e/common/node/pods.go and test/e2e/node/pods.go. */
export const podChecks: readonly ConformanceCheck[] = [
  {
    name: 'Pods Extended Pods Set QOS Class should be set on Pods with matching resource requests and limits for memory and cpu',
    async run(cluster) {
      const amount = { cpu: '100m', memory: '100Mi' };
      const resources = { requests: amount, limits: amount };
      const created = await cluster.create('pods', makePod('sure', { image: pause, resources }));
      cluster.expect(created.status.qosClass, 'Guaranteed');
    },
  },
  {
    name: 'Pods should get a host IP',
    suspect: 'kubelet/pod-phase-and-conditions',
    async run(cluster) {
      await cluster.create('pods', makePod('placed', { image: pause }));
      const url = cluster.url('pods', 'placed');
      const hasAddress = async () =>
        /^\d+\.\d+\.\d+\.\d+$/.test((await cluster.get(url)).status.hostIP ?? '');
      await cluster.eventually(hasAddress, true);
    },
  },
  {
    name: 'Pods should be submitted and removed',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const selectorUrl = `${cluster.url('pods')}?labelSelector=name%3Dweb`;
      const { items, metadata } = await cluster.get(selectorUrl);
      cluster.expect(items, []);
      const events = await cluster.watch(
        `${selectorUrl}&resourceVersion=${metadata.resourceVersion}`,
      );
      await startPod(cluster, makePod('web', { image: nginx }));
      cluster.expect(events[0]?.type, 'ADDED');
      await cluster.request('DELETE', cluster.url('pods', 'web'), { gracePeriodSeconds: 30 });
      await cluster.eventually(() => events.at(-1)?.type, 'DELETED');
      const { object } = events.at(-1)!;
      cluster.expect(typeof object.metadata.deletionTimestamp, 'string');
      cluster.expect(object.spec.terminationGracePeriodSeconds > 0, true);
      cluster.expect((await cluster.get(selectorUrl)).items, []);
    },
  },
  {
    name: 'Pods should be updated',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const pod = await startPod(cluster, makePod('web', { image: nginx }));
      const url = cluster.url('pods', 'web');
      await cluster.request('PATCH', url, { metadata: { labels: { time: 'later' } } });
      const { items } = await cluster.get(`${cluster.url('pods')}?labelSelector=time%3Dlater`);
      cluster.expect(items.map(uidOf), [uidOf(pod)]);
      cluster.expect(items[0].status.phase, 'Running');
    },
  },
  {
    name: 'Pods should allow activeDeadlineSeconds to be updated',
    suspect: 'kubelet/pod-phase-and-conditions',
    async run(cluster) {
      await startPod(cluster, makePod('web', { image: nginx }));
      const url = cluster.url('pods', 'web');
      await cluster.update(url, ({ spec }) => {
        spec.activeDeadlineSeconds = 3;
      });
      const getPhaseAndReason = async () => {
        const { phase, reason } = (await cluster.get(url)).status;
        return { phase, reason };
      };
      await cluster.eventually(getPhaseAndReason, { phase: 'Failed', reason: 'DeadlineExceeded' });
    },
  },
  {
    name: 'Pods should contain environment variables for services',
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      const port = { port: 8765, targetPort: 8080 };
      const spec = { ports: [port], selector: { name: 'server' } };
      const created = await cluster.create('services', { metadata: { name: 'fooservice' }, spec });
      const log = await runPod(cluster, makePod('client', { command: shellCommand('env') }));
      const address = created.spec.clusterIP;
      for (const line of [
        `FOOSERVICE_SERVICE_HOST=${address}`,
        'FOOSERVICE_SERVICE_PORT=8765',
        `FOOSERVICE_PORT=tcp://${address}:8765`,
        'FOOSERVICE_PORT_8765_TCP_PORT=8765',
        'FOOSERVICE_PORT_8765_TCP_PROTO=tcp',
        `FOOSERVICE_PORT_8765_TCP=tcp://${address}:8765`,
        `FOOSERVICE_PORT_8765_TCP_ADDR=${address}`,
      ]) {
        if (!log.split('\n').includes(line)) throw cluster.fail(line, log);
      }
    },
  },
  {
    name: 'Pods should delete a collection of pods',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const labels = { type: 'Testing' };
      const spec = { terminationGracePeriodSeconds: 1 };
      await Promise.all(
        ['one', 'two', 'three'].map((name) => {
          const pod = makePod(name, { image: agnhost }, spec);
          return startPod(cluster, { ...pod, metadata: { name, labels } });
        }),
      );
      const selectorUrl = `${cluster.url('pods')}?labelSelector=type%3DTesting`;
      await cluster.request('DELETE', selectorUrl, { gracePeriodSeconds: 1 });
      await cluster.eventually(async () => (await cluster.get(selectorUrl)).items.length, 0);
    },
  },
  {
    name: 'Pods should patch a pod status',
    suspect: 'apiserver/registry',
    async run(cluster) {
      await startPod(cluster, makePod('web', { image: agnhost }));
      const status = { message: 'Patched by a check', reason: 'Check' };
      const patched = await cluster.request('PATCH', `${cluster.url('pods', 'web')}/status`, {
        status,
      });
      cluster.expect([patched.status.message, patched.status.reason], Object.values(status));
    },
  },
  {
    name: 'Pods should run through the lifecycle of Pods and PodStatus',
    suspect: 'apiserver/registry',
    run: verifyPodLifecycle,
  },
];

/** Patches a Pod's image and labels, replaces its status, and deletes it by label selector. */
async function verifyPodLifecycle(cluster: ConformanceClient): Promise<void> {
  const url = cluster.url('pods', 'web');
  const selectorUrl = `${cluster.url('pods')}?labelSelector=name%3Dweb`;
  const spec = { restartPolicy: 'Always', terminationGracePeriodSeconds: 1 };
  await startPod(cluster, makePod('web', { image: agnhost }, spec));
  const patch = {
    metadata: { labels: { 'test-pod': 'patched' } },
    spec: { terminationGracePeriodSeconds: 1, containers: [{ name: 'main', image: httpd }] },
  };
  await cluster.strategicPatch(url, patch);
  const patched = await cluster.get(url);
  cluster.expect(patched.metadata.labels, { name: 'web', 'test-pod': 'patched' });
  cluster.expect(patched.spec.containers[0].image, httpd);

  await cluster.eventually(async () => isReady(await cluster.get(url)), true);
  const replaced = await cluster.update(`${url}/status`, (pod) => {
    for (const condition of getReadinessConditions(pod)) condition.status = 'False';
  });
  cluster.expect(
    getReadinessConditions(replaced).map(({ status }) => status),
    ['False', 'False'],
  );

  await cluster.request('DELETE', selectorUrl, { gracePeriodSeconds: 1 });
  await cluster.waitForStatusCode(url, 404);
}

function getReadinessConditions({ status }: Pod): PodCondition[] {
  return status!.conditions!.filter(({ type }) => ['Ready', 'ContainersReady'].includes(type));
}

function uidOf({ metadata }: Pod): string | undefined {
  return metadata?.uid;
}
