import type { Destination, NftRule } from 'course/kit';
import { NftError } from './nft-error.ts';
import { renderKey, renderRule } from './render.ts';
import { filterChain, type NftTable, natChain } from './table.ts';

/** A rule that a packet passed, whether or not it matched. */
export interface NftStep {
  readonly chain: string;
  readonly rule: NftRule;
  /** Such as `no match`, `goto reject-chain` or `10.244.0.5:8080`. */
  readonly result: string;
}

/** One thing that can happen to a connection's first packet. */
export interface NftOutcome {
  readonly verdict: 'dnat' | 'reject' | 'drop' | 'untouched';
  /** The new `ip:port`, if the verdict is `dnat`. */
  readonly endpoint?: string;
  readonly probability: number;
  /** The rules that it passed, apart from the fixed ones in the base chains. */
  readonly path: readonly NftStep[];
}

/** Limits the steps in all of a packet's paths together, because the table comes from a learner. */
const maxSteps = 2_000_000;

/**
 * Returns every possible outcome for a new connection. Several may have the same endpoint. Throws an
 * NftError if there's too much to list.
 */
export function traceDestination(table: NftTable, packet: Destination): NftOutcome[] {
  let steps = 0;
  const countSteps = (count: number): void => {
    steps += count;
    if (steps > maxSteps)
      throw new NftError(`The paths for ${renderKey(packet)} are too many and too long to trace.`);
  };
  const tracer = { table, countSteps };
  return walk(tracer, natChain, packet, [], 1).flatMap((nat) => {
    if (nat.verdict === 'drop') return nat;
    const translated = nat.endpoint ? translate(packet, nat.endpoint) : packet;
    return walk(tracer, filterChain, translated, [...nat.path], nat.probability).map((filter) =>
      filter.verdict === 'untouched' ? { ...nat, path: filter.path } : filter,
    );
  });
}

/** Formats a step as its chain, its rule in nft's syntax, and the result. */
export function formatStep({ chain, rule, result }: NftStep): string {
  const text = `${chain}: ${renderRule(rule)}`;
  return text.endsWith(result) ? text : `${text} -> ${result}`;
}

interface Tracer {
  readonly table: NftTable;
  readonly countSteps: (count: number) => void;
}

/** Follows a packet from the top of a chain, appending to `path`. */
function walk(
  tracer: Tracer,
  chain: string,
  packet: Destination,
  path: NftStep[],
  share: number,
): NftOutcome[] {
  const { table, countSteps } = tracer;
  const outcomes: NftOutcome[] = [];
  let probability = share;
  for (const rule of table.chains.get(chain)!) {
    countSteps(1);
    const pathTo = (result: string): NftStep[] => [...path, { chain, rule, result }];
    const action = resolveAction(table, rule, packet);
    if (action?.type === 'goto')
      return [
        ...outcomes,
        ...walk(tracer, action.chain, packet, pathTo(`goto ${action.chain}`), probability),
      ];
    if (action?.type === 'reject' || action?.type === 'drop')
      return [...outcomes, { verdict: action.type, probability, path: pathTo(action.type) }];
    if (action?.type === 'dnat') {
      const drawn = Object.entries(action.to).filter(([n]) => Number(n) < action.mod);
      countSteps(drawn.length * path.length);
      for (const [, endpoint] of drawn)
        outcomes.push({
          verdict: 'dnat',
          endpoint,
          probability: probability / action.mod,
          path: pathTo(endpoint),
        });
      if (drawn.length === action.mod) return outcomes;
      probability *= 1 - drawn.length / action.mod;
    }
    path.push({ chain, rule, result: action ? 'not in the map' : 'no match' });
  }
  return [...outcomes, { verdict: 'untouched', probability, path }];
}

/** Returns the action if the rule matches. A `vmap` that finds the packet becomes a `goto`. */
function resolveAction(
  table: NftTable,
  { match, action }: NftRule,
  packet: Destination,
): NftRule['action'] | undefined {
  const { ip = packet.ip, protocol = packet.protocol, port = packet.port } = match ?? {};
  if (ip !== packet.ip || protocol !== packet.protocol || port !== packet.port) return undefined;
  const chain = action.type === 'vmap' && table.maps.get(action.map)!.get(renderKey(packet));
  return chain ? { type: 'goto', chain } : action;
}

function translate({ protocol }: Destination, endpoint: string): Destination {
  const [ip, port] = endpoint.split(':');
  return { ip: ip!, protocol, port: Number(port) };
}
