/** Where the addresses of Services are taken from. */
export interface AddressRange {
  /** `10.96.0.0/16` */
  readonly text: string;
  /** Whether an address is one of the range. */
  includes(address: string): boolean;
  /** The first free address behind those that Services only get if they ask for them; undefined when all are taken. */
  findFree(taken: ReadonlySet<string>): string | undefined;
}

/**
 * How many addresses at the beginning of a range are left to Services that ask for a certain one, such as that of DNS. Upstream:
 * kubernetes pkg/registry/core/service/ipallocator, calculateRangeOffset.
 */
function countReserved(size: number): number {
  return size <= 16 ? 0 : Math.min(Math.max(16, Math.floor(size / 16)), 256);
}

/** Reads a range of IPv4 addresses. */
export function readAddressRange(text: string): AddressRange {
  const [address = '', bits = '32'] = text.split('/');
  const size = 2 ** (32 - Number(bits));
  const first = toNumber(address);
  return {
    text,
    includes: (each) => toNumber(each) > first && toNumber(each) < first + size - 1,
    findFree(taken) {
      for (let number = first + 1 + countReserved(size); number < first + size - 1; number++) {
        const found = toAddress(number);
        if (!taken.has(found)) return found;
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
