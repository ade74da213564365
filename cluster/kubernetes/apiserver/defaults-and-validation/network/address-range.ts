/** The range that Service ClusterIPs are allocated from. */
export interface AddressRange {
  /** The range in CIDR notation, such as `10.96.0.0/16`. */
  readonly text: string;
  /** Returns true if an address is in the range, excluding its first and last addresses. */
  includes(address: string): boolean;
  /**
   * Returns the first free address after the band reserved for explicit requests, or undefined if
   * all are taken.
   */
  findFree(taken: ReadonlySet<string>): string | undefined;
}

/**
 * Returns how many addresses at the start of a range are reserved for Services that request a
 * specific one, such as DNS.
 * Upstream: kubernetes pkg/registry/core/service/ipallocator, calculateRangeOffset.
 */
function countReserved(size: number): number {
  return size <= 16 ? 0 : Math.min(Math.max(16, Math.floor(size / 16)), 256);
}

/** Parses an IPv4 range in CIDR notation. */
export function parseAddressRange(text: string): AddressRange {
  const [address = '', bits = '32'] = text.split('/');
  const size = 2 ** (32 - Number(bits));
  const first = toNumber(address);
  return {
    text,
    includes: (each) => toNumber(each) > first && toNumber(each) < first + size - 1,
    findFree(taken) {
      for (let number = first + 1 + countReserved(size); number < first + size - 1; number++) {
        const candidate = toAddress(number);
        if (!taken.has(candidate)) return candidate;
      }
      return undefined;
    },
  };
}

function toNumber(address: string): number {
  return address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
}

function toAddress(number: number): string {
  return [24, 16, 8, 0].map((shift) => (number >>> shift) & 255).join('.');
}
