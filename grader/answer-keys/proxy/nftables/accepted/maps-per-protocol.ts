// Has two maps per protocol, balances with two rules, and gives rejected ports their own chains.
import {
  type Destination,
  type NftOperation,
  type NftRule,
  type ProxiedPort,
  type ProxyState,
  proxiedPorts,
} from 'course/kit';

export function balancingRules(port: ProxiedPort): NftRule[] {
  const [first, ...rest] = port.endpoints;
  const match = { protocol: port.protocol };
  const rules: NftRule[] = [
    { match, action: { type: 'dnat', mod: rest.length + 1, to: { 0: first! } } },
  ];
  if (rest.length)
    rules.push({
      match,
      action: { type: 'dnat', mod: rest.length, to: Object.fromEntries(rest.entries()) },
    });
  return rules;
}

const mapOf = (p: ProxiedPort) => `${p.endpoints.length ? 'live' : 'dead'}-${p.protocol}`;
function add(p: ProxiedPort): NftOperation[] {
  const chain = chainName(p);
  const rules: NftRule[] = p.endpoints.length
    ? balancingRules(p)
    : [{ action: { type: 'reject' } }];
  return [
    { op: 'add chain', chain },
    ...rules.map((rule): NftOperation => ({ op: 'add rule', chain, rule })),
    ...p.destinations.map(
      (key): NftOperation => ({ op: 'add element', map: mapOf(p), key, goto: chain }),
    ),
  ];
}

function remove(p: ProxiedPort): NftOperation[] {
  return [
    ...p.destinations.map((key): NftOperation => ({ op: 'delete element', map: mapOf(p), key })),
    { op: 'delete chain', chain: chainName(p) },
  ];
}

export function fullSync(state: ProxyState): NftOperation[] {
  const ops: NftOperation[] = [];
  for (const protocol of ['tcp', 'udp', 'sctp'] as const)
    for (const [kind, chain] of [
      ['live', 'services'],
      ['dead', 'service-endpoints-check'],
    ] as const) {
      const map = `${kind}-${protocol}`;
      ops.push(
        { op: 'add map', map },
        { op: 'add rule', chain, rule: { match: { protocol }, action: { type: 'vmap', map } } },
      );
    }
  return ops.concat(proxiedPorts(state).flatMap(add));
}

const sig = (p: ProxiedPort) =>
  JSON.stringify([p.name, p.destinations.map(destinationId), p.endpoints]);
function minus(a: ProxiedPort[], b: ProxiedPort[]) {
  const seen = new Set(b.map(sig));
  return a.filter((p) => !seen.has(sig(p)));
}

export function partialSync(before: ProxyState, after: ProxyState): NftOperation[] {
  const a = proxiedPorts(before),
    b = proxiedPorts(after);
  return [...minus(a, b).flatMap(remove), ...minus(b, a).flatMap(add)];
}

function chainName(port: ProxiedPort): string {
  return `service-${port.name.replace(':', '/')}`;
}

function destinationId({ ip, protocol, port }: Destination): string {
  return `${ip} . ${protocol} . ${port}`;
}
