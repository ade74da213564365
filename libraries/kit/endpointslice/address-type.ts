import type { Service } from '../kubernetes.ts';

/** An EndpointSlice's address type, which is immutable. */
export type AddressType = 'IPv4' | 'IPv6';

/** Returns a Service's `ipFamilies`, which the apiserver sets. Falls back to its cluster IP's family, or else both. */
export function addressTypes({ spec }: Service): AddressType[] {
  const { ipFamilies = [], clusterIP = '' } = spec ?? {};
  if (ipFamilies.length > 0) return ipFamilies as AddressType[];
  return clusterIP && clusterIP !== 'None' ? [familyOf(clusterIP)] : ['IPv4', 'IPv6'];
}

/** Returns the IP family of an address. */
export function familyOf(ip: string): AddressType {
  return ip.includes(':') ? 'IPv6' : 'IPv4';
}
