// The code from the hints, put together as they describe.
import {
  type NftOperation,
  type NftRule,
  type ProxiedPort,
  type ProxyState,
  proxiedPorts,
} from 'course/kit';

export function balancingRules(port: ProxiedPort): NftRule[] {
  const { protocol, endpoints } = port;
  const mod = endpoints.length;
  const to = Object.fromEntries(endpoints.entries());
  return [{ match: { protocol }, action: { type: 'dnat', mod, to } }];
}

export function fullSync(state: ProxyState): NftOperation[] {
  const ports = proxiedPorts(state);
  return [
    ...addLookup('services', 'service-ips'),
    ...addLookup('service-endpoints-check', 'no-endpoints'),
    { op: 'add chain', chain: 'reject-chain' },
    { op: 'add rule', chain: 'reject-chain', rule: { action: { type: 'reject' } } },
    ...ports.flatMap(addPort),
  ];
}

export function partialSync(before: ProxyState, after: ProxyState): NftOperation[] {
  const oldPorts = proxiedPorts(before);
  const newPorts = proxiedPorts(after);
  return [
    ...subtract(oldPorts, newPorts).flatMap(deletePort),
    ...subtract(newPorts, oldPorts).flatMap(addPort),
  ];
}

function addLookup(chain: string, map: string): NftOperation[] {
  const rule: NftRule = { action: { type: 'vmap', map } };
  return [
    { op: 'add map', map },
    { op: 'add rule', chain, rule },
  ];
}

function addPort(port: ProxiedPort): NftOperation[] {
  if (port.endpoints.length === 0)
    return port.destinations.map((key) => ({
      op: 'add element',
      map: 'no-endpoints',
      key,
      goto: 'reject-chain',
    }));
  const [map, chain] = ['service-ips', chainName(port)];
  const ops: NftOperation[] = [{ op: 'add chain', chain }];
  for (const rule of balancingRules(port)) ops.push({ op: 'add rule', chain, rule });
  for (const key of port.destinations) ops.push({ op: 'add element', map, key, goto: chain });
  return ops;
}

function deletePort(port: ProxiedPort): NftOperation[] {
  const hasChain = port.endpoints.length > 0;
  const map = hasChain ? 'service-ips' : 'no-endpoints';
  const ops: NftOperation[] = [];
  for (const key of port.destinations) ops.push({ op: 'delete element', map, key });
  if (hasChain) ops.push({ op: 'delete chain', chain: chainName(port) });
  return ops;
}

function subtract(ports: ProxiedPort[], others: ProxiedPort[]) {
  const id = (port: ProxiedPort) => JSON.stringify(port);
  const known = new Set(others.map(id));
  return ports.filter((port) => !known.has(id(port)));
}

function chainName(port: ProxiedPort): string {
  return `service-${port.name.replace(':', '/')}`;
}
