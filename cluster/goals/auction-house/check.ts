import type { Pod, Stored } from 'course/kit';
import { msg, t } from '../../../text/messages.ts';
import { explainBackOffs } from '../engine/back-offs.ts';
import { checkDeployment, checkRunning } from '../engine/check-deployment.ts';
import type { GoalRules, StageRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import {
  checkDesk,
  findLogLine,
  isDeskServing,
  quoteLog,
  quoteMetric,
  runsProgram,
} from '../engine/outage/api-clients.ts';
import { requireStep, requireSymptom } from '../engine/outage/polling.ts';
import { buildWorkload } from '../engine/pod-template.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

/** The importer's 60 dumps add up to more than twice this. */
const shrink = { do: 'shrink', etcdQuotaBytes: 8_000_000 } as const;
const validLots = 'Walnut desk,300\nSilver spoon,25\n';
const corruptLots = 'Walnut desk,300\nGrandfather clock\n';
/** A single attempt's dumps are more than etcd can hold, so no `MAX_ATTEMPTS` is low enough. */
const corruptLines = 40;
/** How long the importer may take for all its attempts, in polls. */
const maxBatchPolls = 400;
const findRejectedStatus = quoteMetric(/^etcd_request_errors_total\{.*resource="pods"/);

export const prepare: GoalRules['prepare'] = async (cluster) => {
  await cluster.interfere(shrink);
  await ensureImporter(cluster);
  await requireStep(cluster, () => checkRunning(cluster, 'bids', 'importer'));
  await submitBatch(cluster, corruptLots);
  await requireSymptom(cluster, async () => !(await isDeskServing(cluster, 'bids')));
  // An importer that was still saving dumps would undo the learner's first cleanup.
  const findRejectedResult = quoteLog('importer', /^Request failed.*space exceeded/);
  await requireSymptom(cluster, () => findRejectedResult(cluster));
  await requireSymptom(cluster, () => findRejectedStatus(cluster));
};

/** The learner must free space in etcd and disarm its alarm, so that `bids` can renew its Lease. */
export const check: GoalRules['check'] = async (cluster) =>
  (await checkDesk(cluster, 'bids')) ??
  ((await isEtcdFull(cluster))
    ? t("`bids` is serving for now, but the cluster can't store any changes.")
    : undefined);

const prevention: StageRules = {
  check,
  trial,
};

export const laterStages: GoalRules['laterStages'] = [prevention];

export const causes: GoalRules['causes'] = [
  {
    summary: msg(
      'The importer kept retrying a corrupt batch, and saved a 300 kB crash dump as a new ConfigMap each time. Nothing limited how many it could create.',
    ),
    findEvidence: quoteMetric(/^apiserver_storage_objects\{resource="configmaps"/),
  },
  {
    summary: msg('etcd reached its quota, raised the NOSPACE alarm and rejected all new data.'),
    findEvidence: quoteMetric(/^etcd_mvcc_db_total_size_in_bytes/),
  },
  {
    summary: msg(
      'Renewing a Lease is a write, so the Lease of `bids` expired and it stopped serving.',
    ),
    exercise: 'controllers/leader-election',
    findEvidence: quoteLog('bids', /failed to renew.*space exceeded/),
  },
  {
    summary: msg(
      "The kubelet couldn't store the Pod's new status or any events, so kubectl still showed the Pod as ready.",
    ),
    findEvidence: findRejectedStatus,
  },
];

async function trial(
  cluster: GoalCluster,
  report: (progress: string) => void,
): Promise<string | undefined> {
  // Restoring a snapshot resets the quota.
  await cluster.interfere(shrink);
  report(t('Waiting for `importer` …'));
  const importer = await awaitImporter(cluster);
  if (typeof importer === 'string') return importer;
  const before = await readMegabytes(cluster);
  report(t('Sending a corrupt batch …'));
  let problem = await runBatch(cluster, importer, 'Grandfather clock\n'.repeat(corruptLines));
  if (!problem) {
    report(t('Sending a valid batch …'));
    problem = await runBatch(cluster, importer, validLots);
  }
  if (!(await isEtcdFull(cluster))) return problem ?? check(cluster);
  const dumps = (await cluster.list('configmaps')).filter(({ data }) => data?.heap).length;
  return t(
    "Nothing stopped the importer's dumps in time. With {dumps} of them, etcd grew from {before} MB to {after} MB and ran out of space again, so `bids` can't renew its Lease.",
    { dumps, before, after: await readMegabytes(cluster) },
  );
}

/** Returns the importer's Pod, or what's wrong with it. */
async function awaitImporter(cluster: GoalCluster): Promise<Stored<Pod> | string> {
  await ensureImporter(cluster);
  const checkImporter = () => checkDeployment(cluster, 'importer');
  const isScaledDown = (await cluster.get('deployments', 'importer'))?.spec?.replicas === 0;
  if (!isScaledDown) await cluster.waitFor(async () => !(await checkImporter()));
  const problem = await checkImporter();
  if (problem) return explainBackOffs(cluster, problem);
  const pods = await listReadyPods(cluster, 'importer');
  return pods.every((pod) => runsProgram(pod, 'course-importer'))
    ? pods[0]!
    : t('The code of the program `{name}` has changed.', { name: 'importer' });
}

/** Submits a batch and waits until the importer has recorded its result or etcd is full. */
async function runBatch(
  cluster: GoalCluster,
  importer: Stored<Pod>,
  lots: string,
): Promise<string | undefined> {
  const batch = await submitBatch(cluster, lots);
  const isRecorded = async () =>
    (await cluster.get('configmaps', 'catalog'))?.data?.batch === batch;
  const isOver = async () => (await isRecorded()) || isEtcdFull(cluster);
  const isWorking = async () =>
    (await findLogLine(cluster, importer, /./))?.startsWith(`Batch ${batch}:`);
  if (!(await cluster.waitFor(isOver)) && (await isWorking()))
    await cluster.waitFor(isOver, maxBatchPolls);
  if (await isRecorded()) return undefined;
  return t("`importer` didn't record a result for the batch in `catalog`. Its log says: {line}", {
    line: (await findLogLine(cluster, importer, /./)) ?? '',
  });
}

/** Puts a batch in the inbox, and returns its id. */
async function submitBatch(cluster: GoalCluster, lots: string): Promise<string> {
  const inbox = await cluster.get('configmaps', 'inbox');
  const { revision } = await cluster.etcd({ call: 'range', key: 'any' });
  const data = { batch: String(revision), lots };
  if (inbox) await cluster.patch('configmaps', 'inbox', { data });
  else await cluster.create('configmaps', { metadata: { name: 'inbox' }, data });
  return data.batch;
}

/** Creates the importer and its catalog, unless they exist. */
async function ensureImporter(cluster: GoalCluster): Promise<void> {
  if (!(await cluster.get('configmaps', 'catalog')))
    await cluster.create('configmaps', { metadata: { name: 'catalog' } });
  if (await cluster.get('deployments', 'importer')) return;
  const env = [
    { name: 'MAX_ATTEMPTS', value: '60' },
    { name: 'SAVE_DUMPS', value: 'true' },
  ];
  const containers = [{ name: 'importer', image: 'course-importer', env }];
  const spec = { serviceAccountName: 'importer', containers };
  await cluster.create('deployments', buildWorkload('importer', spec));
}

/** Also true right after `alarm disarm`, if the next write will raise the alarm again. */
async function isEtcdFull(cluster: GoalCluster): Promise<boolean> {
  const alarms = await cluster.etcd({ call: 'alarms' });
  return alarms.length > 0 || (await readDatabaseBytes(cluster)) >= shrink.etcdQuotaBytes;
}

async function readDatabaseBytes(cluster: GoalCluster): Promise<number> {
  return Math.max(...(await cluster.etcd({ call: 'status' })).map(({ dbSize }) => dbSize));
}

async function readMegabytes(cluster: GoalCluster): Promise<string> {
  return ((await readDatabaseBytes(cluster)) / 1e6).toFixed(1);
}
