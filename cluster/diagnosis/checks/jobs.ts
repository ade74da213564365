import type { Job } from 'course/kit';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import { buildPod, listPods, podsUrl } from '../objects.ts';

const jobsUrl = '/apis/batch/v1/namespaces/default/jobs';
const name = 'count';
const node = 'node-1';

/** Checks the Job controller. */
export const jobChecks: readonly DiagnosisCheck[] = [
  {
    name: 'A Job runs Pods until enough have succeeded, and counts each one exactly once.',
    suspect: 'controllers/job',
    async run(cluster) {
      const spec = { restartPolicy: 'Never', nodeSelector: { 'kubernetes.io/hostname': node } };
      const { metadata, ...pod } = buildPod(name, spec);
      const template = { metadata: { labels: metadata!.labels! }, ...pod };
      const job = { metadata: { name }, spec: { completions: 3, parallelism: 2, template } };
      await cluster.request('POST', jobsUrl, job);
      const countRunning = async () => listContainers(cluster).length;
      await cluster.eventually(countRunning, 2);
      await exitFirstContainer(cluster, 1);
      await cluster.eventually(() => readJob(cluster), { succeeded: 0, failed: 1, end: 'none' });
      await cluster.advanceSeconds(5);
      cluster.expect(await countRunning(), 1);
      await cluster.eventually(countRunning, 2);
      await exitFirstContainer(cluster, 0);
      await cluster.eventually(() => readJob(cluster), { succeeded: 1, failed: 1, end: 'none' });
      await cluster.eventually(countRunning, 2);
      await deleteSucceededPods(cluster);
      await exitFirstContainer(cluster, 0);
      await cluster.eventually(() => readJob(cluster), { succeeded: 2, failed: 1, end: 'none' });
      await cluster.advanceSeconds(5);
      cluster.expect(await countRunning(), 1);
      await exitFirstContainer(cluster, 0);
      await cluster.eventually(() => readJob(cluster), {
        succeeded: 3,
        failed: 1,
        end: 'Complete',
      });
      await cluster.advanceSeconds(15);
      cluster.expect(await countRunning(), 0);
    },
  },
];

/** Returns the IDs of the Job's running containers. */
function listContainers({ machines }: DiagnosisCluster): string[] {
  const machine = machines[node]!;
  return machine
    .commandsOfType('start-container')
    .filter(({ pod, id }) => pod.name.startsWith(`${name}-`) && machine.running.includes(id))
    .map(({ id }) => id);
}

async function exitFirstContainer(cluster: DiagnosisCluster, exitCode: number): Promise<void> {
  await cluster.exitContainer(node, listContainers(cluster)[0]!, exitCode);
}

async function deleteSucceededPods(cluster: DiagnosisCluster): Promise<void> {
  for (const { metadata, status } of await listPods(cluster, name)) {
    if (status?.phase === 'Succeeded')
      await cluster.request('DELETE', `${podsUrl}/${metadata.name}`);
  }
}

async function readJob(cluster: DiagnosisCluster) {
  const { status = {} } = await cluster.get<Job>(`${jobsUrl}/${name}`);
  const { succeeded = 0, failed = 0, conditions = [] } = status;
  const end = conditions.find(({ type }) => type === 'Complete' || type === 'Failed')?.type;
  return { succeeded, failed, end: end ?? 'none' };
}
