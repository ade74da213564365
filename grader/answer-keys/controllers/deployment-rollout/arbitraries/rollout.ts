import fc from 'fast-check';
import { newReplicaSetSize, oldReplicaSetSizes } from '#exercise/controllers/deployment-rollout';
import { callEach } from '../call-each.ts';
import { createDeployment, createReplicaSet } from '../objects.ts';
import { addSizes, findLimits, type Group, type Rolling } from './model.ts';
import { canRoll, describeRolling } from './moments.ts';

/** What happens to a rollout. */
interface Run {
  readonly rolling: Rolling;
  /** Sizes of the old ReplicaSets. */
  readonly olds: readonly number[];
  /** For each turn at first, whose Pod does not come up or breaks. */
  readonly chance: readonly number[];
}

const amount = fc.constantFrom<string | number>(0, 1, 2, '25%', '100%');

/** Few Pods, so that a rollout is short, and eight turns in which Pods can break. */
export const anyRun: fc.Arbitrary<Run> = fc.record({
  rolling: fc
    .record({
      replicas: fc.integer({ min: 0, max: 5 }),
      surge: amount,
      unavailable: amount,
    })
    .filter(canRoll),
  olds: fc.array(fc.integer({ min: 0, max: 4 }), { minLength: 1, maxLength: 2 }),
  chance: fc.array(fc.integer({ min: 0, max: 4 }), { minLength: 8, maxLength: 8 }),
});

/** A rollout whose Pods come up, or break at first, from turn to turn. */
export class Rollout {
  readonly #run: Run;
  readonly #story: string[] = [];
  #young: Group = { name: 'young', size: 0, available: 0, at: 9 };
  #olds: Group[];
  #broken = '';

  constructor(run: Run) {
    this.#run = run;
    this.#olds = run.olds.map((size, at) => ({ name: `v${at}`, size, available: size, at }));
  }

  /** What to ask the learner's functions at this moment. */
  question(): unknown[] {
    const build = ({ name, size, ...wish }: Group) => createReplicaSet(name, size, wish);
    return [createDeployment(this.#run.rolling), build(this.#young), this.#olds.map(build)];
  }

  /** Pods come up; in the first turns some do not, and one breaks. */
  live(turn: number): void {
    const chance = this.#run.chance[turn] ?? 0;
    const up = (group: Group, i: number): Group => {
      if (chance === i + 1) return { ...group, available: Math.max(0, group.available - 1) };
      return chance === 4 ? group : { ...group, available: group.size };
    };
    this.#young = up(this.#young, 0);
    this.#olds = this.#olds.map((each, i) => up(each, i + 1));
  }

  /** The new one gets this size. Says whether that is a change. */
  grow(size: number): boolean {
    if (size === this.#young.size) return false;
    this.#become(resize(this.#young, size), this.#olds);
    return true;
  }

  shrink(sizes: Record<string, number>): void {
    const olds = this.#olds.map((each) => resize(each, sizes[each.name] ?? each.size));
    this.#become(this.#young, olds);
  }

  /** `complete`, or what went wrong first. */
  end(): string {
    const { replicas } = this.#run.rolling;
    if (this.#broken) return this.#broken;
    const done = this.#young.size === replicas && this.#olds.every(({ size }) => size === 0);
    return done ? 'complete' : 'incomplete, even though all Pods eventually came up';
  }

  story(): string {
    const begin = `${describeRolling(this.#run.rolling)}. After each step:`;
    return [begin, ...this.#story].join('\n');
  }

  #become(young: Group, olds: Group[]): void {
    const { most, least } = findLimits(this.#run.rolling);
    const [before, after] = [addUp(this.#young, this.#olds), addUp(young, olds)];
    this.#story.push(
      [young, ...olds]
        .map((each) => `${each.name}: size ${each.size}, ${each.available} available`)
        .join('; '),
    );
    if (after.sizes > Math.max(most, before.sizes)) this.#broken ||= `more than ${most} Pods`;
    if (after.available < Math.min(least, before.available))
      this.#broken ||= `fewer than ${least} available`;
    this.#young = young;
    this.#olds = olds;
  }
}

/** A ReplicaSet that shrinks lets go first what is not available. */
function resize(group: Group, size: number): Group {
  return { ...group, size, available: Math.min(group.available, size) };
}

function addUp(young: Group, olds: readonly Group[]): { sizes: number; available: number } {
  const all = [young, ...olds];
  return { sizes: addSizes(all), available: all.reduce((sum, each) => sum + each.available, 0) };
}

/** One turn of all rollouts together: Pods live, then the new one grows or the old ones shrink. */
export function takeTurn(rollouts: readonly Rollout[], turn: number): void {
  for (const rollout of rollouts) rollout.live(turn);
  const sizes = callEach(newReplicaSetSize, rollouts.map(askRollout));
  const still = rollouts.filter((rollout, i) => !rollout.grow(sizes[i]!));
  if (still.length === 0) return;
  const answers = callEach(oldReplicaSetSizes, still.map(askRollout));
  for (const [i, rollout] of still.entries()) rollout.shrink(answers[i]!);
}

function askRollout(rollout: Rollout): unknown[] {
  return rollout.question();
}
