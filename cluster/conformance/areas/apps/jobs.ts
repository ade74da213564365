import { controllerOf, type Job, type Pod, type Stored } from 'course/kit';
import { findFinishedCondition } from '../../../kubernetes/objects/conditions.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { busybox, shellCommand } from '../../pods.ts';
import { listPods, makeTemplate, waitForReadyPods } from '../../workloads.ts';

// The exercise to blame if a check fails. Checks of features that no exercise implements omit it.
const suspect = 'controllers/job';

/** Fails on the first run, and succeeds once it finds the file that the first run left behind. */
const failOnce = shellCommand(
  'if [[ -r /data/foo ]]; then exit 0; else touch /data/foo; exit 1; fi',
);
/**
 * Mounts the volume that carries state to the next run: an emptyDir within a Pod, or a hostPath
 * across a node's Pods.
 */
const dataMount = { volumeMounts: [{ name: 'data', mountPath: '/data' }] };

/** Creates a Job with four completions, two at a time. By default, its Pods never exit. */
export async function createJob(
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

/** Waits until a Job has finished with this condition, and returns the Job. */
export async function waitForJobFinished(
  cluster: ConformanceClient,
  url: string,
  expectedCondition: 'Complete' | 'Failed',
): Promise<Stored<Job>> {
  const getFinishedCondition = async () => findFinishedCondition(await cluster.get(url))?.type;
  await cluster.eventually(getFinishedCondition, expectedCondition);
  return cluster.get(url);
}

/** Picks a node to pin the Pods to, so that they all see the same hostPath directory. */
async function getFirstNodeName(cluster: ConformanceClient): Promise<string> {
  return (await cluster.list('nodes'))[0]!.metadata.name;
}

/** Upstream: test/e2e/apps/job.go. */
export const jobChecks: readonly ConformanceCheck[] = [
  {
    name: 'Job should run a job to completion when tasks sometimes fail and are locally restarted',
    needs: ['isolation'],
    suspect,
    async run(cluster) {
      const container = { image: busybox, command: failOnce, ...dataMount };
      const volumes = [{ name: 'data', emptyDir: {} }];
      const template = makeTemplate('work', container, { restartPolicy: 'OnFailure', volumes });
      const url = await createJob(cluster, { template });
      const { status } = await waitForJobFinished(cluster, url, 'Complete');
      cluster.expect(status?.succeeded, 4);
    },
  },
  {
    name: 'Job should delete a job',
    suspect,
    async run(cluster) {
      const url = await createJob(cluster);
      await waitForReadyPods(cluster, 'work', 2);
      await cluster.request('DELETE', url, { propagationPolicy: 'Foreground' });
      await cluster.waitForStatusCode(url, 404);
      cluster.expect(await listPods(cluster, 'work'), []);
    },
  },
  {
    name: 'Job should adopt matching orphans and release non-matching pods',
    async run(cluster) {
      const job = await cluster.get(await createJob(cluster));
      const [pod] = (await waitForReadyPods(cluster, 'work', 2)) as [Stored<Pod>];
      const url = cluster.url('pods', pod.metadata.name);
      const getOwnerUid = async () => controllerOf(await cluster.get(url))?.uid;
      await cluster.update(url, ({ metadata }) => {
        delete metadata.ownerReferences;
      });
      await cluster.eventually(getOwnerUid, job.metadata.uid);
      await cluster.update(url, ({ metadata }) => {
        delete metadata.labels;
      });
      await cluster.eventually(getOwnerUid, undefined);
    },
  },
  {
    name: 'Job should create pods for an Indexed job with completion indexes and specified hostname',
    async run(cluster) {
      const command = shellCommand('echo "I am $JOB_COMPLETION_INDEX of $(hostname)"');
      const container = { image: busybox, command };
      const template = makeTemplate('work', container, { restartPolicy: 'Never' });
      const url = await createJob(cluster, { completionMode: 'Indexed', template });
      const { status } = await waitForJobFinished(cluster, url, 'Complete');
      cluster.expect(status?.completedIndexes, '0-3');
      const pods = await listPods(cluster, 'work');
      const indexAnnotation = 'batch.kubernetes.io/job-completion-index';
      cluster.expect(pods.map(({ metadata }) => metadata.annotations?.[indexAnnotation]).sort(), [
        ...'0123',
      ]);
      for (const { metadata, spec } of pods) {
        const completionIndex = metadata.annotations?.[indexAnnotation];
        cluster.expect(spec?.hostname, `work-${completionIndex}`);
        const log = await cluster.getText(`${cluster.url('pods', metadata.name)}/log`);
        cluster.expect(log, `I am ${completionIndex} of work-${completionIndex}\n`);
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
      const { status } = await waitForJobFinished(cluster, url, 'Failed');
      cluster.expect(status?.conditions?.at(-1)?.reason, 'PodFailurePolicy');
    },
  },
  {
    name: 'Job should allow to use a pod failure policy to ignore failure matching on DisruptionTarget condition',
    needs: ['isolation'],
    async run(cluster) {
      const marker = '/data/$JOB_COMPLETION_INDEX';
      const command = shellCommand(
        `if [[ -r ${marker} ]]; then exit 0; else touch ${marker}; sleep 1000000; fi`,
      );
      // Wait for the marker. If a Pod were evicted before writing it, its replacement would never
      // exit.
      const exec = { command: shellCommand(`test -r ${marker}`) };
      const readinessProbe = { exec, periodSeconds: 1, timeoutSeconds: 10 };
      const template = makeTemplate(
        'work',
        { image: busybox, command, readinessProbe, ...dataMount },
        {
          restartPolicy: 'Never',
          nodeName: await getFirstNodeName(cluster),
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
      const { status } = await waitForJobFinished(cluster, url, 'Complete');
      cluster.expect(status?.succeeded, 3);
      cluster.expect(status?.failed ?? 0, 0);
    },
  },
  {
    name: 'Job should apply changes to a job status',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const url = await createJob(cluster);
      await waitForReadyPods(cluster, 'work', 2);
      const condition = { type: 'CustomConditionType', status: 'True' };
      const patched = await cluster.request('PATCH', `${url}/status`, {
        metadata: { annotations: { patchedstatus: 'true' } },
        status: { conditions: [condition] },
      });
      cluster.expect(patched.metadata.annotations?.patchedstatus, 'true');
      cluster.expect(patched.status.conditions?.length, 1);
      const lastTransitionTime = '2026-12-24T12:00:00Z';
      const updated = await cluster.update(`${url}/status`, ({ status }) => {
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
      const updated = await cluster.update(url, ({ metadata, spec }) => {
        spec.suspend = false;
        metadata.annotations = { ...metadata.annotations, updated: 'true' };
      });
      cluster.expect(updated.metadata.annotations.updated, 'true');
      await waitForReadyPods(cluster, 'work', 2);
      const selector = `labelSelector=check%3D${cluster.namespace}`;
      cluster.expect((await cluster.get(`/apis/batch/v1/jobs?${selector}`)).items.length, 1);
      await cluster.request('DELETE', `${cluster.url('jobs')}?${selector}`, {
        propagationPolicy: 'Background',
      });
      await cluster.waitForStatusCode(url, 404);
      await cluster.eventually(async () => (await listPods(cluster, 'work')).length, 0);
    },
  },
];
