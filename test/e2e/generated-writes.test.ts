import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { loadReferences } from '../../cluster/client/load-references.ts';
import { openCourseServer } from '../oracle/course-server.ts';
import { findMissingProgram, KubeApiserver } from '../oracle/kube-apiserver.ts';
import { generateSequence } from '../oracle/writes/generate.ts';
import { listRecordings, readRecording, writeRecording } from '../oracle/writes/recording.ts';
import { describeMismatch } from '../oracle/writes/report.ts';
import { prepareServer } from '../oracle/writes/run-sequence.ts';
import type { RunSequence } from '../oracle/writes/sequence.ts';
import { nightly } from '../support/nightly.ts';
import { reportSkipped } from '../support/report-skipped.ts';

const missing = findMissingProgram();
if (missing) reportSkipped(`generated writes are not compared, because ${missing}`);

describe.skipIf(missing)('sequences of writes', () => {
  let apiserver: KubeApiserver;
  let runReal: RunSequence;
  let runOurs: RunSequence;

  beforeAll(async () => {
    apiserver = new KubeApiserver();
    runReal = await prepareServer(await apiserver.start());
    runOurs = await prepareServer(openCourseServer(await loadReferences()));
  });
  afterAll(() => apiserver.close());

  /** Describes each of the seeds from 1 to `count` for which `run` differs from the real server. */
  async function listFailures(count: number, run: RunSequence): Promise<string[]> {
    const seeds = Array.from({ length: count }, (_, index) => index + 1);
    const failures = seeds.map(async (seed) => {
      const sequence = generateSequence(seed);
      const mismatch = describeMismatch(sequence, await runReal(sequence), await run(sequence));
      return mismatch && `npm run oracle -- --shrink --writes ${seed}\n${mismatch}`;
    });
    return (await Promise.all(failures)).filter(Boolean);
  }

  it('have the same outcomes on both apiservers, for 40 seeds', async () => {
    expect(await listFailures(40, runOurs)).toEqual([]);
  });

  // The differences that remain are in docs/limits.md.
  it('have the same outcomes on both apiservers, for 98% of 1,000 seeds', nightly, async () => {
    const failures = await listFailures(1000, runOurs);
    expect(failures.length, failures.join('\n\n')).toBeLessThanOrEqual(20);
  });

  it('have the same outcomes twice on the real apiserver', nightly, async () => {
    expect(await listFailures(300, runReal)).toEqual([]);
  });

  it('still have their recorded outcomes on the real apiserver', async () => {
    const checks = listRecordings().map(async (name) => {
      const { sequence } = readRecording(name);
      const outcomes = await runReal(sequence);
      if (process.env.RECORD === '1') writeRecording(name, { sequence, outcomes });
      expect(outcomes, name).toEqual(readRecording(name).outcomes);
    });
    await Promise.all(checks);
  });
});
