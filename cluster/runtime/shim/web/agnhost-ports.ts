/** In this variable stands by which of its names it was called, if not by the usual one. */
export const nameVariable = 'AGNHOST_NAME';

/** Where the servers of agnhost listen, by their first argument: the flag that says it, and the usual port. */
const ports: Readonly<Record<string, readonly [flag: string, usual: number]>> = {
  'crd-conversion-webhook': ['port', 443],
  'grpc-health-checking': ['port', 5000],
  guestbook: ['http-port', 80],
  liveness: ['none', 8080],
  netexec: ['http-port', 8080],
  nettest: ['port', 8080],
  'serve-hostname': ['port', 9376],
  'test-webserver': ['port', 80],
  webhook: ['port', 443],
};

/** The port on which agnhost listens with these arguments. Undefined: on none. */
export function findAgnhostPort(words: readonly string[]): number | undefined {
  const known = ports[words[0] ?? ''];
  return known && Number(readFlags(words)[known[0]] ?? known[1]);
}

/** The UDP ports on which it hears datagrams with these arguments. */
export function listAgnhostDatagrams(words: readonly string[]): number[] {
  const port = words[0] === 'netexec' ? Number(readFlags(words)['udp-port'] ?? 8081) : -1;
  return port > 0 ? [port] : [];
}

/** `--http-port=8080`, `--http-port 8080`, `-a b`. */
export function readFlags(words: readonly string[]): Readonly<Record<string, string>> {
  const flags: Record<string, string> = {};
  for (const [i, word] of words.entries()) {
    const found = /^--?([^=]+)(?:=(.*))?$/.exec(word);
    if (found) flags[found[1]!] = found[2] ?? words[i + 1] ?? '';
  }
  return flags;
}
