// What is valid and most likely not meant. Upstream: kubernetes pkg/api/service/warnings.go and the strategies in pkg/registry.
import type { EndpointSlice, Ingress, NetworkPolicy, NetworkPolicyPeer, Service } from 'course/kit';
import { classAnnotation } from './ingresses.ts';
import { readAddress, readNetwork, startOf, writeAddress } from './ip-addresses.ts';
import { hintsAnnotation, modeAnnotation } from './validate-service.ts';

/** Of fields that the Service's type does not use, and of addresses that are written oddly. */
export function warnOfService({ metadata, spec = {} }: Service): string[] {
  const { type, externalIPs = [], loadBalancerIP, loadBalancerSourceRanges = [] } = spec;
  const isHeadless = spec.clusterIP === 'None';
  const isName = type === 'ExternalName';
  const ignored = [
    [isHeadless && loadBalancerIP, 'spec.loadBalancerIP is ignored for headless services'],
    [isHeadless && externalIPs[0], 'spec.externalIPs is ignored for headless services'],
    [
      isHeadless && spec.sessionAffinity !== 'None',
      'spec.SessionAffinity is ignored for headless services',
    ],
    [isName && externalIPs[0], 'spec.externalIPs is ignored when spec.type is "ExternalName"'],
    [
      !isName && spec.externalName,
      'spec.externalName is ignored when spec.type is not "ExternalName"',
    ],
  ] as const;
  return [
    ...(metadata?.annotations?.[hintsAnnotation] === undefined
      ? []
      : [`annotation ${hintsAnnotation} is deprecated, please use ${modeAnnotation} instead`]),
    ...externalIPs.flatMap((address, i) => warnOfAddress(`spec.externalIPs[${i}]`, address)),
    ...warnOfAddress('spec.loadBalancerIP', loadBalancerIP),
    ...loadBalancerSourceRanges.flatMap((range, i) =>
      warnOfNetwork(`spec.loadBalancerSourceRanges[${i}]`, range),
    ),
    ...ignored.filter(([isSet]) => isSet).map(([, text]) => text),
  ];
}

/** Of blocks that are written oddly. */
export function warnOfPolicy({ spec }: NetworkPolicy): string[] {
  const ofPeers = (field: string, peers: readonly NetworkPolicyPeer[] = []) =>
    peers.flatMap(({ ipBlock }, i) => [
      ...warnOfNetwork(`${field}[${i}].ipBlock.cidr`, ipBlock?.cidr),
      ...(ipBlock?.except ?? []).flatMap((text, j) =>
        warnOfNetwork(`${field}[${i}].ipBlock.except[${j}]`, text),
      ),
    ]);
  return [
    ...(spec?.ingress ?? []).flatMap(({ from }, i) => ofPeers(`spec.ingress[${i}].from`, from)),
    ...(spec?.egress ?? []).flatMap(({ to }, i) => ofPeers(`spec.egress[${i}].to`, to)),
  ];
}

/** Of a new Ingress that names its class in the old way. */
export function warnOfIngress({ metadata, spec }: Ingress, old: unknown): string[] {
  if (old || spec?.ingressClassName || metadata?.annotations?.[classAnnotation] === undefined)
    return [];
  return [
    `annotation "${classAnnotation}" is deprecated, please use 'spec.ingressClassName' instead`,
  ];
}

/** Of names in place of addresses. */
export function warnOfSlice({ addressType }: Partial<EndpointSlice>): string[] {
  return addressType === 'FQDN' ? ['spec.addressType: FQDN endpoints are deprecated'] : [];
}

function warnOfAddress(field: string, text = ''): string[] {
  const found = readAddress(text);
  if (!found) return [];
  const names = found.bits === 32 ? 'IP address' : 'address';
  return warnOfSpelling(field, names, text, writeAddress(found));
}

function warnOfNetwork(field: string, text = ''): string[] {
  const found = readNetwork(text);
  if (!found) return [];
  const start = startOf(found);
  const usual = `${writeAddress({ ...found, address: start })}/${found.prefix}`;
  if (start === found.address) return warnOfSpelling(field, 'CIDR value', text, usual);
  const single = `${writeAddress(found)}/${found.bits}`;
  return [
    `${field}: CIDR value "${text}" is ambiguous in this context (should be "${usual}" or "${single}"?)`,
  ];
}

function warnOfSpelling(field: string, what: string, text: string, usual: string): string[] {
  if (text === usual) return [];
  if (usual.includes(':'))
    return [`${field}: IPv6 ${what} "${text}" should be in RFC 5952 canonical format ("${usual}")`];
  return [
    `${field}: non-standard ${what} "${text}" will be considered invalid in a future Kubernetes release: use "${usual}"`,
  ];
}
