import type { Service } from '../kubernetes.ts';

/** The type of addresses in an EndpointSlice. It can't be changed after creation. */
export type AddressType = 'IPv4' | 'IPv6';

/**
 * Returns a Service's IP families. The apiserver fills in `ipFamilies`. If that's missing, returns
 * the family of the cluster IP, or both families if there is no cluster IP.
 */
export function addressTypes({ spec }: Service): AddressType[] {
  const { ipFamilies = [], clusterIP = '' } = spec ?? {};
  if (ipFamilies.length > 0) return ipFamilies as AddressType[];
  return clusterIP && clusterIP !== 'None' ? [familyOf(clusterIP)] : ['IPv4', 'IPv6'];
}

/** Returns the IP family of an address. */
export function familyOf(ip: string): AddressType {
  return ip.includes(':') ? 'IPv6' : 'IPv4';
}
