import type { Destination, ProxiedPort } from 'course/kit';
import {
  formatStep,
  type NftOutcome,
  type NftTable,
  natChain,
  renderKey,
  traceDestination,
} from '#nftables';
import { BrokenRule } from './broken-rule.ts';
import { explain } from './load.ts';
import { report, type Section } from './report.ts';

const maxRules = 8;
const maxListedEndpoints = 4;
const roundingError = 1e-9;

/** Numbers in the brief, for each way that a packet can go wrong. */
export type RuleNumbers = Readonly<Record<'dnat' | 'reject' | 'untouched' | 'cost', number>>;

/** A loaded table, the ports that it must serve, and how it came about. */
export interface Subject {
  readonly table: NftTable;
  readonly ports: readonly ProxiedPort[];
  readonly sections: readonly Section[];
}

interface Mistake {
  readonly kind: keyof RuleNumbers;
  readonly text: string;
  readonly outcome: NftOutcome;
}

/** Requires each packet to end up in the right places, by a short path. */
export function checkPackets(
  { table, ports, sections }: Subject,
  packets: readonly Destination[],
  rules: RuleNumbers,
): void {
  const owners = new Map(
    ports.flatMap((port) => port.destinations.map((each) => [renderKey(each), port])),
  );
  for (const packet of packets) {
    const port = owners.get(renderKey(packet));
    const outcomes = explain('Your table is too large.', () => traceDestination(table, packet));
    const mistake =
      findWrongOutcome(outcomes, ports, port) ??
      findUnevenShare(outcomes, port) ??
      findLongPath(outcomes);
    if (!mistake) continue;
    const path: Section = [
      'The packet was checked against:',
      () => mistake.outcome.path.map(formatStep),
    ];
    const unmatched = explainUnmatched(mistake, packet);
    // The path would only repeat the one nftables rule that the note explains.
    report(
      unmatched && mistake.outcome.path.length === 1 ? sections : [...sections, path],
      renderKey(packet),
    );
    throw new BrokenRule(
      `Rule ${rules[mistake.kind]}: A packet for ${renderKey(packet)} (${port?.name ?? 'not a Service port'}) ${mistake.text}.${unmatched || suggestCause(table, mistake)}`,
    );
  }
}

function findWrongOutcome(
  outcomes: readonly NftOutcome[],
  ports: readonly ProxiedPort[],
  port?: ProxiedPort,
): Mistake | undefined {
  const kind = expectedVerdict(port);
  const outcome = outcomes.find(
    ({ verdict, endpoint }) =>
      verdict !== kind || (endpoint && !port?.endpoints.includes(endpoint)),
  );
  if (!outcome) return undefined;
  const expected = {
    dnat: `go to one of the port's endpoints (${formatEndpoints(port?.endpoints ?? [])})`,
    reject: 'be rejected',
    untouched: 'be left untouched',
  }[kind];
  const owner = ports.find(({ endpoints }) => endpoints.some((each) => each === outcome.endpoint));
  const actual = {
    dnat: `sent to ${outcome.endpoint}${owner ? ` (an endpoint of ${owner.name})` : ''}`,
    reject: 'rejected',
    drop: 'silently dropped',
    untouched: 'left untouched',
  }[outcome.verdict];
  const chance =
    outcome.probability < 1 ? ` ${formatPercent(outcome.probability)} of the time` : '';
  return { kind, outcome, text: `must ${expected}, but it's ${actual}${chance}` };
}

function expectedVerdict(port?: ProxiedPort): 'dnat' | 'reject' | 'untouched' {
  if (!port) return 'untouched';
  return port.endpoints.length > 0 ? 'dnat' : 'reject';
}

function findUnevenShare(outcomes: readonly NftOutcome[], port?: ProxiedPort): Mistake | undefined {
  const endpoints = port?.endpoints ?? [];
  const fair = 1 / endpoints.length;
  const shares = endpoints.map((endpoint) =>
    outcomes
      .filter((each) => each.endpoint === endpoint)
      .reduce((sum, each) => sum + each.probability, 0),
  );
  const starved = shares.findIndex((share) => share < fair - roundingError);
  if (starved < 0) return undefined;
  const text = `must go to each endpoint ${formatPercent(fair)} of the time, but ${endpoints[starved]} gets ${formatPercent(shares[starved]!)}`;
  return { kind: 'dnat', outcome: outcomes.at(-1)!, text };
}

function findLongPath(outcomes: readonly NftOutcome[]): Mistake | undefined {
  const outcome = outcomes.findLast(({ path }) => path.length > maxRules);
  return (
    outcome && {
      kind: 'cost',
      outcome,
      text: `ends up in the right place, but is checked against ${outcome.path.length} nftables rules. The limit is ${maxRules}`,
    }
  );
}

/** Names the field that kept the packet from matching the only dnat on its path. */
function explainUnmatched({ kind, outcome }: Mistake, packet: Destination): string {
  const [step, ...others] = outcome.path.filter(({ rule }) => rule.action.type === 'dnat');
  if (kind !== 'dnat' || step?.result !== 'no match' || others.length > 0) return '';
  const { match = {} } = step.rule;
  const field = (['ip', 'protocol', 'port'] as const).find(
    (each) => match[each] !== undefined && match[each] !== packet[each],
  );
  return field
    ? ` Your dnat has match.${field} ${match[field]}, but the packet's ${field} is ${packet[field]}.`
    : '';
}

/** Points out causes that the packet's path can't show. */
function suggestCause({ chains }: NftTable, { kind, outcome }: Mistake): string {
  if (kind !== 'dnat') return '';
  if (chains.get(natChain)!.length === 0) return ` The chain ${natChain} is empty.`;
  const missed = outcome.path.find(({ result }) => result === 'not in the map')?.rule.action;
  if (missed?.type === 'dnat') {
    const keys = new Set(Object.keys(missed.to));
    let draw = 0;
    while (keys.has(String(draw))) draw++;
    return ` With mod ${missed.mod}, numgen can draw ${draw}, but the map has no entry ${draw}.`;
  }
  const step = outcome.path.find(({ result }) => result === outcome.endpoint);
  if (!step || chains.get(step.chain)!.at(-1) === step.rule) return '';
  return ` The packet doesn't get to the nftables rules that were appended to ${step.chain} later.`;
}

function formatEndpoints(endpoints: readonly string[]): string {
  const listed = endpoints.slice(0, maxListedEndpoints).join(', ');
  const rest = endpoints.length - maxListedEndpoints;
  return rest > 0 ? `${listed} and ${rest} more` : listed;
}

function formatPercent(share: number): string {
  return `${Number((100 * share).toFixed(2))}%`;
}
