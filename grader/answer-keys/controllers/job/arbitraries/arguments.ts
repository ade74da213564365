import type { Pod, Stored } from 'course/kit';
import * as fc from 'fast-check';
import type { JobProgress, JobSettings, PodCounts, PodEnd } from '#exercise/controllers/job';
import { edgeNumbers, oneOf, withGaps } from '#lifelike';
import { counts, pod, startMs } from '../objects.ts';

const dayMs = 24 * 3_600_000;
/** Edge-case numbers that fit the API's int32 fields for Pod counts and seconds. */
const anyInt32 = oneOf(edgeNumbers.filter((each) => each < 2 ** 31));
const smallCount = fc.integer({ min: 0, max: 12 });

const anySettings: fc.Arbitrary<JobSettings> = fc
  .tuple(
    withGaps({ completions: smallCount, activeDeadlineSeconds: anyInt32 }),
    fc.record({ parallelism: smallCount, backoffLimit: smallCount, suspend: fc.boolean() }),
  )
  .map(([optional, required]) => ({ ...required, ...optional }));

const anyProgress: fc.Arbitrary<JobProgress> = fc.record({
  active: smallCount,
  succeeded: smallCount,
  failed: smallCount,
  startedAt: oneOf([startMs, startMs - 30 * dayMs]),
});

export const anyWantedArgs = fc.tuple(anySettings, anyProgress);

export const anyFinishArgs = fc.tuple(
  anySettings,
  anyProgress,
  oneOf([startMs, startMs + 100_000]),
);

/** Generates many Pod completions, some of them simultaneous. */
export const anyRetryArgs: fc.Arbitrary<[PodEnd[]]> = fc.tuple(
  fc.array(
    fc.record({
      outcome: fc.constantFrom('failed', 'failed', 'failed', 'succeeded'),
      at: fc.nat({ max: 60 }).map((second) => startMs + second * 1000),
    }),
    { maxLength: 50, size: 'max' },
  ),
);

/**
 * Generates a Pod, and in `note` the uncounted list that its uid is in. The uids share prefixes,
 * such as u1 and u10.
 */
const anyPod = fc.record({
  number: fc.nat({ max: 30 }),
  note: fc.constantFrom('none', 'succeeded', 'failed'),
  isThere: fc.boolean(),
  held: fc.boolean(),
  foreign: fc.boolean(),
  phase: fc.constantFrom('Running', 'Succeeded', 'Failed'),
  deleted: fc.boolean(),
});

export const anyCountArgs: fc.Arbitrary<[PodCounts, Stored<Pod>[]]> = fc
  .uniqueArray(anyPod, { selector: ({ number }) => number, maxLength: 25, size: 'max' })
  .map((records) => {
    const uidsIn = (list: string) =>
      records.filter(({ note }) => note === list).map(({ number }) => `u${number}`);
    const existing = records.filter(({ isThere }) => isThere);
    return [
      counts(2, 1, uidsIn('succeeded'), uidsIn('failed')),
      existing.map(({ number, ...options }) => pod(`u${number}`, options)),
    ];
  });
