import { controllerOf, type Pod, type ReplicaSet } from 'course/kit';
import { expect } from 'vitest';
import { ReplicaSetController } from '#exercise/controllers/replicaset';
import * as reference from '#reference/controllers/replicaset';
import { attachCalls } from '#suite';
import { describePod, type InitialState } from '../describe.ts';
import { nameOf } from '../objects.ts';
import { expectationChanges } from '../sync-log.ts';
import { type ControllerClass, World } from '../world.ts';

/** Creates a fake cluster that runs the learner's controller. */
export const createWorld = (initialState: InitialState) =>
  new World(ReplicaSetController, initialState);

/** Like `createWorld`, for one ReplicaSet. A failure reports the Pod that `claimOf` gets wrong. */
export const createClaimingWorld = (initialState: InitialState): World =>
  new ClaimingWorld(initialState);

/** Checks that a second sync sends no requests, and blames the first if it left nothing expected. */
export function expectSecondSyncToWait(
  world: World,
  note: string,
  rules: { expect: number; observe: number },
): void {
  const satisfied = world.expectations.satisfied('default/web');
  const calls = world.log.entriesMatching(expectationChanges);
  world.sync();
  if (satisfied && world.takeWrites().length > 0) {
    attachCalls(() => calls);
    const rule = calls.join().includes('Observed') ? rules.observe : rules.expect;
    const compared = 'expectations.satisfied("default/web") after that sync';
    expect(satisfied, `Rule ${rule}: ${note}. Compared: ${compared}`).toBe(false);
  }
  world.expectWrites([], `Rule 8: ${note}`);
}

class ClaimingWorld extends World {
  readonly #set: ReplicaSet;
  readonly #pods: readonly Pod[];

  constructor({ replicaSets = [], pods = [] }: InitialState) {
    super(ReplicaSetController, { replicaSets, pods });
    this.#set = replicaSets[0]!;
    this.#pods = pods;
    this.attachLog(() =>
      pods.flatMap((pod) => {
        const claim = inferClaim(ReplicaSetController, this.#set, pod);
        return claim ? `claimOf(web, ${nameOf(pod)}) -> "${claim}"` : [];
      }),
    );
  }

  override expectEqual(actual: unknown, expected: unknown, compared: string, note?: string): void {
    try {
      super.expectEqual(actual, expected, compared, note);
    } catch (failure) {
      for (const pod of this.#pods) expectClaim(this.#set, pod, note);
      // Every claim is correct, so the creations and deletions come from a later step.
      const verb = /create|delete/.exec(Array.isArray(actual) ? actual.join() : compared)?.[0];
      if (!verb) throw failure;
      const rule = verb === 'create' ? 5 : 13;
      super.expectEqual(actual, expected, compared, `Rule ${rule}: #adjust has no Pods to ${verb}`);
    }
  }
}

function expectClaim(set: ReplicaSet, pod: Pod, note?: string): void {
  const claim = inferClaim(ReplicaSetController, set, pod);
  const expected = inferClaim(reference.ReplicaSetController, set, pod);
  if (!claim || claim === expected) return;
  const call = `claimOf(web, ${nameOf(pod)})`;
  attachCalls(() => [
    [
      call,
      `web: uid ${set.metadata?.uid}, selector ${JSON.stringify(set.spec?.selector)}`,
      `${nameOf(pod)}: ${describePod(pod)}`,
    ].join('\n  '),
  ]);
  const rule = `${findClaimRules(set, pod, claim)}${note ? `: ${note}` : ''}`;
  expect(claim, `${rule}. Compared: what sync did with the Pod after ${call}`).toBe(expected);
}

function findClaimRules(set: ReplicaSet, pod: Pod, claim: string): string {
  const owner = controllerOf(pod);
  if (!reference.isActive(pod) || (owner && owner.uid !== set.metadata?.uid)) return 'Rule 2';
  const rule = owner ? 3 : 4;
  return claim === 'leave' ? `Rules ${rule} and 2` : `Rule ${rule}`;
}

/**
 * Infers the result of `claimOf`, which isn't exported, by syncing a cluster that contains only
 * this Pod.
 */
function inferClaim(
  controllerClass: ControllerClass,
  set: ReplicaSet,
  pod: Pod,
): string | undefined {
  const isolated = new World(controllerClass, { replicaSets: [set], pods: [pod] }, false);
  try {
    isolated.sync();
  } catch {
    return undefined;
  }
  const isPatched = isolated.cluster.writes.some(({ verb }) => verb === 'patch');
  const isCounted = isolated.status()?.replicas === 1;
  if (isPatched) return isCounted ? 'adopt' : 'release';
  if (isCounted) return 'count';
  // A ReplicaSet that is being deleted neither adopts nor releases Pods.
  return set.metadata?.deletionTimestamp ? "don't count" : 'leave';
}
