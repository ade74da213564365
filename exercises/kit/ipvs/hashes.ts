import type { WeightedServer } from './weighted-round-robin.ts';

/**
 * The ipvs scheduler `sh`: the address of a client says which server it gets, as long as the list stays the same. The
 * servers take the buckets in turn, each as many as it weighs. One with weight 0 has a bucket, too, whose clients get nobody.
 *
 * Upstream: linux, net/netfilter/ipvs/ip_vs_sh.c.
 */
export function chooseBySource(
  servers: readonly WeightedServer[],
  client: string,
): string | undefined {
  const round = servers.flatMap((server) =>
    new Array<WeightedServer>(Math.max(server.weight, 1)).fill(server),
  );
  const server = round[sourceBucket(client) % round.length];
  return server?.weight ? server.address : undefined;
}

/** Which of the 256 buckets of the source hash a client belongs to. Upstream: linux ip_vs_sh.c, ip_vs_sh_hashkey. */
export function sourceBucket(client: string): number {
  return Math.imul(ipNumber(client), 0x61c88647) >>> 24;
}

/** Which of the 256 buckets of the kernel's table of virtual servers a Service is in. Upstream: linux ip_vs_ctl.c, ip_vs_svc_hashkey. */
export function serviceBucket(service: string): number {
  const port = Number(service.split(':')[1]);
  return (ipNumber(service) ^ (port >> 8) ^ port) & 255;
}

/**
 * How many entries are compared until the Service of a new connection is found: by iptables in a chain of one rule for
 * each, and by ipvs in its table. `services` are addresses such as `10.96.0.10:53`, oldest first; `wanted` is one of them.
 */
export function comparisons(
  services: readonly string[],
  wanted: string,
): { chain: number; table: number } {
  const bucket = services.filter((each) => serviceBucket(each) === serviceBucket(wanted)).reverse();
  return { chain: services.indexOf(wanted) + 1, table: bucket.indexOf(wanted) + 1 };
}

/** The four bytes of an IPv4 address as one number. */
function ipNumber(address: string): number {
  const ip = address.split(':')[0]!;
  return ip.split('.').reduce((number, byte) => number * 256 + Number(byte), 0);
}
