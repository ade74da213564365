// The strict formats of newer APIs, which allow only one spelling of each address.
// Upstream: apimachinery pkg/util/validation/ip.go.
import type { TextFormat } from '../fields/text-formats.ts';
import {
  cidr,
  firstAddressOf,
  formatIpAddress,
  ipAddress,
  parseIpAddress,
  parseNetwork,
} from './ip-addresses.ts';

const leadingZero = /(^|\.)0\d+(\.|\/|$)|\/0\d/;

export const canonicalIpAddress: TextFormat = (text) => {
  const parsed = parseIpAddress(text);
  if (!parsed) return ipAddress(text);
  if (leadingZero.test(text)) return ['must not have leading 0s'];
  return checkSpelling(text, formatIpAddress(parsed));
};

export const canonicalCidr: TextFormat = (text) => {
  const parsed = parseNetwork(text);
  if (!parsed) return cidr(text);
  if (leadingZero.test(text)) return ['must not have leading 0s in IP or prefix length'];
  if (firstAddressOf(parsed) !== parsed.address)
    return ['must not have bits set beyond the prefix length'];
  return interfaceAddress(text);
};

/** An address with its network's prefix length, such as `10.9.8.7/24`. */
export const interfaceAddress: TextFormat = (text) => {
  const parsed = parseNetwork(text);
  if (!parsed)
    return ['must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)'];
  return checkSpelling(text, `${formatIpAddress(parsed)}/${parsed.prefix}`);
};

function checkSpelling(text: string, canonical: string): string[] {
  return text === canonical ? [] : [`must be in canonical form ("${canonical}")`];
}
