import { expect } from 'vitest';
import { type RealServer, type Scheduler, VirtualServer } from '#exercise/proxy/ipvs-balancer';
import { attachCalls, type BatchStep, callAll } from '#suite';
import { describePacket } from './describe-packet.ts';
import {
  type Call,
  countConnections,
  parseScenario,
  receiveResults,
  type Scenario,
} from './scenario.ts';

/**
 * Runs a scenario on the learner's virtual server, and checks which real server gets each of the
 * last `expected.length` packets.
 */
export function expectServers(
  scheduler: Scheduler,
  scenario: Scenario,
  expected: readonly unknown[],
): void {
  checkServers(runScenarios(scheduler, [scenario])[0]!, expected);
}

/** Runs a scenario and checks each real server's connection counts, such as `1 active, 2 ended`. */
export function expectConnections(
  scenario: Scenario,
  expected: ScenarioResult['connections'],
  note: string,
): void {
  checkConnections(runScenarios('rr', [scenario])[0]!, expected, note);
}

/** A failure shows the calls up to the first packet that went to the wrong server. */
export function checkServers(result: ScenarioResult, expected: readonly unknown[]): void {
  const { scheduler, calls, answers } = result;
  const skipped = answers.length - expected.length;
  const wrong = answers.findIndex((answer, i) => i >= skipped && answer !== expected[i - skipped]);
  if (wrong < 0) return;
  const packet = calls.filter(({ method }) => method === 'receive')[wrong]!;
  const untilWrong = calls.slice(0, calls.indexOf(packet) + 1);
  attachCalls(() => formatCalls({ ...result, calls: untilWrong }));
  expect(
    answers[wrong],
    `${describePacket(scheduler, untilWrong)} Compared: the result of the last call to receive`,
  ).toBe(expected[wrong - skipped]);
}

export function checkConnections(
  result: ScenarioResult,
  expected: ScenarioResult['connections'],
  note: string,
): void {
  attachCalls(() => formatCalls(result));
  expect(
    result.connections,
    `${note} Compared: each server's connections after the last call`,
  ).toEqual(expected);
}

/**
 * Runs each scenario on its own virtual server, all in one sandbox round trip, and reads the final
 * connection counts.
 */
export function runScenarios(
  scheduler: Scheduler,
  scenarios: readonly Scenario[],
): ScenarioResult[] {
  const steps: BatchStep[] = [];
  const ranges = scenarios.map((scenario) => {
    const calls = parseScenario(scenario);
    const on = steps.length;
    steps.push(
      { new: VirtualServer, args: [scheduler] },
      ...calls.map((call) => ({ on, ...call })),
      { on, get: 'realServers' },
    );
    return { calls, from: on + 1, to: steps.length - 1 };
  });
  const values = callAll(steps);
  return ranges.map(({ calls, from, to }) => ({
    scheduler,
    calls,
    answers: receiveResults(calls, values.slice(from, to)),
    connections: countConnections(values[to] as RealServer[]),
  }));
}

interface ScenarioResult {
  readonly scheduler: Scheduler;
  readonly calls: readonly Call[];
  /** The real server chosen for each packet. */
  readonly answers: unknown[];
  readonly connections: Record<string, string>;
}

/** Formats a scenario as one call per line, with the result for each packet. */
function formatCalls({ scheduler, calls, answers }: ScenarioResult): string[] {
  const remaining = [...answers];
  const lines = calls.map(({ method, args }) => {
    const [first, weight] = args;
    if (method !== 'receive')
      return `${method}('${first}'${weight === undefined ? '' : `, ${weight}`})`;
    const { client, flag } = first as { client: string; flag?: string };
    return `receive({ client: '${client}'${flag ? `, flag: '${flag}'` : ''} }) -> ${remaining.shift()}`;
  });
  const shown = lines.length > 30 ? [...lines.slice(0, 10), '...', ...lines.slice(-10)] : lines;
  return [`new VirtualServer('${scheduler}')`, ...shown];
}
