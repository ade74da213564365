/** The environment variable with the name that agnhost was invoked as, if it isn't the default. */
export const nameVariable = 'AGNHOST_NAME';

/** The port flag and the default port of each agnhost server, by subcommand. */
const ports: Readonly<Record<string, readonly [flag: string, defaultPort: number]>> = {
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

/** Returns the TCP port that agnhost listens on with these arguments, if any. */
export function findAgnhostPort(args: readonly string[]): number | undefined {
  const server = ports[args[0] ?? ''];
  return server && Number(parseFlags(args)[server[0]] ?? server[1]);
}

/** Lists the UDP ports that agnhost listens on with these arguments. */
export function listAgnhostUdpPorts(args: readonly string[]): number[] {
  const port = args[0] === 'netexec' ? Number(parseFlags(args)['udp-port'] ?? 8081) : -1;
  return port > 0 ? [port] : [];
}

/** Parses flags in the forms `--http-port=8080`, `--http-port 8080` and `-a b`. */
export function parseFlags(args: readonly string[]): Readonly<Record<string, string>> {
  const flags: Record<string, string> = {};
  for (const [i, arg] of args.entries()) {
    const match = /^--?([^=]+)(?:=(.*))?$/.exec(arg);
    if (match) flags[match[1]!] = match[2] ?? args[i + 1] ?? '';
  }
  return flags;
}
