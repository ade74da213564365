// Describes the table for each state, and sends the difference. Some of its names are nft keywords.
import {
  type Destination,
  deepEqual,
  hex,
  type NftOperation,
  type NftRule,
  type ProxiedPort,
  type ProxyState,
  proxiedPorts,
  sha256,
} from 'course/kit';

interface Table {
  chains: Map<string, NftRule[]>;
  elements: Map<string, { map: string; key: Destination; goto: string }>;
}

export function balancingRules({ protocol, endpoints }: ProxiedPort): NftRule[] {
  return [{ match: { protocol }, action: { type: 'dnat', mod: endpoints.length, to: endpoints } }];
}

export function fullSync(state: ProxyState): NftOperation[] {
  return [
    { op: 'add map', map: 'dnat' },
    { op: 'add map', map: 'reject' },
    ...diff({ chains: new Map(), elements: new Map() }, plan(state)),
  ];
}

export function partialSync(before: ProxyState, after: ProxyState): NftOperation[] {
  return diff(plan(before), plan(after));
}

function plan(state: ProxyState): Table {
  const { chains, elements }: Table = { chains: new Map(), elements: new Map() };
  chains.set('services', [{ action: { type: 'vmap', map: 'dnat' } }]);
  chains.set('service-endpoints-check', [{ action: { type: 'vmap', map: 'reject' } }]);
  for (const port of proxiedPorts(state)) {
    const isUp = port.endpoints.length > 0;
    const goto = isUp ? `c${hex(sha256(port.name))}` : 'reject';
    chains.set(goto, isUp ? balancingRules(port) : [{ action: { type: 'reject' } }]);
    for (const key of port.destinations)
      elements.set(JSON.stringify([key, goto]), { map: isUp ? 'dnat' : 'reject', key, goto });
  }
  return { chains, elements };
}

function diff(from: Table, to: Table): NftOperation[] {
  const ops: NftOperation[] = [];
  for (const [chain, rules] of to.chains) {
    if (deepEqual(from.chains.get(chain), rules)) continue;
    ops.push({ op: 'add chain', chain }, { op: 'flush chain', chain });
    for (const rule of rules) ops.push({ op: 'add rule', chain, rule });
  }
  for (const [id, element] of from.elements)
    if (!to.elements.has(id)) ops.push({ op: 'delete element', ...element });
  for (const [id, element] of to.elements)
    if (!from.elements.has(id)) ops.push({ op: 'add element', ...element });
  for (const chain of from.chains.keys())
    if (!to.chains.has(chain)) ops.push({ op: 'delete chain', chain });
  return ops;
}
