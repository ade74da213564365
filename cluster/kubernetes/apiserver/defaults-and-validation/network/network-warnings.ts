// Warnings for network objects that are valid but probably not what the user intended.
// Upstream: kubernetes pkg/api/service/warnings.go and the strategies in pkg/registry.
import type { EndpointSlice, Ingress, NetworkPolicy, NetworkPolicyPeer, Service } from 'course/kit';
import { classAnnotation } from './ingresses.ts';
import { firstAddressOf, formatIpAddress, parseIpAddress, parseNetwork } from './ip-addresses.ts';
import { topologyHintsAnnotation, topologyModeAnnotation } from './validate-service.ts';

/** Warns about fields that the Service's type ignores, and about non-canonical addresses. */
export function getServiceWarnings({ metadata, spec = {} }: Service): string[] {
  const { type, externalIPs = [], loadBalancerIP, loadBalancerSourceRanges = [] } = spec;
  const isHeadless = spec.clusterIP === 'None';
  const isExternalName = type === 'ExternalName';
  const ignored = [
    [isHeadless && loadBalancerIP, 'spec.loadBalancerIP is ignored for headless services'],
    [isHeadless && externalIPs[0], 'spec.externalIPs is ignored for headless services'],
    [
      isHeadless && spec.sessionAffinity !== 'None',
      'spec.SessionAffinity is ignored for headless services',
    ],
    [
      isExternalName && externalIPs[0],
      'spec.externalIPs is ignored when spec.type is "ExternalName"',
    ],
    [
      !isExternalName && spec.externalName,
      'spec.externalName is ignored when spec.type is not "ExternalName"',
    ],
  ] as const;
  return [
    ...(metadata?.annotations?.[topologyHintsAnnotation] === undefined
      ? []
      : [
          `annotation ${topologyHintsAnnotation} is deprecated, please use ${topologyModeAnnotation} instead`,
        ]),
    ...externalIPs.flatMap((address, i) => getIpWarnings(`spec.externalIPs[${i}]`, address)),
    ...getIpWarnings('spec.loadBalancerIP', loadBalancerIP),
    ...loadBalancerSourceRanges.flatMap((range, i) =>
      getCidrWarnings(`spec.loadBalancerSourceRanges[${i}]`, range),
    ),
    ...ignored.filter(([isSet]) => isSet).map(([, text]) => text),
  ];
}

/** Warns about non-canonical CIDRs in IP blocks. */
export function getNetworkPolicyWarnings({ spec }: NetworkPolicy): string[] {
  const getPeerWarnings = (path: string, peers: readonly NetworkPolicyPeer[] = []) =>
    peers.flatMap(({ ipBlock }, i) => [
      ...getCidrWarnings(`${path}[${i}].ipBlock.cidr`, ipBlock?.cidr),
      ...(ipBlock?.except ?? []).flatMap((text, j) =>
        getCidrWarnings(`${path}[${i}].ipBlock.except[${j}]`, text),
      ),
    ]);
  return [
    ...(spec?.ingress ?? []).flatMap(({ from }, i) =>
      getPeerWarnings(`spec.ingress[${i}].from`, from),
    ),
    ...(spec?.egress ?? []).flatMap(({ to }, i) => getPeerWarnings(`spec.egress[${i}].to`, to)),
  ];
}

/** Warns about a new Ingress that sets its class with the deprecated annotation. */
export function getIngressWarnings({ metadata, spec }: Ingress, old: unknown): string[] {
  if (old || spec?.ingressClassName || metadata?.annotations?.[classAnnotation] === undefined)
    return [];
  return [
    `annotation "${classAnnotation}" is deprecated, please use 'spec.ingressClassName' instead`,
  ];
}

/** Warns about the deprecated FQDN address type. */
export function getEndpointSliceWarnings({ addressType }: Partial<EndpointSlice>): string[] {
  return addressType === 'FQDN' ? ['spec.addressType: FQDN endpoints are deprecated'] : [];
}

function getIpWarnings(path: string, text = ''): string[] {
  const parsed = parseIpAddress(text);
  if (!parsed) return [];
  const noun = parsed.bits === 32 ? 'IP address' : 'address';
  return getNonCanonicalWarnings(path, noun, text, formatIpAddress(parsed));
}

function getCidrWarnings(path: string, text = ''): string[] {
  const parsed = parseNetwork(text);
  if (!parsed) return [];
  const start = firstAddressOf(parsed);
  const canonical = `${formatIpAddress({ ...parsed, address: start })}/${parsed.prefix}`;
  if (start === parsed.address) return getNonCanonicalWarnings(path, 'CIDR value', text, canonical);
  const singleHost = `${formatIpAddress(parsed)}/${parsed.bits}`;
  return [
    `${path}: CIDR value "${text}" is ambiguous in this context (should be "${canonical}" or "${singleHost}"?)`,
  ];
}

function getNonCanonicalWarnings(
  path: string,
  noun: string,
  text: string,
  canonical: string,
): string[] {
  if (text === canonical) return [];
  if (canonical.includes(':'))
    return [
      `${path}: IPv6 ${noun} "${text}" should be in RFC 5952 canonical format ("${canonical}")`,
    ];
  return [
    `${path}: non-standard ${noun} "${text}" will be considered invalid in a future Kubernetes release: use "${canonical}"`,
  ];
}
