import * as fc from 'fast-check';
import { newReplicaSetSize, oldReplicaSetSizes } from '#exercise/controllers/deployment-rollout';
import { callEach } from '../call-each.ts';
import { createDeployment, createReplicaSet } from '../objects.ts';
import { getLimits, type ModelReplicaSet, type RollingUpdate, totalSize } from './model.ts';
import { describeRollingUpdate, hasValidLimits } from './snapshots.ts';

/** The initial state of a rollout and the failures to inject. */
interface RolloutPlan {
  readonly rolling: RollingUpdate;
  /** The sizes of the old ReplicaSets. */
  readonly olds: readonly number[];
  /**
   * The failure in each early round: 0 is none, 1 breaks a Pod of the new ReplicaSet, 2 and 3 break
   * a Pod of an old one, and 4 keeps all Pods from coming up.
   */
  readonly chance: readonly number[];
}

const anyLimit = fc.constantFrom<string | number>(0, 1, 2, '25%', '100%');

/** Generates short rollouts with few Pods, which can fail during the first eight rounds. */
export const anyRolloutPlan: fc.Arbitrary<RolloutPlan> = fc.record({
  rolling: fc
    .record({
      replicas: fc.integer({ min: 0, max: 5 }),
      surge: anyLimit,
      unavailable: anyLimit,
    })
    .filter(hasValidLimits),
  olds: fc.array(fc.integer({ min: 0, max: 4 }), { minLength: 1, maxLength: 2 }),
  chance: fc.array(fc.integer({ min: 0, max: 4 }), { minLength: 8, maxLength: 8 }),
});

/**
 * One simulated rolling update, advanced by `runRound`. The learner's functions choose the
 * ReplicaSets' sizes. This class applies them, and records the first violation of the surge or
 * availability limit. A set's `at` is its creation time.
 */
export class Rollout {
  readonly #plan: RolloutPlan;
  readonly #history: string[] = [];
  #newSet: ModelReplicaSet = { name: 'young', size: 0, available: 0, at: 9 };
  #oldSets: ModelReplicaSet[];
  #violation = '';

  constructor(plan: RolloutPlan) {
    this.#plan = plan;
    this.#oldSets = plan.olds.map((size, at) => ({ name: `v${at}`, size, available: size, at }));
  }

  /** Returns the arguments for the learner's functions in the current state. */
  callArguments(): unknown[] {
    const build = ({ name, size, ...options }: ModelReplicaSet) =>
      createReplicaSet(name, size, options);
    return [createDeployment(this.#plan.rolling), build(this.#newSet), this.#oldSets.map(build)];
  }

  /** Makes Pods available, except for this round's injected failure. */
  updatePods(round: number): void {
    const failure = this.#plan.chance[round] ?? 0;
    const advance = (set: ModelReplicaSet, i: number): ModelReplicaSet => {
      if (failure === i + 1) return { ...set, available: Math.max(0, set.available - 1) };
      return failure === 4 ? set : { ...set, available: set.size };
    };
    this.#newSet = advance(this.#newSet, 0);
    this.#oldSets = this.#oldSets.map((set, i) => advance(set, i + 1));
  }

  /** Resizes the new ReplicaSet and returns whether its size changed. */
  grow(size: number): boolean {
    if (size === this.#newSet.size) return false;
    this.#applySizes(resize(this.#newSet, size), this.#oldSets);
    return true;
  }

  shrink(sizes: Record<string, number>): void {
    const olds = this.#oldSets.map((set) => resize(set, sizes[set.name] ?? set.size));
    this.#applySizes(this.#newSet, olds);
  }

  /** Returns `complete`, or a description of the first problem. */
  outcome(): string {
    const { replicas } = this.#plan.rolling;
    if (this.#violation) return this.#violation;
    const isComplete =
      this.#newSet.size === replicas && this.#oldSets.every(({ size }) => size === 0);
    return isComplete ? 'complete' : 'incomplete, even though all Pods eventually came up';
  }

  describeHistory(): string {
    const heading = `${describeRollingUpdate(this.#plan.rolling)}. After each step:`;
    return [heading, ...this.#history].join('\n');
  }

  #applySizes(newSet: ModelReplicaSet, olds: ModelReplicaSet[]): void {
    const { maxPods, minAvailable } = getLimits(this.#plan.rolling);
    const [before, after] = [getTotals(this.#newSet, this.#oldSets), getTotals(newSet, olds)];
    this.#history.push(
      [newSet, ...olds]
        .map((set) => `${set.name}: size ${set.size}, ${set.available} available`)
        .join('; '),
    );
    if (after.sizes > Math.max(maxPods, before.sizes))
      this.#violation ||= `more than ${maxPods} Pods`;
    if (after.available < Math.min(minAvailable, before.available))
      this.#violation ||= `fewer than ${minAvailable} available`;
    this.#newSet = newSet;
    this.#oldSets = olds;
  }
}

/** Resizes a ReplicaSet. Scaling down removes unavailable Pods first. */
function resize(set: ModelReplicaSet, size: number): ModelReplicaSet {
  return { ...set, size, available: Math.min(set.available, size) };
}

function getTotals(
  newSet: ModelReplicaSet,
  olds: readonly ModelReplicaSet[],
): { sizes: number; available: number } {
  const all = [newSet, ...olds];
  return { sizes: totalSize(all), available: all.reduce((sum, set) => sum + set.available, 0) };
}

/**
 * Advances all rollouts by one round: Pods come up, then either the new ReplicaSet grows or the old
 * ones shrink.
 */
export function runRound(rollouts: readonly Rollout[], round: number): void {
  for (const rollout of rollouts) rollout.updatePods(round);
  const sizes = callEach(newReplicaSetSize, rollouts.map(getArguments));
  const unchanged = rollouts.filter((rollout, i) => !rollout.grow(sizes[i]!));
  if (unchanged.length === 0) return;
  const oldSizes = callEach(oldReplicaSetSizes, unchanged.map(getArguments));
  for (const [i, rollout] of unchanged.entries()) rollout.shrink(oldSizes[i]!);
}

function getArguments(rollout: Rollout): unknown[] {
  return rollout.callArguments();
}
