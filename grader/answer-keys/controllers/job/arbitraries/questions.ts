import type { Pod, Stored } from 'course/kit';
import fc from 'fast-check';
import type { JobProgress, JobSettings, PodCounts, PodEnd } from '#exercise/controllers/job';
import { edgeNumbers, oneOf, withGaps } from '#lifelike';
import { counts, pod, start } from '../objects.ts';

const day = 24 * 3_600_000;
/** Numbers of Pods and seconds as the API can have them. */
const amount = oneOf(edgeNumbers.filter((each) => each < 2 ** 31));
const few = fc.integer({ min: 0, max: 12 });

const anySettings: fc.Arbitrary<JobSettings> = fc
  .tuple(
    withGaps({ completions: few, activeDeadlineSeconds: amount }),
    fc.record({ parallelism: few, backoffLimit: few, suspend: fc.boolean() }),
  )
  .map(([some, all]) => ({ ...all, ...some }));

const anyProgress: fc.Arbitrary<JobProgress> = fc.record({
  active: few,
  succeeded: few,
  failed: few,
  startedAt: oneOf([start, start - 30 * day]),
});

export const anyWanted = fc.tuple(anySettings, anyProgress);

export const anyEnd = fc.tuple(anySettings, anyProgress, oneOf([start, start + 100_000]));

/** The ends of Pods: many, and some at the same time. */
export const anyEnds: fc.Arbitrary<[PodEnd[]]> = fc.tuple(
  fc.array(
    fc.record({
      outcome: fc.constantFrom('failed', 'failed', 'failed', 'succeeded'),
      at: fc.nat({ max: 60 }).map((second) => start + second * 1000),
    }),
    { maxLength: 50, size: 'max' },
  ),
);

/** A Pod, and what a Job remembers of it. Its uid begins like others: u1, u10. */
const anyPod = fc.record({
  number: fc.nat({ max: 30 }),
  note: fc.constantFrom('none', 'succeeded', 'failed'),
  isThere: fc.boolean(),
  held: fc.boolean(),
  foreign: fc.boolean(),
  phase: fc.constantFrom('Running', 'Succeeded', 'Failed'),
  deleted: fc.boolean(),
});

export const anyCount: fc.Arbitrary<[PodCounts, Stored<Pod>[]]> = fc
  .uniqueArray(anyPod, { selector: ({ number }) => number, maxLength: 25, size: 'max' })
  .map((all) => {
    const noted = (list: string) =>
      all.filter(({ note }) => note === list).map(({ number }) => `u${number}`);
    const there = all.filter(({ isThere }) => isThere);
    return [
      counts(2, 1, noted('succeeded'), noted('failed')),
      there.map(({ number, ...facts }) => pod(`u${number}`, facts)),
    ];
  });
