import type { EndpointInfo } from 'course/kit';
import { clusterIPRules, type Usable } from '#exercise/proxy/service-proxy';
import { formatEndpoints, formatPortInfo, generateRules, restoreRules } from './generate-rules.ts';
import { chainPlaceholders, node, port, type RestoreResult } from './packets.ts';

const endpoint = (address: string, local: boolean): EndpointInfo => ({
  address,
  local,
  ready: true,
  serving: true,
  terminating: false,
});
const localEndpoint = endpoint('10.180.0.1:80', true);
const remoteEndpoint = endpoint('10.180.2.1:80', false);
const terminatingEndpoint = { ...localEndpoint, ready: false, terminating: true };
export const localAndRemote: Usable = {
  cluster: [localEndpoint, remoteEndpoint],
  local: [localEndpoint],
};
export const remoteOnly: Usable = { cluster: [remoteEndpoint], local: [] };
/**
 * Cluster-wide traffic uses only the remote endpoint, while local traffic falls back to the
 * terminating one.
 */
export const terminatingLocally: Usable = {
  cluster: [remoteEndpoint],
  local: [terminatingEndpoint],
};
export const noEndpoints: Usable = { cluster: [], local: [] };

/**
 * Generates the rules and adds a stub for every SVC or SVL chain that they jump to, whatever its
 * exact name.
 */
export function rulesWithStubChains(
  generate: typeof clusterIPRules,
  usable: Usable,
  overrides: Partial<typeof port> = {},
): RestoreResult {
  const info = { ...port, ...overrides };
  const name = generate === clusterIPRules ? 'clusterIPRules' : 'externalRules';
  const inputs = [
    formatPortInfo(info),
    `usable.cluster: ${formatEndpoints(usable.cluster)}`,
    `usable.local: ${formatEndpoints(usable.local)}`,
    `node.clusterCIDR: ${node.clusterCIDR}`,
  ];
  const { nat, filter } = generateRules(`${name}(port, usable, node)`, inputs, () =>
    generate(info, usable, node),
  );
  const jumps = nat.join('\n').matchAll(/-j\s+(KUBE-(SVC|SVL)-\w+)/g);
  const kinds = new Map(
    Array.from(jumps, ([, chain, kind]) => [chain, kind as keyof typeof chainPlaceholders]),
  );
  const chains = [...kinds].map(([chain, kind]) => {
    return `-A ${chain} -p ${info.protocol} -j DNAT --to-destination ${chainPlaceholders[kind]}`;
  });
  return restoreRules({ nat: [...nat, ...chains], filter });
}
