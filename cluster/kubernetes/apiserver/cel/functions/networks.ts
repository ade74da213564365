import {
  formatIpAddress,
  parseIpAddress,
} from '../../defaults-and-validation/network/ip-addresses.ts';
import { fail, TypedValue } from '../values.ts';
import { canParse, defineEach, type Library } from './overload.ts';

/** An IP address, as a string of 32 or 128 binary digits. */
type Ip = TypedValue<string>;
/** An address in binary digits, and its prefix length. */
type Cidr = TypedValue<readonly [string, bigint]>;

const ranges = {
  isUnspecified: ['0.0.0.0/32', '::/128'],
  isLoopback: ['127.0.0.0/8', '::1/128'],
  isLinkLocalUnicast: ['169.254.0.0/16', 'fe80::/10'],
  isLinkLocalMulticast: [
    '224.0.0.0/24',
    ...[...'0123456789abcdef'].map((flags) => `ff${flags}2::/16`),
  ],
};
const nonGlobalRanges = [
  ...ranges.isUnspecified,
  ...ranges.isLoopback,
  ...ranges.isLinkLocalUnicast,
  ...['224.0.0.0/4', 'ff00::/8', '255.255.255.255/32'],
];

/**
 * Matches a leading zero in an IPv4 part, or an IPv6 group of more than four digits. API fields
 * allow both, but CEL doesn't.
 */
const excessZeros = /\b0\d+\.|\.0\d|[\da-f]{5}/i;

const isNonGlobal = isInAny(nonGlobalRanges);

/**
 * CEL's IP address and CIDR functions, keyed by signature: `name(parameters) result`. A leading dot
 * marks a method, whose receiver is the first parameter.
 * Upstream: apiserver pkg/cel/library/ip.go and cidr.go.
 */
export const networkFunctions: Library = {
  'ip(string) net.IP': parseIp,
  'isIP(string) bool': canParse(parseIp),
  'ip.isCanonical(string) bool': (text: string) => formatAddress(parseIp(text).value) === text,
  'string(net.IP) string': ({ value }: Ip) => formatAddress(value),
  '.family(net.IP) int': ({ value }: Ip) => (value.length === 32 ? 4n : 6n),
  ...defineEach(Object.entries(ranges), ([name, networks]) => ({
    [`.${name}(net.IP) bool`]: isInAny(networks),
  })),
  '.isGlobalUnicast(net.IP) bool': (ip: Ip) => !isNonGlobal(ip),
  'cidr(string) net.CIDR': parseCidr,
  'isCIDR(string) bool': canParse(parseCidr),
  'string(net.CIDR) string': ({ value: [bits, length] }: Cidr) =>
    `${formatAddress(bits)}/${length}`,
  '.containsIP(net.CIDR, net.IP) bool': (cidr: Cidr, { value }: Ip) => contains(cidr, value),
  '.containsIP(net.CIDR, string) bool': (cidr: Cidr, text: string) =>
    contains(cidr, parseIp(text).value),
  '.containsCIDR(net.CIDR, net.CIDR) bool': containsCidr,
  '.containsCIDR(net.CIDR, string) bool': (cidr: Cidr, text: string) =>
    containsCidr(cidr, parseCidr(text)),
  '.ip(net.CIDR) net.IP': ({ value: [bits] }: Cidr) => new TypedValue('net.IP', bits),
  '.prefixLength(net.CIDR) int': ({ value: [, length] }: Cidr) => length,
  '.masked(net.CIDR) net.CIDR': ({ value: [bits, length] }: Cidr) =>
    new TypedValue('net.CIDR', [bits.slice(0, Number(length)).padEnd(bits.length, '0'), length]),
};

function isInAny(networks: readonly string[]): (ip: Ip) => boolean {
  const cidrs = networks.map(parseCidr);
  return ({ value }) => cidrs.some((each) => contains(each, value));
}

function contains({ value: [bits, length] }: Cidr, address: string): boolean {
  return bits.length === address.length && address.startsWith(bits.slice(0, Number(length)));
}

function containsCidr(cidr: Cidr, { value: [bits, length] }: Cidr): boolean {
  return cidr.value[1] <= length && contains(cidr, bits);
}

function parseIp(text: string): Ip {
  const quoted = JSON.stringify(text);
  const parsed = excessZeros.test(text) ? undefined : parseIpAddress(text);
  if (!parsed)
    fail(
      `IP Address ${quoted} parse error during conversion from string: ParseAddr(${quoted}): unable to parse IP`,
    );
  if (parsed.bits === 32 && text.includes(':'))
    fail(`IPv4-mapped IPv6 address ${quoted} is not allowed`);
  return new TypedValue('net.IP', parsed.address.toString(2).padStart(parsed.bits, '0'));
}

function parseCidr(text: string): Cidr {
  const [, address, length] = /^(.*)\/(0|[1-9]\d{0,2})$/.exec(text) ?? [];
  const bits = address && parseIp(address).value;
  if (bits && Number(length) <= bits.length)
    return new TypedValue('net.CIDR', [bits, BigInt(length!)]);
  return fail(
    `network address parse error during conversion from string: ${JSON.stringify(text)} is not a valid CIDR`,
  );
}

function formatAddress(digits: string): string {
  return formatIpAddress({ bits: digits.length === 32 ? 32 : 128, address: BigInt(`0b${digits}`) });
}
