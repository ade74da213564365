/** Reports whether an IPv4 address is in a network (`10.0.0.0/8`). Without a length, that's a single address. */
export function isInNetwork(address: string, network: string): boolean {
  const [base = '', length] = network.split('/');
  // The vast majority of rules name a single address.
  if (length === undefined) return address === base;
  const size = 2 ** (32 - Number(length));
  return Math.floor(addressToInt(address) / size) === Math.floor(addressToInt(base) / size);
}

/** Reports whether a string is an IPv4 address or CIDR network. */
export function isNetwork(text: string): boolean {
  const [address = '', length = '32', ...extra] = text.split('/');
  return isAddress(address) && isUint(length, 32) && extra.length === 0;
}

export function isAddress(text: string): boolean {
  const parts = text.split('.');
  return parts.length === 4 && parts.every((part) => isUint(part, 255));
}

/** Rejects leading zeros, because iptables reads some such numbers as octal. */
export function isUint(text: string, max: number): boolean {
  return /^(0|[1-9]\d{0,9})$/.test(text) && Number(text) <= max;
}

function addressToInt(address: string): number {
  return address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
}
