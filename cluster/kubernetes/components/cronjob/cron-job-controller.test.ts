import { parseTime } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';
import { findNextTime } from './find-next-time.ts';

describe('the next time of a schedule', () => {
  // github.com/robfig/cron spec_test.go has more of them.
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
  ])('%s', (schedule, after, next) => {
    expect(findNextTime(schedule, parseTime(after))).toBe(parseTime(next));
  });

  it.each([
    ['in winter', 'Europe/Berlin', '30 2 * * *', '2026-01-10T12:00:00Z', '2026-01-11T01:30:00Z'],
    ['in summer', 'Europe/Berlin', '30 2 * * *', '2026-07-10T12:00:00Z', '2026-07-11T00:30:00Z'],
    ['skipped', 'Europe/Berlin', '30 2 * * *', '2026-03-28T12:00:00Z', '2026-03-30T00:30:00Z'],
    ['doubled', 'Europe/Berlin', '30 2 * * *', '2026-10-25T00:30:00Z', '2026-10-25T01:30:00Z'],
    [
      'after a short day',
      'Europe/Berlin',
      '0 0 * * 1',
      '2026-03-28T00:00:00Z',
      '2026-03-29T22:00:00Z',
    ],
    ['ahead', 'Asia/Kathmandu', '@daily', '2026-01-10T12:00:00Z', '2026-01-10T18:15:00Z'],
    ['behind', 'America/St_Johns', '0 23 * * 6', '2026-01-10T12:00:00Z', '2026-01-11T02:30:00Z'],
  ])('%s in %s', (_, zone, schedule, after, next) => {
    expect(findNextTime(schedule, parseTime(after), zone)).toBe(parseTime(next));
  });

  it('never comes for a day that no month has', () => {
    expect(findNextTime('0 0 31 2 *', 0)).toBeUndefined();
  });
});

describe('a CronJob', async () => {
  const parts = await loadReferences();
  const start = (spec: object) => {
    const test = new TestCluster(parts);
    const containers = [{ name: 'a', image: 'busybox' }];
    const template = { spec: { restartPolicy: 'Never', containers } };
    const jobTemplate = { spec: { template } };
    test.you.create('cronjobs', {
      metadata: { name: 'hello' },
      spec: { schedule: '* * * * *', jobTemplate, ...spec },
    });
    const endAll = () => {
      for (const { metadata } of test.pods) test.runtime.exit(metadata.uid, 'a', 0);
      test.pass(5);
    };
    const jobs = () => test.you.list('jobs').items;
    const told = () =>
      test.you
        .list('events')
        .items.filter(({ involvedObject }) => involvedObject.kind === 'CronJob')
        .map(({ reason }) => reason);
    return { test, endAll, jobs, told };
  };

  it('starts a Job each minute, and keeps the last three that have succeeded', () => {
    const { test, endAll, jobs } = start({});
    for (let minute = 0; minute < 5; minute++) {
      test.pass(55);
      endAll();
    }
    expect(jobs()).toHaveLength(3);
    const { status } = test.you.get('cronjobs', 'default', 'hello');
    expect(status).toMatchObject({ lastSuccessfulTime: expect.any(String) });
    expect(status?.active).toBeUndefined();
  });

  it.each([
    ['Allow', 3],
    ['Forbid', 1],
    ['Replace', 1],
  ])('whose Jobs take long can %s several at a time', (concurrencyPolicy, count) => {
    const { test, jobs } = start({ concurrencyPolicy });
    test.pass(190);
    expect(jobs()).toHaveLength(count);
  });

  it.each([
    ['* * * * *', 14, 60],
    ['*/5 * * * *', 24 * 400, 300],
    ['@every 2m', 14, 120],
  ])('with the schedule %s starts one Job after %i hours of sleep', (schedule, hours, seconds) => {
    const { test, jobs, told } = start({ schedule });
    test.pass(1);
    test.clock.advance(hours * 3_600_000);
    test.pass(15);
    expect(jobs()).toHaveLength(1);
    const { lastScheduleTime } = test.you.get('cronjobs', 'default', 'hello').status!;
    expect(test.clock.now() - parseTime(lastScheduleTime!)).toBeLessThan(seconds * 1000);
    expect(told()).toEqual(['TooManyMissedTimes', 'SuccessfulCreate']);
  });

  it('starts the Job of this minute after a sleep, though it has a deadline', () => {
    const { test, jobs, told } = start({ startingDeadlineSeconds: 90 });
    test.pass(1);
    test.clock.advance(14 * 3_600_000);
    test.pass(15);
    expect(jobs()).toHaveLength(1);
    expect(told()).toEqual(['SuccessfulCreate']);
  });

  it('tells what became of its Jobs', () => {
    const { test, endAll, jobs, told } = start({ successfulJobsHistoryLimit: 0 });
    test.pass(65);
    endAll();
    const [created, completed, deleted] = [
      'SuccessfulCreate',
      'SawCompletedJob',
      'SuccessfulDelete',
    ];
    expect(told()).toEqual([created, completed, deleted]);
    test.pass(60);
    test.you.delete('jobs', 'default', jobs()[0]!.metadata.name);
    test.pass(5);
    expect(told().slice(3)).toEqual([created, 'MissingJob']);
  });

  it('says why it has no Job', () => {
    const { test, told } = start({});
    const spec = { hard: { 'count/jobs.batch': '0' } };
    test.you.create('resourcequotas', { metadata: { name: 'none' }, spec });
    test.pass(70);
    expect(new Set(told())).toEqual(new Set(['FailedCreate']));
  });

  it('goes by the clocks of its time zone', () => {
    const { test, jobs } = start({ schedule: '0 * * * *', timeZone: 'Asia/Kathmandu' });
    test.pass(1);
    test.clock.advance(3_600_000);
    test.pass(15);
    expect(Object.values(jobs()[0]!.metadata.annotations!)).toEqual([
      expect.stringMatching(/:00:00\+05:45$/),
    ]);
  });

  it('does nothing while it is suspended', () => {
    const { test, jobs } = start({ suspend: true });
    test.pass(130);
    expect(jobs()).toEqual([]);
  });
});
