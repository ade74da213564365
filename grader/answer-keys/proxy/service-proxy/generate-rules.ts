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
import { createService, createSlice, formatFixture, type ServiceFixture } from './objects.ts';
import { node, port, type RestoreResult } from './packets.ts';

type GeneratedRules = ProxyRules | readonly string[];

/**
 * Calls the learner's code. A failure message shows `call`, the `inputs` lines and the formatted
 * result.
 */
export function callLearner<Result>(
  call: string,
  inputs: readonly string[],
  run: () => Result,
  formatResult: (result: Result) => readonly string[] = () => [],
): Result {
  const description = [call, ...inputs.map((line) => `  ${line}`)].join('\n');
  attachCalls(() => [description]);
  const result = run();
  // A single entry, because folding would drop the earlier one, which holds the input.
  attachCalls(() => [[description, ...formatResult(result)].join('\n')]);
  return result;
}

/** Calls learner code that generates iptables rules. A failure lists them before the inputs. */
export function generateRules<Rules extends GeneratedRules>(
  call: string,
  inputs: readonly string[],
  run: () => Rules,
): Rules {
  const rules = callLearner(call, inputs, run);
  attachCalls(() => [
    [...formatRules(rules), formatSection(`Returned by ${call}`, inputs)].join('\n'),
  ]);
  return rules;
}

/** Generates and parses the iptables rules for a whole node. */
export function rulesFor(...fixtures: readonly ServiceFixture[]): RestoreResult {
  const run = () => iptablesRules(fixtures.map(createService), fixtures.map(createSlice), node);
  const call = 'iptablesRules(services, slices, node)';
  return restoreRules(
    callLearner(call, fixtures.map(formatFixture), run, (text) =>
      formatRules(extractGeneratedRules(text)),
    ),
  );
}

/** Parses the rules as iptables-restore would, or returns its error message. */
export function restoreRules(rules: ProxyRules | string): RestoreResult {
  try {
    return parseIptables(typeof rules === 'string' ? rules : restoreInput(rules));
  } catch (error) {
    if (!(error instanceof IptablesError)) throw error;
    return `iptables-restore rejects: ${error.problem}: ${error.text}`;
  }
}

/** Formats a Service port, showing only the fields that differ from the default `port`. */
export function formatPortInfo(info: ServicePortInfo): string {
  const defaults: Readonly<Record<string, unknown>> = { ...port };
  const overrides = Object.entries(info).filter(([key, value]) => defaults[key] !== value);
  const details = overrides.map(([key, value]) => `${key} ${value}`);
  return `port: ${[port.name, `${port.clusterIP}:${port.port}`, ...details].join(', ')}`;
}

/** Formats endpoints as a list of addresses. */
export function formatEndpoints(endpoints: readonly EndpointInfo[]): string {
  return endpoints.map(({ address }) => address).join(', ') || 'none';
}

function formatRules(rules: GeneratedRules): string[] {
  if (!('nat' in rules)) return [formatSection('Your iptables rules', rules)];
  // Order only matters within a chain, and EXT is the chain that treats senders differently.
  const isExternal = (rule: string) => Number(/^-A KUBE-EXT-/.test(rule));
  const sorted = rules.nat.toSorted((a, b) => isExternal(b) - isExternal(a));
  const nat = formatSection('Your iptables rules in nat', sorted);
  const filter = formatSection('Your iptables rules in filter', rules.filter);
  return rules.filter.length > 0 && sorted.length > 0 ? [filter, nat] : [nat, filter];
}

function formatSection(title: string, rules: readonly string[]): string {
  const text = rules.length === 0 ? `${title}: none` : [`${title}:`, ...rules].join('\n  ');
  return abbreviateChains(text);
}

/** Abbreviates the hashes in chain names, so that more iptables rules fit on the screen. */
export function abbreviateChains(text: string): string {
  return text.replace(/(KUBE-[A-Z]{3}-\w{3})\w{13}\b/g, '$1…');
}

/**
 * Extracts the generated rules from iptables-restore input, omitting the boilerplate that every
 * node has.
 */
function extractGeneratedRules(text: string): ProxyRules {
  const boilerplate = new Set(restoreInput({ nat: [], filter: [] }).split('\n'));
  const generatedIn = (table = '') => {
    return table.split('\n').filter((line) => line.startsWith('-A') && !boilerplate.has(line));
  };
  const [filter, nat] = text.split('*nat');
  return { nat: generatedIn(nat), filter: generatedIn(filter) };
}
