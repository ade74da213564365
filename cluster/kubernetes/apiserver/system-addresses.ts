/**
 * Returns the ClusterIPs of the apiserver and the DNS server: by convention, the first and tenth
 * addresses of the Service CIDR.
 */
export function systemAddresses(serviceNetwork: string): { apiserver: string; nameServer: string } {
  const address = (lastOctet: number) => serviceNetwork.replace(/0\/\d+$/, String(lastOctet));
  return { apiserver: address(1), nameServer: address(10) };
}
