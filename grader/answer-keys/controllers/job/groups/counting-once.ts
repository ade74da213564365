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
    expect(
      listed,
      'Rule 11: Pod a has succeeded and still has its finalizer. Pod b is active',
    ).toEqual(counts(0, 0, ['a']));
    const counted = callCountPods(counts(0, 0, ['a']), [
      pod('a', { ...succeeded, ...noFinalizer }),
      pod('b'),
    ]);
    expect(
      counted,
      counted?.succeeded === 1
        ? 'Rules 11 and 10: Pod a is counted correctly. It has no finalizer, so its uid must leave the list and not be appended again'
        : 'Rule 10: Pod a is listed, and has lost its finalizer',
    ).toEqual(counts(1, 0));
  });

  it('counts a listed Pod that no longer exists', () => {
    expect(
      callCountPods(counts(2, 1, ['a'], ['b']), []),
      'Rule 10: Pods a and b are listed, but no longer exist. Each adds 1 to its counter: succeeded is 2 + 1, and failed is 1 + 1',
    ).toEqual(counts(3, 2));
    expect(
      callCountPods(counts(2, 1, ['a', 'b'], ['c', 'd', 'e']), []),
      'Rule 10: None of the five listed Pods exists anymore',
    ).toEqual(counts(4, 4));
  });

  it('lists a Pod with a finalizer only once, even across repeated calls', () => {
    const pods = [pod('a', succeeded), pod('b', failed)];
    const result = callCountPods(counts(2, 1, ['a'], ['b']), pods);
    const rule = result?.succeeded === 2 && result.failed === 1 ? 11 : 10;
    expect(
      result,
      `Rule ${rule}: Both Pods are already listed, and still have their finalizer`,
    ).toEqual(counts(2, 1, ['a'], ['b']));
    const deleted = [pod('a', { ...succeeded, deleted: true }), pod('b', { deleted: true })];
    expect(
      callCountPods(counts(2, 1, ['a'], ['b']), deleted),
      'Rules 10 and 11: Both listed Pods are being deleted, but still have their finalizer',
    ).toEqual(counts(2, 1, ['a'], ['b']));
  });

  it("doesn't recount a Pod that still exists", () => {
    const pods = [
      pod('a', { ...succeeded, ...noFinalizer }),
      pod('b', { ...failed, ...noFinalizer }),
    ];
    expect(
      callCountPods(counts(1, 1), pods),
      'Rule 11: Neither Pod is listed or has a finalizer, so both were counted earlier',
    ).toEqual(counts(1, 1));
  });

  it("ignores finalizers other than the Job's", () => {
    const foreign = { ...succeeded, foreign: true };
    const pods = [pod('a', { ...foreign, ...noFinalizer }), pod('b', foreign)];
    expect(
      callCountPods(counts(0, 0, ['a']), pods),
      "Rules 10 and 11: Pod a has only another program's finalizer, and b has the Job's too",
    ).toEqual(counts(1, 0, ['b']));
  });

  it('treats a Pod that is deleted before it succeeds as failed', () => {
    const pods = [
      pod('a', { deleted: true }),
      pod('b', { ...succeeded, deleted: true }),
      pod('c', { phase: 'Pending', deleted: true }),
    ];
    expect(
      callCountPods(counts(0, 0), pods),
      'Rule 11: For a Pod that is deleted before it succeeds, podOutcome returns "failed"',
    ).toEqual(counts(0, 0, ['b'], ['a', 'c']));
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
      'Rules 11 and 10: Of the listed Pods, only "old" still has its finalizer. Pods "new" and "bad" have just finished',
    ).toEqual(counts(5, 2, ['old', 'new'], ['bad']));
  });

  it('leaves a uid in the list it was first added to', () => {
    const pods = [pod('a', succeeded)];
    expect(
      callCountPods(counts(0, 0, [], ['a']), pods),
      'Rule 11: Pod a was listed as failed, but now reports success',
    ).toEqual(counts(0, 0, [], ['a']));
  });

  it("counts a Pod by the list it's in, not by its current phase", () => {
    const pods = [pod('a', { ...succeeded, ...noFinalizer })];
    expect(
      callCountPods(counts(0, 0, [], ['a']), pods),
      'Rule 10: Pod a was listed as failed, but now reports success',
    ).toEqual(counts(0, 1));
  });

  it('checks only the finalizer of a listed Pod, not its phase', () => {
    const before = counts(0, 0, ['a'], ['b']);
    for (const phase of ['Running', 'Failed']) {
      const createPods = (options: PodOptions) =>
        ['a', 'b'].map((uid) => pod(uid, { phase, ...options }));
      expect(
        callCountPods(before, createPods({})),
        'Rules 10 and 11: Both listed Pods still have their finalizer',
      ).toEqual(before);
      expect(
        callCountPods(before, createPods(noFinalizer)),
        'Rule 10: Both listed Pods have lost their finalizer',
      ).toEqual(counts(1, 1));
    }
  });

  it("never lists a Pod that lacks the Job's finalizer", () => {
    const pods = [
      pod('a', noFinalizer),
      pod('b', { ...noFinalizer, deleted: true }),
      pod('c', { ...failed, ...noFinalizer, foreign: true }),
    ];
    expect(callCountPods(counts(0, 0), pods), 'Rule 11').toEqual(counts(0, 0));
  });

  it('keeps the remaining uids in order in both lists', () => {
    const pods = [
      pod('a', succeeded),
      pod('b', succeeded),
      ...['c', 'd', 'e'].map((uid) => pod(uid, failed)),
    ];
    expect(
      callCountPods(counts(0, 0, ['b', 'x', 'y', 'a'], ['e', 'z', 'd']), pods),
      'Rules 10 and 11',
    ).toEqual(counts(2, 1, ['b', 'a'], ['e', 'd', 'c']));
  });

  it('accepts any string as a uid', () => {
    const pods = [pod('__proto__', succeeded)];
    expect(
      callCountPods(counts(0, 0, ['constructor']), pods),
      'Rules 10 and 11: The uids "constructor" and "__proto__" are also properties of every plain object',
    ).toEqual(counts(1, 0, ['__proto__']));
  });

  it('tells apart uids with the same prefix', () => {
    const pods = [pod('u1', succeeded), pod('u10', succeeded)];
    expect(
      callCountPods(counts(0, 0, ['u10']), pods),
      "Rule 11: Pod u10 is already listed, but u1 isn't",
    ).toEqual(counts(0, 0, ['u10', 'u1']));
  });

  it("doesn't modify its arguments", () => {
    const before = counts(0, 0, ['gone', 'd', 'c'], ['b', 'away']);
    const pods = [pod('d', succeeded), pod('b', failed), pod('a', succeeded)];
    attachCalls(() => ['countPods(counts, pods)']);
    const { args } = copyBack(countPods, before, pods);
    expect(args[0], 'Rule 12. Compared: counts after the call').toEqual(before);
    expect(args[1], 'Rule 12. Compared: pods after the call').toEqual(pods);
  });

  it('handles random Pods', async () => {
    await compareWithReference(countPods, reference.countPods, anyCountArgs, {
      explain: () => 'Rules 10 and 11',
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
  return [
    'countPods(counts, pods)',
    `counts: succeeded ${before.succeeded}, failed ${before.failed}`,
    `uids listed: succeeded [${succeeded.join(', ')}], failed [${failed.join(', ')}]`,
    ...(pods.length > 0 ? pods.map(describePod) : ['pods: none']),
  ].join('\n  ');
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
