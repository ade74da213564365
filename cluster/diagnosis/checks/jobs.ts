import type { Job } from 'course/kit';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import { listPods, makePod, podsUrl } from '../objects.ts';

const jobsUrl = '/apis/batch/v1/namespaces/default/jobs';
const name = 'count';
const node = 'node-1';

/** What becomes of work that ends. */
export const jobChecks: readonly DiagnosisCheck[] = [
  {
    name: 'A Job runs Pods until enough have succeeded, and counts each one exactly once.',
    suspect: 'controllers/job',
    async look(cluster) {
      const spec = { restartPolicy: 'Never', nodeSelector: { 'kubernetes.io/hostname': node } };
      const { metadata, ...pod } = makePod(name, spec);
      const template = { metadata: { labels: metadata!.labels! }, ...pod };
      const job = { metadata: { name }, spec: { completions: 3, parallelism: 2, template } };
      await cluster.do('POST', jobsUrl, job);
      const working = async () => listContainers(cluster).length;
      await cluster.await(working, 2);
      await endContainer(cluster, 1);
      await cluster.await(() => readJob(cluster), { succeeded: 0, failed: 1, end: 'none' });
      await cluster.pass(5);
      cluster.expect(await working(), 1);
      await cluster.await(working, 2);
      await endContainer(cluster, 0);
      await cluster.await(() => readJob(cluster), { succeeded: 1, failed: 1, end: 'none' });
      await cluster.await(working, 2);
      await deleteEndedPods(cluster);
      await endContainer(cluster, 0);
      await cluster.await(() => readJob(cluster), { succeeded: 2, failed: 1, end: 'none' });
      await cluster.pass(5);
      cluster.expect(await working(), 1);
      await endContainer(cluster, 0);
      await cluster.await(() => readJob(cluster), { succeeded: 3, failed: 1, end: 'Complete' });
      await cluster.pass(15);
      cluster.expect(await working(), 0);
    },
  },
];

/** The containers of the Job that run, by id. */
function listContainers({ machines }: DiagnosisCluster): string[] {
  const machine = machines[node]!;
  return machine
    .commandsOfType('start-container')
    .filter(({ pod, id }) => pod.name.startsWith(`${name}-`) && machine.running.includes(id))
    .map(({ id }) => id);
}

async function endContainer(cluster: DiagnosisCluster, exitCode: number): Promise<void> {
  await cluster.endContainer(node, listContainers(cluster)[0]!, exitCode);
}

async function deleteEndedPods(cluster: DiagnosisCluster): Promise<void> {
  for (const { metadata, status } of await listPods(cluster, name))
    if (status?.phase === 'Succeeded') await cluster.do('DELETE', `${podsUrl}/${metadata.name}`);
}

async function readJob(cluster: DiagnosisCluster) {
  const { status = {} } = await cluster.get<Job>(`${jobsUrl}/${name}`);
  const { succeeded = 0, failed = 0, conditions = [] } = status;
  const end = conditions.find(({ type }) => type === 'Complete' || type === 'Failed')?.type;
  return { succeeded, failed, end: end ?? 'none' };
}
