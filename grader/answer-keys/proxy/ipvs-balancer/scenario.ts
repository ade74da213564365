import type { Packet, RealServer, RealServers } from '#exercise/proxy/ipvs-balancer';

/**
 * Comma-separated operations on a virtual server: `add a 2`, `update a 0`, `delete a`, `SYN 1`,
 * `ACK 1`, `FIN 1`, `expire 1`. Real servers are letters. A client is a full address, or just a
 * port on 10.1.0.1. `SYN 1-3` is short for `SYN 1, SYN 2, SYN 3`.
 */
export type Scenario = string;

/** The virtual server methods that a scenario calls. */
interface ScenarioTarget extends RealServers {
  receive(packet: Packet): string | undefined;
  expire(client: string): void;
}

/** A method call on a virtual server. */
export interface Call {
  readonly method: string;
  readonly args: readonly unknown[];
}

/** Parses a scenario into method calls. */
export function parseScenario(scenario: Scenario): Call[] {
  return scenario.split(', ').flatMap((step) => {
    const [operation = '', target = '', weight] = step.split(' ');
    const [first, last = first] = target.split('-');
    if (first === last) return [parseStep(operation, target, weight)];
    const count = Number(last) - Number(first) + 1;
    return Array.from({ length: count }, (_, i) => parseStep(operation, String(Number(first) + i)));
  });
}

function parseStep(operation: string, target: string, weight?: string): Call {
  if (weight !== undefined || operation === 'delete')
    return {
      method: `${operation}RealServer`,
      args: [target, ...(weight ? [Number(weight)] : [])],
    };
  const client = target.includes('.') ? target : `10.1.0.1:${target}`;
  if (operation === 'expire') return { method: operation, args: [client] };
  return {
    method: 'receive',
    args: [operation === 'ACK' ? { client } : { client, flag: operation }],
  };
}

/** Returns the results of the `receive` calls only. */
export function receiveResults(calls: readonly Call[], results: readonly unknown[]): unknown[] {
  return results.filter((_, i) => calls[i]!.method === 'receive');
}

/** Formats each real server's connection counts as `1 active, 2 ended`. */
export function countConnections(list: readonly RealServer[]): Record<string, string> {
  return Object.fromEntries(
    list.map(({ address, activeConn, inactiveConn }) => [
      address,
      `${activeConn} active, ${inactiveConn} ended`,
    ]),
  );
}

/**
 * Runs a scenario directly, outside the sandbox, and returns the real server chosen for each
 * packet.
 */
export function runLocally(server: ScenarioTarget, scenario: Scenario): unknown[] {
  const calls = parseScenario(scenario);
  const results = calls.map(({ method, args }) =>
    Reflect.apply(Reflect.get(server, method), server, args),
  );
  return receiveResults(calls, results);
}

/**
 * Runs a scenario and formats the chosen servers on one line, with `-` for none. Only for tests
 * that learners never see.
 */
export function runAndFormat(server: ScenarioTarget, scenario: Scenario): string {
  return runLocally(server, scenario)
    .map((chosen) => chosen ?? '-')
    .join(' ');
}
