import { hasJobFinalizer, type Pod, type Stored } from 'course/kit';
import { expect, it } from 'vitest';
import { countPods, type PodCounts } from '#exercise/controllers/job';
import * as reference from '#reference/controllers/job';
import { attachCalls, copyBack } from '#suite';
import { anyCountArgs } from '../arbitraries/arguments.ts';
import { compareWithReference } from '../arbitraries/compare-with-reference.ts';
import { counts, type PodOptions, pod } from '../objects.ts';

const succeeded: PodOptions = { phase: 'Succeeded' };
const failed: PodOptions = { phase: 'Failed' };
const noFinalizer: PodOptions = { held: false };

/**
 * Tests that each finished Pod is counted exactly once (rules 10 to 12 of the exercise's brief).
 * Counting takes two steps: the Pod's uid is first listed in `uncountedTerminatedPods`, and moves
 * into the count once the Job's finalizer no longer holds the Pod.
 *
 * `counts(2, 1, ['a'], ['b'])` is 2 succeeded and 1 failed, with `a` listed as succeeded and `b` as
 * failed. A `foreign` Pod has another controller's finalizer.
 */
export function testCountingOnce(): void {
  it('lists a finished Pod first, and counts it once its finalizer is gone', () => {
    const listed = callCountPods(counts(0, 0), [pod('a', succeeded), pod('b')]);
    expect(listed, 'rule 11: a has succeeded, and b is active').toEqual(counts(0, 0, ['a']));
    expect(
      callCountPods(counts(0, 0, ['a']), [pod('a', { ...succeeded, ...noFinalizer }), pod('b')]),
      'rule 10: a has lost its finalizer',
    ).toEqual(counts(1, 0));
  });

  it('counts a listed Pod that no longer exists', () => {
    expect(callCountPods(counts(2, 1, ['a'], ['b']), []), 'rule 10: a and b are gone').toEqual(
      counts(3, 2),
    );
    expect(
      callCountPods(counts(2, 1, ['a', 'b'], ['c', 'd', 'e']), []),
      'rule 10: all five are gone',
    ).toEqual(counts(4, 4));
  });

  it('lists a Pod with a finalizer only once, even across repeated calls', () => {
    const pods = [pod('a', succeeded), pod('b', failed)];
    expect(callCountPods(counts(2, 1, ['a'], ['b']), pods), 'rule 11: both are listed').toEqual(
      counts(2, 1, ['a'], ['b']),
    );
    const deleted = [pod('a', { ...succeeded, deleted: true }), pod('b', { deleted: true })];
    expect(
      callCountPods(counts(2, 1, ['a'], ['b']), deleted),
      'rule 11: both are listed and being deleted',
    ).toEqual(counts(2, 1, ['a'], ['b']));
  });

  it("doesn't recount a Pod that still exists", () => {
    const pods = [
      pod('a', { ...succeeded, ...noFinalizer }),
      pod('b', { ...failed, ...noFinalizer }),
    ];
    expect(
      callCountPods(counts(1, 1), pods),
      'rule 11: no finalizer, and not in either list',
    ).toEqual(counts(1, 1));
  });

  it("ignores finalizers other than the Job's", () => {
    const foreign = { ...succeeded, foreign: true };
    const pods = [pod('a', { ...foreign, ...noFinalizer }), pod('b', foreign)];
    expect(
      callCountPods(counts(0, 0, ['a']), pods),
      "rules 10 and 11: a has only another program's finalizer, and b has both",
    ).toEqual(counts(1, 0, ['b']));
  });

  it('treats a Pod that is deleted before it succeeds as failed', () => {
    const pods = [
      pod('a', { deleted: true }),
      pod('b', { ...succeeded, deleted: true }),
      pod('c', { phase: 'Pending', deleted: true }),
    ];
    expect(callCountPods(counts(0, 0), pods), 'rule 11: all three are being deleted').toEqual(
      counts(0, 0, ['b'], ['a', 'c']),
    );
  });

  it('appends new uids after the ones that remain', () => {
    const pods = [
      pod('new', succeeded),
      pod('old', succeeded),
      pod('gone', { ...succeeded, ...noFinalizer }),
      pod('bad', failed),
    ];
    expect(
      callCountPods(counts(4, 1, ['gone', 'old'], ['away']), pods),
      'rules 10 and 11: old is listed and still held by its finalizer, but gone and away are no longer held',
    ).toEqual(counts(5, 2, ['old', 'new'], ['bad']));
  });

  it('leaves a uid in the list it was first added to', () => {
    const pods = [pod('a', succeeded)];
    expect(
      callCountPods(counts(0, 0, [], ['a']), pods),
      'rule 11: a was listed as failed, but now reports success',
    ).toEqual(counts(0, 0, [], ['a']));
  });

  it("counts a Pod by the list it's in, not by its current phase", () => {
    const pods = [pod('a', { ...succeeded, ...noFinalizer })];
    expect(
      callCountPods(counts(0, 0, [], ['a']), pods),
      'rule 10: a was listed as failed, but now reports success',
    ).toEqual(counts(0, 1));
  });

  it('checks only the finalizer of a listed Pod, not its phase', () => {
    const before = counts(0, 0, ['a'], ['b']);
    for (const phase of ['Running', 'Failed']) {
      const createPods = (options: PodOptions) =>
        ['a', 'b'].map((uid) => pod(uid, { phase, ...options }));
      expect(callCountPods(before, createPods({})), 'rule 11: both have their finalizer').toEqual(
        before,
      );
      expect(callCountPods(before, createPods(noFinalizer)), 'rule 10: both have lost it').toEqual(
        counts(1, 1),
      );
    }
  });

  it("never lists a Pod that lacks the Job's finalizer", () => {
    const pods = [
      pod('a', noFinalizer),
      pod('b', { ...noFinalizer, deleted: true }),
      pod('c', { ...failed, ...noFinalizer, foreign: true }),
    ];
    expect(callCountPods(counts(0, 0), pods), 'rule 11').toEqual(counts(0, 0));
  });

  it('keeps the remaining uids in order in both lists', () => {
    const pods = [
      pod('a', succeeded),
      pod('b', succeeded),
      ...['c', 'd', 'e'].map((uid) => pod(uid, failed)),
    ];
    expect(
      callCountPods(counts(0, 0, ['b', 'x', 'y', 'a'], ['e', 'z', 'd']), pods),
      'rules 10 and 11',
    ).toEqual(counts(2, 1, ['b', 'a'], ['e', 'd', 'c']));
  });

  it('accepts any string as a uid', () => {
    const pods = [pod('__proto__', succeeded)];
    expect(callCountPods(counts(0, 0, ['constructor']), pods), 'rules 10 and 11').toEqual(
      counts(1, 0, ['__proto__']),
    );
  });

  it('tells apart uids with the same prefix', () => {
    const pods = [pod('u1', succeeded), pod('u10', succeeded)];
    expect(
      callCountPods(counts(0, 0, ['u10']), pods),
      'rule 11: u10 is listed, but u1 is not',
    ).toEqual(counts(0, 0, ['u10', 'u1']));
  });

  it("doesn't modify its arguments", () => {
    const before = counts(0, 0, ['gone', 'd', 'c'], ['b', 'away']);
    const pods = [pod('d', succeeded), pod('b', failed), pod('a', succeeded)];
    attachCalls(() => ['countPods(counts, pods)']);
    const { args } = copyBack(countPods, before, pods);
    expect(args[0], 'rule 12: `counts` after the call').toEqual(before);
    expect(args[1], 'rule 12: `pods` after the call').toEqual(pods);
  });

  it('handles random Pods', () => {
    compareWithReference(countPods, reference.countPods, anyCountArgs, {
      rules: 'rules 10 and 11',
      formatCall: describeCall,
    });
  });
}

/** Calls `countPods` and logs a summary of the call, to be shown if the test fails. */
function callCountPods(before: PodCounts, pods: readonly Stored<Pod>[]): PodCounts {
  attachCalls(() => [describeCall(before, pods)]);
  return countPods(before, pods);
}

function describeCall(before: PodCounts, pods: readonly Stored<Pod>[]): string {
  const { succeeded, failed } = before.uncountedTerminatedPods;
  const lists = `uncountedTerminatedPods: { succeeded: [${succeeded}], failed: [${failed}] }`;
  const call = `countPods({ succeeded: ${before.succeeded}, failed: ${before.failed}, ${lists} }, pods)`;
  return [call, ...pods.map(describePod)].join('\n  ');
}

function describePod(pod: Pod): string {
  const { metadata, status } = pod;
  const count = metadata?.finalizers?.length ?? 0;
  const finalizerText = hasJobFinalizer(pod)
    ? ['with its finalizer', 'with its finalizer and another one'][count - 1]
    : ['without a finalizer', 'with only another finalizer'][count];
  const deleted = metadata?.deletionTimestamp ? ', being deleted' : '';
  return `Pod ${metadata?.uid}: ${status?.phase}${deleted}, ${finalizerText}`;
}
