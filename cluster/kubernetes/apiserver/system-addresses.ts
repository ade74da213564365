/** By custom, the apiserver has the first address of the Services' network, and the name server the tenth. */
export function systemAddresses(serviceNetwork: string): { apiserver: string; nameServer: string } {
  const address = (last: number) => serviceNetwork.replace(/0\/\d+$/, String(last));
  return { apiserver: address(1), nameServer: address(10) };
}
