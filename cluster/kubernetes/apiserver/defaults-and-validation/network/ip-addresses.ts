import type { TextFormat } from '../fields/text-formats.ts';

/** An IP address with a prefix length. `bits` is 32 for IPv4 and 128 for IPv6. */
export interface Network {
  readonly bits: 32 | 128;
  readonly address: bigint;
  readonly prefix: number;
}

/**
 * Parses an IP address as Kubernetes does: leading zeros are allowed, and `::ffff:1.2.3.4` counts
 * as IPv4.
 * Upstream: k8s.io/utils net/parse.go.
 */
export function parseIpAddress(text: string): Network | undefined {
  const isIpv6Syntax = text.includes(':');
  const address = isIpv6Syntax ? parseIpv6(text) : parseIpv4(text);
  if (address === undefined) return undefined;
  if (isIpv6Syntax && address >> 32n !== 0xffffn) return { bits: 128, address, prefix: 128 };
  return { bits: 32, address: address & 0xffff_ffffn, prefix: 32 };
}

/** Parses a CIDR such as `10.0.0.0/8`. */
export function parseNetwork(text: string): Network | undefined {
  const [, addressText = '', length = ''] = /^(.*)\/(\d+)$/.exec(text) ?? [];
  const parsed = parseIpAddress(addressText);
  if (!parsed) return undefined;
  const prefix = Number(length) - (addressText.includes(':') ? 128 - parsed.bits : 0);
  return prefix >= 0 && prefix <= parsed.bits ? { ...parsed, prefix } : undefined;
}

/** Returns the first address of a network. */
export function firstAddressOf({ bits, address, prefix }: Network): bigint {
  const hostBits = BigInt(bits - prefix);
  return (address >> hostBits) << hostBits;
}

/** Returns true if the address of `inner` is within `outer`. */
export function contains(outer: Network, inner: Network): boolean {
  return (
    outer.bits === inner.bits &&
    firstAddressOf(outer) === firstAddressOf({ ...inner, prefix: outer.prefix })
  );
}

/** Formats an address in its canonical form (RFC 5952). */
export function formatIpAddress({ bits, address }: Omit<Network, 'prefix'>): string {
  if (bits === 32) return [24n, 16n, 8n, 0n].map((shift) => (address >> shift) & 255n).join('.');
  const text = address.toString(16).padStart(32, '0').match(/.{4}/g)!.join(':');
  const trimmed = text.replace(/\b0{1,3}/g, '');
  const [longest] = (trimmed.match(/\b0(:0)+\b/g) ?? []).sort((a, b) => b.length - a.length);
  return longest ? trimmed.replace(new RegExp(`(^|:)${longest}(:|$)`), '::') : trimmed;
}

/** Returns `IPv4` or `IPv6`, or undefined if the string isn't an IP address. */
export function familyOf(text: string): string | undefined {
  const parsed = parseIpAddress(text);
  return parsed && (parsed.bits === 32 ? 'IPv4' : 'IPv6');
}

/** An IP address, such as `10.9.8.7`. */
export const ipAddress: TextFormat = (text) =>
  parseIpAddress(text) ? [] : ['must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)'];

/** A CIDR, such as `10.9.8.0/24`. */
export const cidr: TextFormat = (text) =>
  parseNetwork(text) ? [] : ['must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)'];

/** A hostname that must not be an IP address. */
export const notIpAddress: TextFormat = (text) =>
  parseIpAddress(text) ? ['must be a DNS name, not an IP address'] : [];

/**
 * Ranges that endpoints may not use. Upstream rejects all of 127.0.0.0/8, but our Pods, nodes and
 * Services use that range, so only 127.0.0.1 is rejected.
 */
const forbiddenRanges: readonly (readonly [networks: readonly string[], message: string])[] = [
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

/**
 * An IP address that traffic can be sent to.
 * Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidateEndpointIP.
 */
export const endpointAddress: TextFormat = (text) => {
  const parsed = parseIpAddress(text);
  if (!parsed) return ipAddress(text);
  if (parsed.address === 0n) return [`may not be unspecified (${text})`];
  return forbiddenRanges
    .filter(([networks]) => networks.some((each) => contains(parseNetwork(each)!, parsed)))
    .map(([, message]) => message);
};

function parseIpv4(text: string): bigint | undefined {
  if (!/^\d+(\.\d+){3}$/.test(text)) return undefined;
  const parts = text.split('.').map(BigInt);
  return parts.some((part) => part > 255n) ? undefined : parts.reduce((a, b) => a * 256n + b);
}

function parseIpv6(text: string): bigint | undefined {
  const hexOnly = text.replace(/[^:]*\.[^:]*$/, (suffix) => {
    const address = parseIpv4(suffix);
    return address === undefined ? suffix : [address >> 16n, address & 0xffffn].map(hex).join(':');
  });
  const [head = [], tail, extra] = hexOnly.split('::').map((half) => (half ? half.split(':') : []));
  const missing = 8 - head.length - (tail?.length ?? 0);
  if (extra || (tail ? missing < 1 : missing !== 0)) return undefined;
  const groups = [...head, ...Array<string>(missing).fill('0'), ...(tail ?? [])];
  if (!groups.every((group) => /^0*[\da-f]{1,4}$/i.test(group))) return undefined;
  return groups.reduce((sum, group) => (sum << 16n) + BigInt(`0x${group}`), 0n);
}

function hex(number: bigint): string {
  return number.toString(16);
}
