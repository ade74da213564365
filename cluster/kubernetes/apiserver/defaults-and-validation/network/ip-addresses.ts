import type { TextFormat } from '../fields/text-formats.ts';

/** An address with the number of its leading bits that count. Those of IPv4 have 32 bits, those of IPv6 128. */
export interface Network {
  readonly bits: 32 | 128;
  readonly address: bigint;
  readonly prefix: number;
}

/** Reads an address as Kubernetes does: with leading zeros, and `::ffff:1.2.3.4` is one of IPv4. Upstream: k8s.io/utils net/parse.go. */
export function readAddress(text: string): Network | undefined {
  const isLong = text.includes(':');
  const address = isLong ? readIPv6(text) : readIPv4(text);
  if (address === undefined) return undefined;
  if (isLong && address >> 32n !== 0xffffn) return { bits: 128, address, prefix: 128 };
  return { bits: 32, address: address & 0xffff_ffffn, prefix: 32 };
}

/** Reads `10.0.0.0/8`. */
export function readNetwork(text: string): Network | undefined {
  const [, start = '', length = ''] = /^(.*)\/(\d+)$/.exec(text) ?? [];
  const found = readAddress(start);
  if (!found) return undefined;
  const prefix = Number(length) - (start.includes(':') ? 128 - found.bits : 0);
  return prefix >= 0 && prefix <= found.bits ? { ...found, prefix } : undefined;
}

/** The first address of a network. */
export function startOf({ bits, address, prefix }: Network): bigint {
  const rest = BigInt(bits - prefix);
  return (address >> rest) << rest;
}

/** Whether the address of `inner` lies in `outer`. */
export function contains(outer: Network, inner: Network): boolean {
  return (
    outer.bits === inner.bits && startOf(outer) === startOf({ ...inner, prefix: outer.prefix })
  );
}

/** The one usual way to write an address (RFC 5952). */
export function writeAddress({ bits, address }: Network): string {
  if (bits === 32) return [24n, 16n, 8n, 0n].map((shift) => (address >> shift) & 255n).join('.');
  const text = address.toString(16).padStart(32, '0').match(/.{4}/g)!.join(':');
  const short = text.replace(/\b0{1,3}/g, '');
  const [longest] = (short.match(/\b0(:0)+\b/g) ?? []).sort((a, b) => b.length - a.length);
  return longest ? short.replace(new RegExp(`(^|:)${longest}(:|$)`), '::') : short;
}

/** `IPv4` or `IPv6`; undefined for what is no address. */
export function familyOf(text: string): string | undefined {
  const found = readAddress(text);
  return found && (found.bits === 32 ? 'IPv4' : 'IPv6');
}

/** `10.9.8.7` */
export const ipAddress: TextFormat = (text) =>
  readAddress(text) ? [] : ['must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)'];

/** `10.9.8.0/24` */
export const cidr: TextFormat = (text) =>
  readNetwork(text) ? [] : ['must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)'];

/** A name where an address is not wanted. */
export const noAddress: TextFormat = (text) =>
  readAddress(text) ? ['must be a DNS name, not an IP address'] : [];

/** Upstream refuses all of 127.0.0.0/8. Here Pods, nodes and Services live there, so only what is left of it is refused. */
const special: readonly (readonly [networks: readonly string[], why: string])[] = [
  [['127.0.0.1/32', '::1/128'], 'may not be in the loopback range (127.0.0.0/8, ::1/128)'],
  [
    ['169.254.0.0/16', 'fe80::/10'],
    'may not be in the link-local range (169.254.0.0/16, fe80::/10)',
  ],
  [
    ['224.0.0.0/24', 'ff02::/16'],
    'may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)',
  ],
];

/** An address to which traffic can be sent. Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidateEndpointIP. */
export const endpointAddress: TextFormat = (text) => {
  const found = readAddress(text);
  if (!found) return ipAddress(text);
  if (found.address === 0n) return [`may not be unspecified (${text})`];
  return special
    .filter(([networks]) => networks.some((each) => contains(readNetwork(each)!, found)))
    .map(([, why]) => why);
};

function readIPv4(text: string): bigint | undefined {
  if (!/^\d+(\.\d+){3}$/.test(text)) return undefined;
  const parts = text.split('.').map(BigInt);
  return parts.some((part) => part > 255n) ? undefined : parts.reduce((a, b) => a * 256n + b);
}

function readIPv6(text: string): bigint | undefined {
  const plain = text.replace(/[^:]*\.[^:]*$/, (end) => {
    const address = readIPv4(end);
    return address === undefined ? end : [address >> 16n, address & 0xffffn].map(hex).join(':');
  });
  const [head = [], tail, more] = plain.split('::').map((half) => (half ? half.split(':') : []));
  const missing = 8 - head.length - (tail?.length ?? 0);
  if (more || (tail ? missing < 1 : missing !== 0)) return undefined;
  const groups = [...head, ...Array<string>(missing).fill('0'), ...(tail ?? [])];
  if (!groups.every((group) => /^0*[\da-f]{1,4}$/i.test(group))) return undefined;
  return groups.reduce((sum, group) => (sum << 16n) + BigInt(`0x${group}`), 0n);
}

function hex(number: bigint): string {
  return number.toString(16);
}
