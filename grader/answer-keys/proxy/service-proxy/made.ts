import {
  type EndpointInfo,
  IptablesError,
  type ProxyRules,
  parseIptables,
  restoreInput,
  type ServicePortInfo,
} from 'course/kit';
import { iptablesRules } from '#exercise/proxy/service-proxy';
import { attachCalls } from '#suite';
import { type Plan, serviceOf, sliceOf, tellPlan } from './objects.ts';
import { node, port, type Restored } from './packets.ts';

type Made = ProxyRules | readonly string[];

/** Calls the learner's code. A failure tells that by `call` and the lines of `given`, then the result by `tell`. */
export function called<Result>(
  call: string,
  given: readonly string[],
  make: () => Result,
  tell: (result: Result) => readonly string[] = () => [],
): Result {
  const asked = [call, ...given.map((line) => `  ${line}`)].join('\n');
  attachCalls(() => [asked]);
  const result = make();
  attachCalls(() => [asked, ...tell(result)]);
  return result;
}

/** Has rules made; a failure tells them one a line. */
export function made<Rules extends Made>(
  call: string,
  given: readonly string[],
  make: () => Rules,
): Rules {
  return called(call, given, make, tellRules);
}

/** The rules of a whole node. */
export function rulesFor(...plans: readonly Plan[]): Restored {
  const make = () => iptablesRules(plans.map(serviceOf), plans.map(sliceOf), node);
  const call = 'iptablesRules(services, slices, node)';
  return restored(called(call, plans.map(tellPlan), make, (text) => tellRules(ownRules(text))));
}

export function restored(rules: ProxyRules | string): Restored {
  try {
    return parseIptables(typeof rules === 'string' ? rules : restoreInput(rules));
  } catch (error) {
    if (!(error instanceof IptablesError)) throw error;
    return `iptables-restore rejects: ${error.problem}: ${error.text}`;
  }
}

/** A port by what is not as in `port`. */
export function tellPort(info: ServicePortInfo): string {
  const usual: Readonly<Record<string, unknown>> = { ...port };
  const special = Object.entries(info).filter(([key, value]) => usual[key] !== value);
  const told = special.map(([key, value]) => `${key} ${value}`);
  return `port: ${[port.name, `${port.clusterIP}:${port.port}`, ...told].join(', ')}`;
}

/** Endpoints by their addresses. */
export function tellEndpoints(endpoints: readonly EndpointInfo[]): string {
  return endpoints.map(({ address }) => address).join(', ') || 'none';
}

function tellRules(rules: Made): string[] {
  if (!('nat' in rules)) return [listed('Your iptables rules', rules)];
  return [
    listed('Your iptables rules in nat', rules.nat),
    listed('Your iptables rules in filter', rules.filter),
  ];
}

function listed(title: string, rules: readonly string[]): string {
  return rules.length === 0 ? `${title}: none` : [`${title}:`, ...rules].join('\n  ');
}

/** What is in the text for one node and not the same on all. */
function ownRules(text: string): ProxyRules {
  const given = new Set(restoreInput({ nat: [], filter: [] }).split('\n'));
  const own = (table = '') => {
    return table.split('\n').filter((line) => line.startsWith('-A') && !given.has(line));
  };
  const [filter, nat] = text.split('*nat');
  return { nat: own(nat), filter: own(filter) };
}
