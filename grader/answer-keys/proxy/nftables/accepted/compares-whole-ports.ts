// Compares ports as JSON, and uses short names that have to be escaped for nft.
import {
  type NftOperation,
  type NftRule,
  type ProxiedPort,
  type ProxyState,
  proxiedPorts,
} from 'course/kit';

export function balancingRules(port: ProxiedPort): NftRule[] {
  return [
    {
      match: { protocol: port.protocol },
      action: {
        type: 'dnat',
        mod: port.endpoints.length,
        to: Object.fromEntries(port.endpoints.map((e, i) => [i, e])),
      },
    },
  ];
}

export function fullSync(state: ProxyState): NftOperation[] {
  const ports = proxiedPorts(state);
  return [
    { op: 'add map', map: 'ips' },
    { op: 'add rule', chain: 'services', rule: { action: { type: 'vmap', map: 'ips' } } },
    { op: 'add map', map: 'empty' },
    { op: 'add chain', chain: 'refuse' },
    { op: 'add rule', chain: 'refuse', rule: { action: { type: 'reject' } } },
    {
      op: 'add rule',
      chain: 'service-endpoints-check',
      rule: { action: { type: 'vmap', map: 'empty' } },
    },
    ...ports.flatMap(add),
  ];
}

export function partialSync(before: ProxyState, after: ProxyState): NftOperation[] {
  const oldPorts = proxiedPorts(before);
  const newPorts = proxiedPorts(after);
  return [...minus(oldPorts, newPorts).flatMap(remove), ...minus(newPorts, oldPorts).flatMap(add)];
}

function chainName(port: ProxiedPort): string {
  return `service-${port.name.replace(':', '/')}`;
}

const up = (p: ProxiedPort) => p.endpoints.length > 0;
function add(p: ProxiedPort): NftOperation[] {
  if (!up(p))
    return p.destinations.map((key) => ({ op: 'add element', map: 'empty', key, goto: 'refuse' }));
  const chain = chainName(p);
  const ops: NftOperation[] = [{ op: 'add chain', chain }];
  for (const rule of balancingRules(p)) ops.push({ op: 'add rule', chain, rule });
  for (const key of p.destinations) ops.push({ op: 'add element', map: 'ips', key, goto: chain });
  return ops;
}

const sig = (p: ProxiedPort) => JSON.stringify(p);
function minus(a: ProxiedPort[], b: ProxiedPort[]) {
  const seen = new Set(b.map(sig));
  return a.filter((p) => !seen.has(sig(p)));
}

function remove(p: ProxiedPort): NftOperation[] {
  const ops: NftOperation[] = p.destinations.map((key) => ({
    op: 'delete element',
    map: up(p) ? 'ips' : 'empty',
    key,
  }));
  if (up(p)) ops.push({ op: 'delete chain', chain: chainName(p) });
  return ops;
}
