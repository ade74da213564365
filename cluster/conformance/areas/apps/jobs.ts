import { controllerOf, type Job, type Pod, type Stored } from 'course/kit';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { busybox, shellCommand } from '../../pods.ts';
import { awaitPods, change, listPods, makeTemplate } from './workloads.ts';

const suspect = 'controllers/job';

/** Fails at first, and succeeds when it finds what the first run has left behind. */
const failOnce = shellCommand(
  'if [[ -r /data/foo ]]; then exit 0; else touch /data/foo; exit 1; fi',
);
/** What is kept for the next run: in the Pod, or for all Pods of a node. */
const data = { volumeMounts: [{ name: 'data', mountPath: '/data' }] };

/** Makes a Job of four Pods, two at a time, that do not end by themselves. */
async function createJob(
  cluster: ConformanceClient,
  spec: Partial<Job['spec']> = {},
): Promise<string> {
  await cluster.create('jobs', {
    metadata: { name: 'work', labels: { check: cluster.namespace } },
    spec: {
      parallelism: 2,
      completions: 4,
      template: makeTemplate('work', undefined, { restartPolicy: 'Never' }),
      ...spec,
    },
  });
  return cluster.url('jobs', 'work');
}

/** Waits until a Job has ended, and gives it. */
async function awaitEnd(
  cluster: ConformanceClient,
  url: string,
  end: 'Complete' | 'Failed',
): Promise<Stored<Job>> {
  const ends = async () => {
    const { status } = (await cluster.get(url)) as Job;
    const isEnd = (type: string) => type === 'Complete' || type === 'Failed';
    return status?.conditions?.find(({ type, status }) => isEnd(type) && status === 'True')?.type;
  };
  await cluster.eventually(ends, end);
  return cluster.get(url);
}

/** A node on which Pods find the same folder again. */
async function findNode(cluster: ConformanceClient): Promise<string> {
  return (await cluster.get(cluster.url('nodes'))).items[0].metadata.name;
}

/** Upstream: test/e2e/apps/job.go. */
export const jobChecks: readonly ConformanceCheck[] = [
  {
    name: 'Job should run a job to completion when tasks sometimes fail and are locally restarted',
    needs: ['walls'],
    suspect,
    async run(cluster) {
      const container = { image: busybox, command: failOnce, ...data };
      const volumes = [{ name: 'data', emptyDir: {} }];
      const template = makeTemplate('work', container, { restartPolicy: 'OnFailure', volumes });
      const url = await createJob(cluster, { template });
      const { status } = await awaitEnd(cluster, url, 'Complete');
      cluster.expect(status?.succeeded, 4);
    },
  },
  {
    name: 'Job should delete a job',
    suspect,
    async run(cluster) {
      const url = await createJob(cluster);
      await awaitPods(cluster, 'work', 2);
      await cluster.request('DELETE', url, { propagationPolicy: 'Foreground' });
      await cluster.eventually(async () => (await cluster.send('GET', url)).status, 404);
      cluster.expect(await listPods(cluster, 'work'), []);
    },
  },
  {
    name: 'Job should adopt matching orphans and release non-matching pods',
    async run(cluster) {
      const job = await cluster.get(await createJob(cluster));
      const [pod] = (await awaitPods(cluster, 'work', 2)) as [Stored<Pod>];
      const url = cluster.url('pods', pod.metadata.name);
      const owner = async () => controllerOf(await cluster.get(url))?.uid;
      await change(cluster, url, ({ metadata }) => {
        delete metadata.ownerReferences;
      });
      await cluster.eventually(owner, job.metadata.uid);
      await change(cluster, url, ({ metadata }) => {
        delete metadata.labels;
      });
      await cluster.eventually(owner, undefined);
    },
  },
  {
    name: 'Job should create pods for an Indexed job with completion indexes and specified hostname',
    async run(cluster) {
      const command = shellCommand('echo "I am $JOB_COMPLETION_INDEX of $(hostname)"');
      const container = { image: busybox, command };
      const template = makeTemplate('work', container, { restartPolicy: 'Never' });
      const url = await createJob(cluster, { completionMode: 'Indexed', template });
      const { status } = await awaitEnd(cluster, url, 'Complete');
      cluster.expect(status?.completedIndexes, '0-3');
      const pods = await listPods(cluster, 'work');
      const index = 'batch.kubernetes.io/job-completion-index';
      cluster.expect(pods.map(({ metadata }) => metadata.annotations?.[index]).sort(), [...'0123']);
      for (const { metadata, spec } of pods) {
        const own = metadata.annotations?.[index];
        cluster.expect(spec?.hostname, `work-${own}`);
        const log = `${cluster.url('pods', metadata.name)}/log`;
        const { text } = await cluster.send('GET', log, { accept: '*/*' });
        cluster.expect(text, `I am ${own} of work-${own}\n`);
      }
    },
  },
  {
    name: 'Job should allow to use the pod failure policy on exit code to fail the job early',
    async run(cluster) {
      const container = { image: busybox, command: shellCommand('exit 1') };
      const template = makeTemplate('work', container, { restartPolicy: 'Never' });
      const onExitCodes = { operator: 'In', values: [1] };
      const podFailurePolicy = { rules: [{ action: 'FailJob', onExitCodes }] };
      const url = await createJob(cluster, { template, podFailurePolicy });
      const { status } = await awaitEnd(cluster, url, 'Failed');
      cluster.expect(status?.conditions?.at(-1)?.reason, 'PodFailurePolicy');
    },
  },
  {
    name: 'Job should allow to use a pod failure policy to ignore failure matching on DisruptionTarget condition',
    needs: ['walls'],
    async run(cluster) {
      const marker = '/data/$JOB_COMPLETION_INDEX';
      const command = shellCommand(
        `if [[ -r ${marker} ]]; then exit 0; else touch ${marker}; sleep 1000000; fi`,
      );
      // A Pod that is evicted before it has left its marker would have a successor that never ends.
      const exec = { command: shellCommand(`test -r ${marker}`) };
      const readinessProbe = { exec, periodSeconds: 1, timeoutSeconds: 10 };
      const template = makeTemplate(
        'work',
        { image: busybox, command, readinessProbe, ...data },
        {
          restartPolicy: 'Never',
          nodeName: await findNode(cluster),
          terminationGracePeriodSeconds: 1,
          volumes: [
            {
              name: 'data',
              hostPath: { path: `/tmp/${cluster.namespace}`, type: 'DirectoryOrCreate' },
            },
          ],
        },
      );
      const onPodConditions = [{ type: 'DisruptionTarget', status: 'True' }];
      const url = await createJob(cluster, {
        completionMode: 'Indexed',
        parallelism: 3,
        completions: 3,
        backoffLimit: 2,
        podFailurePolicy: { rules: [{ action: 'Ignore', onPodConditions }] },
        template,
      });
      await cluster.eventually(async () => (await cluster.get(url)).status?.ready, 3);
      for (const { metadata } of await listPods(cluster, 'work')) {
        const { name } = metadata;
        const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } };
        await cluster.request('POST', `${cluster.url('pods', name)}/eviction`, eviction);
      }
      const { status } = await awaitEnd(cluster, url, 'Complete');
      cluster.expect(status?.succeeded, 3);
      cluster.expect(status?.failed ?? 0, 0);
    },
  },
  {
    name: 'Job should apply changes to a job status',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const url = await createJob(cluster);
      await awaitPods(cluster, 'work', 2);
      const condition = { type: 'CustomConditionType', status: 'True' };
      const patched = await cluster.request('PATCH', `${url}/status`, {
        metadata: { annotations: { patchedstatus: 'true' } },
        status: { conditions: [condition] },
      });
      cluster.expect(patched.metadata.annotations?.patchedstatus, 'true');
      cluster.expect(patched.status.conditions?.length, 1);
      const lastTransitionTime = '2026-12-24T12:00:00Z';
      const updated = await change(cluster, `${url}/status`, ({ status }) => {
        status.conditions = [{ ...condition, lastTransitionTime }];
      });
      cluster.expect(updated.status.conditions[0].lastTransitionTime, lastTransitionTime);
      cluster.expect((await cluster.get(`${url}/status`)).metadata.uid, patched.metadata.uid);
    },
  },
  {
    name: 'Job should manage the lifecycle of a job',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const url = await createJob(cluster, { suspend: true });
      const patched = await cluster.request('PATCH', url, {
        metadata: { labels: { life: 'patched' } },
      });
      cluster.expect(patched.metadata.labels.life, 'patched');
      const updated = await change(cluster, url, ({ metadata, spec }) => {
        spec.suspend = false;
        metadata.annotations = { ...metadata.annotations, updated: 'true' };
      });
      cluster.expect(updated.metadata.annotations.updated, 'true');
      await awaitPods(cluster, 'work', 2);
      const selector = `labelSelector=check%3D${cluster.namespace}`;
      cluster.expect((await cluster.get(`/apis/batch/v1/jobs?${selector}`)).items.length, 1);
      await cluster.request('DELETE', `${cluster.url('jobs')}?${selector}`, {
        propagationPolicy: 'Background',
      });
      await cluster.eventually(async () => (await cluster.send('GET', url)).status, 404);
      await cluster.eventually(async () => (await listPods(cluster, 'work')).length, 0);
    },
  },
];
