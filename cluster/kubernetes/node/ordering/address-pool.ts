const [first, last] = [1, 250];

/**
 * The next free address of a node's network: `127.244.1.1` to `127.244.1.250` of `127.244.1`. It goes round, so that an address
 * rests as long as possible before somebody else has it.
 */
export function nextAddress(network: string, taken: ReadonlySet<string>, before: string): string {
  const start = Number(before.split('.')[3] ?? 0);
  for (let step = 0; step < last; step++) {
    const address = `${network}.${((start + step) % last) + first}`;
    if (!taken.has(address)) return address;
  }
  throw new RangeError(`all ${last} addresses in the network ${network} are in use`);
}
