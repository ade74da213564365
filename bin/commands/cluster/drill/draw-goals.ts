import { type Random, seededRandom } from 'course/kit';
import { type Domain, type Goal, isInDomain } from '../../../../cluster/index.ts';

/** A domain's goals that haven't been drawn yet. */
interface Pool {
  readonly weight: number;
  goals: readonly Goal[];
}

/**
 * Randomly draws `count` goals, or as many as the domains have. Each domain gets a share
 * proportional to its weight, and the others make up for one that has too few. Within those shares,
 * repair and build goals are kept balanced. The same seed returns the same goals in the same order.
 */
export function drawGoals(
  goals: readonly Goal[],
  domains: readonly Domain[],
  count: number,
  seed: number,
): Goal[] {
  const random = seededRandom(seed);
  const takeOne = (from: Goal[]) =>
    from.length > 0 ? from.splice(random.intn(from.length), 1) : [];
  const pools = domains.map((domain) => ({
    weight: domain.weight,
    goals: goals.filter((goal) => isInDomain(goal, domain)),
  }));
  const drawn: Goal[] = [];
  while (drawn.length < count) {
    const nonEmpty = pools.filter((pool) => pool.goals.length > 0);
    if (nonEmpty.length === 0) break;
    for (const pool of allocateSlots(nonEmpty, count - drawn.length, random)) {
      const taken = takeOne(filterRarestKind(pool.goals, drawn));
      pool.goals = pool.goals.filter((goal) => !taken.includes(goal));
      drawn.push(...taken);
    }
  }
  return [...drawn].flatMap(() => takeOne(drawn));
}

function filterRarestKind(goals: readonly Goal[], drawn: readonly Goal[]): Goal[] {
  const countDrawn = ({ kind }: Goal) => drawn.filter((each) => each.kind === kind).length;
  const minCount = Math.min(...goals.map(countDrawn));
  return goals.filter((goal) => countDrawn(goal) === minCount);
}

/**
 * Assigns slots to pools by systematic sampling: a share of 1.5 slots yields one or two, and 1.5 on
 * average. That way a low-weight domain also appears in short drills.
 */
function allocateSlots(pools: readonly Pool[], slots: number, random: Random): Pool[] {
  const wheel = pools.flatMap((pool) => Array<Pool>(pool.weight).fill(pool));
  const start = random.intn(wheel.length);
  return Array.from(
    { length: slots },
    (_, slot) => wheel[Math.floor((start + slot * wheel.length) / slots)] as Pool,
  );
}
