// The groups follow the order of the brief. Each test runs some loads, and rules.ts checks the same
// rules for all of them.
// @seed 1257633778
import { type PriorityLevel, seededRandom } from 'course/kit';
import { describe, it } from 'vitest';
import { FlowControl } from '#exercise/apiserver/flow-control';
import { advise, attachCalls, findLeak } from '#suite';
import { checkLoad } from './check-load.ts';
import type { Load, Phase, Sender } from './load.ts';
import { RuleViolation } from './rules.ts';

const level = (name: string, shares: number, maxWaiting = 400, maxWaitingPerFlow = 200) => ({
  name,
  shares,
  maxWaiting,
  maxWaitingPerFlow,
});
const [apps, users, nodes] = ['workload-low', 'global-default', 'node-high'];
const threeLevels = [level(apps, 100), level(nodes, 40), level(users, 20)];
const eightLevels = [
  level('system', 30),
  level('leader-election', 10),
  level('workload-high', 40),
  level('catch-all', 5),
  level('backups', 5),
  ...threeLevels.toReversed(),
];

const sender = (flow: string, level: string, concurrency: number, durationMs = 10): Sender => ({
  flow,
  level,
  concurrency,
  durationMs,
});
const crawler = (concurrency: number, durationMs = 10) =>
  sender('crawler', apps, concurrency, durationMs);
const quiet = (flow: string, level: string, durationMs = 10): Sender => ({
  ...sender(flow, level, 1, durationMs),
  pause: 13,
});
const flowPerRequest = (base: Sender): Sender => ({ ...base, hasFlowPerRequest: true });
const unthrottled = (base: Sender): Sender => ({ ...base, isUnthrottled: true });
const shopAndBlog = (concurrency: number) => [
  sender('shop', apps, concurrency),
  sender('blog', apps, concurrency),
];
const shop = quiet('shop', apps);
const lease = quiet('node-1', nodes);

const once = (...senders: Sender[]): Phase => ({ senders, requestCount: 0 });
const lasting = (requestCount: number, ...senders: Sender[]): Phase => ({ senders, requestCount });
const afterAnHour = (phase: Phase): Phase => ({ ...phase, afterIdleMs: 3_600_000 });
const busyFlows = (...senders: Sender[]): Phase => ({ senders, requestCount: 600, busy: 'flows' });
const busyLevels = (requestCount: number, ...senders: Sender[]): Phase => ({
  senders,
  requestCount,
  busy: 'levels',
});

function run(seats: number, levels: readonly PriorityLevel[], ...phases: Phase[]): void {
  checkLoad({ seats, levels, phases });
}

describe('Seats', () => {
  it('queues a request until a seat is free', () => {
    run(2, threeLevels, once(crawler(4)));
  });

  it('shares the same seats among all levels', () => {
    run(2, threeLevels, once(crawler(1), sender('ann', users, 2), sender('node-1', nodes, 1)));
  });

  it('gives every seat to a lone level, even if it has few shares', () => {
    run(6, threeLevels, once(sender('ann', users, 8)));
  });

  it('reuses a seat many times', () => {
    const both = [crawler(3, 25), sender('ann', users, 2)];
    run(3, threeLevels, lasting(30, ...both), afterAnHour(once(...both)));
  });
});

describe('Queue limits', () => {
  it('limits the waiting requests per flow', () => {
    run(1, [level(apps, 100, 8, 2)], once(crawler(5), sender('shop', apps, 2)));
  });

  it('limits the waiting requests per level', () => {
    run(1, [level(apps, 100, 3, 2)], once(flowPerRequest(crawler(6))));
  });

  it('gives a free seat to a level that has no room to wait', () => {
    run(2, [level(apps, 100, 0, 0)], once(crawler(3)), afterAnHour(once(crawler(3))));
  });

  it('applies the limits per level, even to flows with the same name', () => {
    const levels = [level(apps, 100, 2, 2), level(users, 20, 3, 2)];
    run(1, levels, once(crawler(4), sender('crawler', users, 3)));
  });

  it('frees up room when a request starts or is rejected', () => {
    run(1, [level(apps, 100, 8, 2)], lasting(10, crawler(4)));
    run(1, [level(apps, 100, 2, 2)], lasting(10, flowPerRequest(crawler(4))));
  });
});

describe('Fairness between flows', () => {
  it("doesn't make a quiet client wait behind a flood", () => {
    run(4, threeLevels, lasting(70, crawler(60), shop));
  });

  it("doesn't reject a quiet client instead of a flood", () => {
    run(1, [level(apps, 100, 4, 4)], once(crawler(5), shop));
    const floods = [crawler(12), sender('backup', apps, 12)];
    run(2, [level(apps, 100, 12, 8)], lasting(60, ...floods, shop, quiet('blog', apps)));
  });

  it('protects a quiet client from a slow flood or one with several senders', () => {
    run(4, threeLevels, lasting(70, crawler(60, 2000), shop));
    run(2, threeLevels, lasting(70, crawler(60), sender('backup', apps, 60), shop));
  });

  it("doesn't reward a flow for sending more", () => {
    run(2, threeLevels, busyFlows(crawler(100), ...shopAndBlog(12)));
    adviseOnShortQueues();
  });

  it("keeps serving a flow that sends faster than it's served", () => {
    // The flood's queue either keeps growing, hits the flow's limit, or hits the level's limit.
    for (const flooded of [
      level(apps, 100, 800, 700),
      level(apps, 100, 60, 16),
      level(apps, 100, 48),
    ])
      run(1, [flooded], busyFlows(...shopAndBlog(12), unthrottled(crawler(12))));
  });

  it("doesn't let an idle flow save up turns", () => {
    const before = [once(crawler(1)), lasting(80, sender('shop', apps, 3))];
    run(1, threeLevels, ...before, afterAnHour(lasting(60, crawler(60), shop)));
  });

  it("doesn't let a flow save up turns while other flows compete", () => {
    run(1, threeLevels, lasting(700, ...shopAndBlog(4)), busyFlows(...shopAndBlog(4), crawler(4)));
  });

  it("doesn't penalize a flow for the time it was alone", () => {
    const first = sender('shop', apps, 12);
    run(2, threeLevels, lasting(400, first), busyFlows(first, crawler(100)));
  });
});

describe('Fairness between levels', () => {
  const ann = (durationMs = 10) => sender('ann', users, 30, durationMs);

  it("gets a node's lease through a flood", () => {
    run(4, threeLevels, lasting(80, crawler(80), lease));
  });

  it("gets a lease through a flood that's slow or has many flow names", () => {
    run(4, threeLevels, lasting(80, crawler(80, 2000), lease));
    run(4, threeLevels, lasting(80, flowPerRequest(crawler(80)), lease));
  });

  it('serves every level, whatever its name', () => {
    run(1, threeLevels, lasting(110, sender('node-1', nodes, 100), quiet('ann', users)));
    run(1, threeLevels, lasting(60, ann(), sender('node-1', nodes, 30), shop));
  });

  it('divides seats among busy levels by their shares', () => {
    run(
      16,
      threeLevels,
      busyLevels(600, crawler(30), sender('node-1', nodes, 30), flowPerRequest(ann())),
    );
  });

  it('divides a single seat among busy levels by their shares', () => {
    run(1, [level(apps, 1), level(users, 5)], busyLevels(600, crawler(100), ann()));
  });

  it("doesn't give slow requests more seats", () => {
    const leases = flowPerRequest(sender('node', nodes, 40));
    run(8, threeLevels, busyLevels(900, sender('ann', users, 30, 100), leases));
  });

  it("keeps serving a level that sends faster than it's served", () => {
    const levels = [level(apps, 100), level(users, 100, 8, 8)];
    run(1, levels, busyLevels(600, crawler(4), unthrottled(sender('ann', users, 4))));
  });

  it("doesn't let an idle level save up turns", () => {
    const before = [once(crawler(1)), lasting(100, sender('node-1', nodes, 3))];
    run(1, threeLevels, ...before, afterAnHour(lasting(100, crawler(100), lease)));
  });

  it("doesn't let a level save up turns while other levels compete", () => {
    const rivals = [sender('node-1', nodes, 4), sender('ann', users, 4)];
    run(1, threeLevels, lasting(100, ...rivals), afterAnHour(lasting(60, crawler(4), lease)));
    run(1, threeLevels, lasting(200, ...rivals), busyLevels(600, ...rivals, crawler(4)));
  });

  it("doesn't penalize a level for the time it was alone", () => {
    run(1, threeLevels, lasting(200, ann()), busyLevels(600, ann(), crawler(30)));
  });
});

describe('Edge cases and cleanup', () => {
  it('handles requests that take no time', () => {
    const instant = crawler(100, 0);
    run(2, threeLevels, lasting(80, instant, quiet('shop', apps, 0), quiet('node-1', nodes, 0)));
    run(1, threeLevels, busyLevels(600, instant, sender('ann', users, 30, 0)));
  });

  it('serves a quiet level while seven others flood a few seats', () => {
    for (const [seats, quietIndex] of [
      [1, 0],
      [3, 6],
      [2, 7],
      [8, 6],
    ] as const) {
      const senders = eightLevels.map(({ name }, index) =>
        index === quietIndex ? quiet('ann', name) : sender('crawler', name, 12),
      );
      run(seats, eightLevels, lasting(120, ...senders));
    }
  });

  it('handles 6,400 waiting requests', () => {
    const jobs = Array.from({ length: 16 }, (_, i) => sender(`job-${i}`, apps, 402, 0));
    run(4, [level(apps, 100, 6400, 600)], once(...jobs));
  });

  it('keeps no state for flows that were served (rule 12)', () => {
    checkNoLeak('Each one waits, starts and finishes.', (id) => [
      arrival(id),
      ['finish', id - 1, id],
    ]);
  });

  it('keeps no state for flows that were rejected (rule 12)', () => {
    checkNoLeak('The seat is taken, so all but 4 are rejected.', (id) => [arrival(id)]);
  });

  it('handles all of these workloads at once', () => {
    for (let seed = 1; seed <= 8; seed++) checkLoad(randomLoad(seed));
  });
});

/**
 * A released solution breaks rule 9 under this load and has to keep passing, so this is only
 * advice.
 */
function adviseOnShortQueues(): void {
  try {
    run(1, threeLevels, busyFlows(...shopAndBlog(4), crawler(30)));
  } catch (error) {
    if (!(error instanceof RuleViolation)) throw error;
    advise(
      `Your flow control is unfair when shop and blog each keep 4 requests open, and crawler keeps 30. ${error.message} Check whether a flow with a short queue can keep jumping ahead.`,
    );
  }
}

type Call = readonly [string, ...unknown[]];

function arrival(id: number): Call {
  return ['arrive', { id, level: apps, flow: `job-${id}` }, id];
}

/**
 * Checks that no state is left behind after request 1 takes the only seat and 600 flows follow it.
 */
function checkNoLeak(description: string, callsFor: (id: number) => Call[]): void {
  const control = new FlowControl({ seats: 1, levels: [level(apps, 100, 4, 2)] });
  const calls = Array.from({ length: 600 }, (_, i) => callsFor(i + 2)).flat();
  attachCalls(() => [
    'The apiserver has 1 seat.',
    `600 flows send one request each. ${description}`,
  ]);
  const { size, cause } = findLeak(control, [arrival(1), ...calls], 1);
  if (size >= 500)
    throw new RuleViolation(
      12,
      `At most 5 requests are still open, but one of your maps, sets or arrays has ${size} entries.`,
      { cause },
    );
}

/**
 * Generates a random load from a fixed seed, so that verdicts don't depend on luck. No client is
 * quiet or busy, so only rules 1 to 7 apply.
 */
function randomLoad(seed: number): Load {
  const random = seededRandom(seed);
  const pick = <T>(options: readonly T[]): T => options[random.intn(options.length)]!;
  const levels = threeLevels.map(({ name, shares }) => {
    const maxWaiting = pick([0, 1, 3, 6]);
    return level(name, shares, maxWaiting, Math.min(maxWaiting, pick([1, 2, 6])));
  });
  const randomSender = (flow: string) =>
    sender(flow, pick(levels).name, 1 + random.intn(6), pick([0, 1, 10, 500]));
  const phase = () =>
    lasting(random.intn(12), ...['crawler', 'shop', 'blog', 'ann'].map(randomSender));
  return { seats: seed, levels, phases: [phase(), phase(), afterAnHour(phase())] };
}
