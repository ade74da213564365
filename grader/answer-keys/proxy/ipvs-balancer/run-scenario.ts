import { type RealServer, type Scheduler, VirtualServer } from '#exercise/proxy/ipvs-balancer';
import { attachCalls, type BatchStep, callAll } from '#suite';
import { countConnections, parseScenario, receiveResults, type Scenario } from './scenario.ts';

/**
 * Runs a scenario on the learner's virtual server and returns the real server chosen for each
 * packet.
 */
export function runScenario(scheduler: Scheduler, scenario: Scenario): unknown[] {
  return runAndAttachCalls(scheduler, scenario).answers;
}

/**
 * Runs a scenario and returns each real server's connection counts, such as `1 active, 2 ended`.
 */
export function connectionsAfter(scenario: Scenario): ScenarioResult['connections'] {
  return runAndAttachCalls('rr', scenario, '  realServers').connections;
}

/** Runs one scenario. A failure message shows its calls, followed by `extraLines`. */
function runAndAttachCalls(
  scheduler: Scheduler,
  scenario: Scenario,
  ...extraLines: string[]
): ScenarioResult {
  const [result] = runScenarios(scheduler, [scenario]);
  attachCalls(() => [
    [formatCalls(scheduler, scenario, result!.answers), ...extraLines].join('\n'),
  ]);
  return result!;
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
    answers: receiveResults(calls, values.slice(from, to)),
    connections: countConnections(values[to] as RealServer[]),
  }));
}

interface ScenarioResult {
  /** The real server chosen for each packet. */
  readonly answers: unknown[];
  readonly connections: Record<string, string>;
}

/** Formats a scenario as one call per line, with the result for each packet. */
export function formatCalls(
  scheduler: Scheduler,
  scenario: Scenario,
  answers: readonly unknown[],
): string {
  const remaining = [...answers];
  const lines = parseScenario(scenario).map(({ method, args }) => {
    const [first, weight] = args;
    if (method !== 'receive')
      return `${method}('${first}'${weight === undefined ? '' : `, ${weight}`})`;
    const { client, flag } = first as { client: string; flag?: string };
    return `receive({ client: '${client}'${flag ? `, flag: '${flag}'` : ''} }) -> ${remaining.shift()}`;
  });
  const shown = lines.length > 30 ? [...lines.slice(0, 10), '...', ...lines.slice(-10)] : lines;
  return [`new VirtualServer('${scheduler}')`, ...shown].join('\n  ');
}
