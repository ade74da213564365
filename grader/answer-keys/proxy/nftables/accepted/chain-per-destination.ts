// Ignores port names: each destination has its own chain, and each protocol its own maps.
// It rewrites the shared chains in every transaction.
import {
  type Destination,
  deepEqual,
  type NftOperation,
  type NftRule,
  type ProxiedPort,
  type ProxyState,
  proxiedPorts,
} from 'course/kit';

type Routes = Map<string, { key: Destination; map: string; rules: NftRule[] }>;

export function balancingRules({ protocol, endpoints }: ProxiedPort): NftRule[] {
  const to = [...endpoints, ...endpoints].reverse();
  return [{ match: { protocol }, action: { type: 'dnat', mod: to.length, to: { ...to } } }];
}

export function fullSync(state: ProxyState): NftOperation[] {
  return [...setUp(), ...change(new Map(), listRoutes(state))];
}

export function partialSync(before: ProxyState, after: ProxyState): NftOperation[] {
  const ops = [...change(listRoutes(before), listRoutes(after))];
  return ops.length > 0 ? [...setUp(), ...ops] : [];
}

function* setUp(): Generator<NftOperation> {
  for (const [kind, chain] of Object.entries({ up: 'services', down: 'service-endpoints-check' })) {
    yield { op: 'flush chain', chain };
    for (const protocol of ['sctp', 'udp', 'tcp'] as const) {
      const map = `${kind}-${protocol}`;
      yield { op: 'add map', map };
      yield { op: 'add rule', chain, rule: { match: { protocol }, action: { type: 'vmap', map } } };
    }
  }
}

function listRoutes(state: ProxyState): Routes {
  const routes: Routes = new Map();
  for (const port of proxiedPorts(state)) {
    const isUp = port.endpoints.length > 0;
    const map = `${isUp ? 'up' : 'down'}-${port.protocol}`;
    const rules: NftRule[] = isUp ? balancingRules(port) : [{ action: { type: 'reject' } }];
    for (const key of port.destinations)
      routes.set(`${key.protocol}/${key.ip}/${key.port}`, { key, map, rules });
  }
  return routes;
}

function* change(from: Routes, to: Routes): Generator<NftOperation> {
  for (const chain of new Set([...from.keys(), ...to.keys()])) {
    const [old, next] = [from.get(chain), to.get(chain)];
    if (deepEqual(old, next)) continue;
    if (old) yield { op: 'delete element', map: old.map, key: old.key };
    if (!next) {
      yield { op: 'delete chain', chain };
      continue;
    }
    yield { op: old ? 'flush chain' : 'add chain', chain };
    for (const rule of next.rules) yield { op: 'add rule', chain, rule };
    yield { op: 'add element', map: next.map, key: next.key, goto: chain };
  }
}
