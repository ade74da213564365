import { nameOf } from '../../../diagnosis/objects.ts';
import { verifyApiOperations } from '../../api-operations.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { makeTemplate } from '../../workloads.ts';

const minuteMs = 60_000;

/** Builds a CronJob that starts a never-ending Job every minute. */
function makeCronJob(spec: object = {}) {
  const template = makeTemplate('long', undefined, { restartPolicy: 'OnFailure' });
  return {
    metadata: { name: 'each-minute' },
    spec: { schedule: '*/1 * * * ?', jobTemplate: { spec: { template } }, ...spec },
  };
}

/**
 * Creates a CronJob and backdates its last run, so that it starts a Job immediately instead of at
 * the next minute.
 */
async function startCronJob(cluster: ConformanceClient, spec: object = {}): Promise<void> {
  await cluster.create('cronjobs', makeCronJob(spec));
  const lastScheduleTime = new Date(Date.now() - 2 * minuteMs).toISOString().replace(/\.\d+/, '');
  await cluster.request('PATCH', `${cluster.url('cronjobs', 'each-minute')}/status`, {
    status: { lastScheduleTime },
  });
}

/** Lists the names of the Jobs that aren't being deleted. */
async function listJobNames(cluster: ConformanceClient): Promise<string[]> {
  const jobs = await cluster.list('jobs');
  return jobs.filter(({ metadata }) => !metadata.deletionTimestamp).map(nameOf);
}

/** Upstream: test/e2e/apps/cronjob.go. */
export const cronJobChecks: readonly ConformanceCheck[] = [
  {
    name: 'CronJob should schedule multiple jobs concurrently',
    async run(cluster) {
      await startCronJob(cluster, { concurrencyPolicy: 'Allow' });
      await cluster.eventually(async () => (await listJobNames(cluster)).length > 0, true, 10);
      const countActive = async () =>
        (await cluster.get(cluster.url('cronjobs', 'each-minute'))).status.active?.length;
      await cluster.eventually(countActive, 2, 90);
    },
  },
  {
    name: 'CronJob should replace jobs when ReplaceConcurrent',
    async run(cluster) {
      await startCronJob(cluster, { concurrencyPolicy: 'Replace' });
      await cluster.eventually(async () => (await listJobNames(cluster)).length > 0, true, 10);
      const [first] = await listJobNames(cluster);
      const isReplaced = async () => {
        const names = await listJobNames(cluster);
        return names.length === 1 && names[0] !== first;
      };
      await cluster.eventually(isReplaced, true, 90);
    },
  },
  {
    name: 'CronJob should not schedule new jobs when ForbidConcurrent',
    async run(cluster) {
      await startCronJob(cluster, { concurrencyPolicy: 'Forbid' });
      await cluster.eventually(async () => (await listJobNames(cluster)).length > 0, true, 10);
      const eventsUrl = `${cluster.url('events')}?fieldSelector=reason%3DJobAlreadyActive`;
      await cluster.eventually(
        async () => (await cluster.get(eventsUrl)).items.length > 0,
        true,
        90,
      );
      cluster.expect((await listJobNames(cluster)).length, 1);
    },
  },
  {
    name: 'CronJob should not schedule jobs when suspended',
    async run(cluster) {
      // Without Forbid, the next minute could start a second Job before the first one is counted.
      await startCronJob(cluster, { suspend: true, concurrencyPolicy: 'Forbid' });
      const { metadata } = await cluster.get(cluster.url('jobs'));
      const jobEvents = await cluster.watch(
        `${cluster.url('jobs')}?resourceVersion=${metadata.resourceVersion}`,
      );
      // Wait for an unrelated Job to start. By then, an overdue Job would have started too, as it
      // does below once the CronJob is resumed.
      await cluster.create('jobs', {
        metadata: { name: 'other' },
        spec: { template: makeTemplate('other', undefined, { restartPolicy: 'Never' }) },
      });
      await cluster.eventually(
        async () => (await cluster.get(cluster.url('jobs', 'other'))).status?.active,
        1,
      );
      cluster.expect(await listJobNames(cluster), ['other']);
      await cluster.request('PATCH', cluster.url('cronjobs', 'each-minute'), {
        spec: { suspend: false },
      });
      await cluster.eventually(
        () => jobEvents.filter(({ type }) => type === 'ADDED').length,
        2,
        10,
      );
    },
  },
  {
    name: 'CronJob should support CronJob API operations',
    suspect: 'apiserver/registry',
    run: (cluster) =>
      verifyApiOperations(cluster, {
        url: cluster.url('cronjobs'),
        build: () => makeCronJob({ suspend: true }),
        status: { lastScheduleTime: '2026-12-21T12:00:00Z' },
      }),
  },
];
