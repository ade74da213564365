const firstHost = 1;
const lastHost = 250;

/**
 * Returns the next free address in a node's network, such as `127.244.1.1` to `127.244.1.250` for
 * `127.244.1`. Allocation is round-robin, to delay the reuse of an address for as long as possible.
 */
export function nextAddress(network: string, taken: ReadonlySet<string>, previous: string): string {
  const start = Number(previous.split('.')[3] ?? 0);
  for (let step = 0; step < lastHost; step++) {
    const address = `${network}.${((start + step) % lastHost) + firstHost}`;
    if (!taken.has(address)) return address;
  }
  throw new RangeError(`all ${lastHost} addresses in the network ${network} are in use`);
}
