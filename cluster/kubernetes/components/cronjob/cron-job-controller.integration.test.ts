import { parseTime } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';
import { findNextTime } from './find-next-time.ts';

describe('findNextTime', () => {
  // github.com/robfig/cron spec_test.go has more cases.
  it.each([
    ['* * * * *', '2026-12-21T12:10:30Z', '2026-12-21T12:11:00Z'],
    ['*/15 * * * *', '2026-12-21T12:46:00Z', '2026-12-21T13:00:00Z'],
    ['5-20/7,40 9 * * *', '2026-12-21T09:12:00Z', '2026-12-21T09:19:00Z'],
    ['0 3 * * mon-fri', '2026-12-25T04:00:00Z', '2026-12-28T03:00:00Z'],
    ['0 0 13 * 5', '2026-12-21T00:00:00Z', '2026-12-25T00:00:00Z'],
    ['0 0 */10 * *', '2026-12-12T00:00:00Z', '2026-12-21T00:00:00Z'],
    ['0 0 29 Feb *', '2026-12-21T00:00:00Z', '2028-02-29T00:00:00Z'],
    ['@weekly', '2026-12-21T00:00:00Z', '2026-12-27T00:00:00Z'],
    ['@every 1h30m', '2026-12-21T00:00:00Z', '2026-12-21T01:30:00Z'],
  ])('finds the next time for %s', (schedule, after, next) => {
    expect(findNextTime(schedule, parseTime(after))).toBe(parseTime(next));
  });

  it.each([
    ['winter time', 'Europe/Berlin', '30 2 * * *', '2026-01-10T12:00:00Z', '2026-01-11T01:30:00Z'],
    ['summer time', 'Europe/Berlin', '30 2 * * *', '2026-07-10T12:00:00Z', '2026-07-11T00:30:00Z'],
    [
      'a skipped hour',
      'Europe/Berlin',
      '30 2 * * *',
      '2026-03-28T12:00:00Z',
      '2026-03-30T00:30:00Z',
    ],
    [
      'a repeated hour',
      'Europe/Berlin',
      '30 2 * * *',
      '2026-10-25T00:30:00Z',
      '2026-10-25T01:30:00Z',
    ],
    [
      'the day after a short day',
      'Europe/Berlin',
      '0 0 * * 1',
      '2026-03-28T00:00:00Z',
      '2026-03-29T22:00:00Z',
    ],
    [
      'an offset ahead of UTC',
      'Asia/Kathmandu',
      '@daily',
      '2026-01-10T12:00:00Z',
      '2026-01-10T18:15:00Z',
    ],
    [
      'an offset behind UTC',
      'America/St_Johns',
      '0 23 * * 6',
      '2026-01-10T12:00:00Z',
      '2026-01-11T02:30:00Z',
    ],
  ])('handles %s in %s', (_, zone, schedule, after, next) => {
    expect(findNextTime(schedule, parseTime(after), zone)).toBe(parseTime(next));
  });

  it("returns undefined for a date that doesn't exist", () => {
    expect(findNextTime('0 0 31 2 *', 0)).toBeUndefined();
  });
});

describe('CronJobController', async () => {
  const parts = await loadReferences();
  const setUp = (spec: object) => {
    const cluster = new TestCluster(parts);
    const containers = [{ name: 'a', image: 'busybox' }];
    const template = { spec: { restartPolicy: 'Never', containers } };
    const jobTemplate = { spec: { template } };
    cluster.you.create('cronjobs', {
      metadata: { name: 'hello' },
      spec: { schedule: '* * * * *', jobTemplate, ...spec },
    });
    const finishAllJobs = () => {
      for (const { metadata } of cluster.pods) cluster.runtime.exit(metadata.uid, 'a', 0);
      cluster.advance(5);
    };
    const jobs = () => cluster.you.list('jobs').items;
    const eventReasons = () =>
      cluster.you
        .list('events')
        .items.filter(({ involvedObject }) => involvedObject.kind === 'CronJob')
        .map(({ reason }) => reason);
    return { cluster, finishAllJobs, jobs, eventReasons };
  };

  it('starts a Job every minute and keeps the last three successful ones', () => {
    const { cluster, finishAllJobs, jobs } = setUp({});
    for (let minute = 0; minute < 5; minute++) {
      cluster.advance(55);
      finishAllJobs();
    }
    expect(jobs()).toHaveLength(3);
    const { status } = cluster.you.get('cronjobs', 'default', 'hello');
    expect(status).toMatchObject({ lastSuccessfulTime: expect.any(String) });
    expect(status?.active).toBeUndefined();
  });

  it.each([
    ['Allow', 3],
    ['Forbid', 1],
    ['Replace', 1],
  ])('applies concurrencyPolicy %s to long-running Jobs', (concurrencyPolicy, count) => {
    const { cluster, jobs } = setUp({ concurrencyPolicy });
    cluster.advance(190);
    expect(jobs()).toHaveLength(count);
  });

  it('treats a Job whose Failed condition is False as running', () => {
    const { cluster, jobs } = setUp({ concurrencyPolicy: 'Forbid' });
    cluster.advance(70);
    const job = jobs()[0]!;
    const conditions = [{ type: 'Failed', status: 'False' }];
    cluster.you.updateStatus('jobs', { ...job, status: { ...job.status, conditions } });
    cluster.advance(120);
    expect(jobs().map(({ metadata }) => metadata.name)).toEqual([job.metadata.name]);
  });

  it.each([
    ['* * * * *', 14, 60],
    ['*/5 * * * *', 24 * 400, 300],
    ['@every 2m', 14, 120],
  ])(
    'starts only one Job for the schedule %s after a pause of %i hours',
    (schedule, hours, seconds) => {
      const { cluster, jobs, eventReasons } = setUp({ schedule });
      cluster.advance(1);
      cluster.clock.advance(hours * 3_600_000);
      cluster.advance(15);
      expect(jobs()).toHaveLength(1);
      const { lastScheduleTime } = cluster.you.get('cronjobs', 'default', 'hello').status!;
      expect(cluster.clock.now() - parseTime(lastScheduleTime!)).toBeLessThan(seconds * 1000);
      expect(eventReasons()).toEqual(['TooManyMissedTimes', 'SuccessfulCreate']);
    },
  );

  it("starts the current minute's Job after a pause, despite a starting deadline", () => {
    const { cluster, jobs, eventReasons } = setUp({ startingDeadlineSeconds: 90 });
    cluster.advance(1);
    cluster.clock.advance(14 * 3_600_000);
    cluster.advance(15);
    expect(jobs()).toHaveLength(1);
    expect(eventReasons()).toEqual(['SuccessfulCreate']);
  });

  it('starts no late Job if the starting deadline is 0', () => {
    const { cluster, jobs, eventReasons } = setUp({
      schedule: '0 * * * *',
      startingDeadlineSeconds: 0,
    });
    cluster.advance(1);
    cluster.clock.advance(200.5 * 3_600_000);
    cluster.advance(15);
    expect(jobs()).toEqual([]);
    expect(new Set(eventReasons())).toEqual(new Set(['MissSchedule']));
  });

  it('records Events when Jobs are created, complete, are deleted or go missing', () => {
    const { cluster, finishAllJobs, jobs, eventReasons } = setUp({ successfulJobsHistoryLimit: 0 });
    cluster.advance(65);
    finishAllJobs();
    const created = 'SuccessfulCreate';
    const completed = 'SawCompletedJob';
    const deleted = 'SuccessfulDelete';
    expect(eventReasons()).toEqual([created, completed, deleted]);
    cluster.advance(60);
    cluster.you.delete('jobs', 'default', jobs()[0]!.metadata.name);
    cluster.advance(5);
    expect(eventReasons().slice(3)).toEqual([created, 'MissingJob']);
  });

  it('records a FailedCreate Event when a Job is rejected', () => {
    const { cluster, eventReasons } = setUp({});
    const spec = { hard: { 'count/jobs.batch': '0' } };
    cluster.you.create('resourcequotas', { metadata: { name: 'none' }, spec });
    cluster.advance(70);
    expect(new Set(eventReasons())).toEqual(new Set(['FailedCreate']));
  });

  it("evaluates the schedule in the CronJob's time zone", () => {
    const { cluster, jobs } = setUp({ schedule: '0 * * * *', timeZone: 'Asia/Kathmandu' });
    cluster.advance(1);
    cluster.clock.advance(3_600_000);
    cluster.advance(15);
    expect(Object.values(jobs()[0]!.metadata.annotations!)).toEqual([
      expect.stringMatching(/:00:00\+05:45$/),
    ]);
  });

  it('creates no Jobs while the CronJob is suspended', () => {
    const { cluster, jobs } = setUp({ suspend: true });
    cluster.advance(130);
    expect(jobs()).toEqual([]);
    // Nothing requeues a suspended CronJob, but an edit makes the controller look at it again.
    const cronJob = cluster.you.list('cronjobs').items[0]!;
    const metadata = { ...cronJob.metadata, labels: { edited: 'yes' } };
    cluster.you.update('cronjobs', { ...cronJob, metadata });
    cluster.advance(2);
    expect(jobs()).toEqual([]);
  });
});
