import type { WeightedServer } from './weighted-round-robin.ts';

/**
 * The IPVS `sh` scheduler, which maps each client address to the same server while the list is unchanged. Each server in
 * turn takes as many buckets as its weight. One with weight 0 still takes a bucket, whose clients get no server.
 * Upstream: linux, net/netfilter/ipvs/ip_vs_sh.c.
 */
export function chooseBySource(
  servers: readonly WeightedServer[],
  client: string,
): string | undefined {
  const slots = servers.flatMap((server) =>
    new Array<WeightedServer>(Math.max(server.weight, 1)).fill(server),
  );
  const server = slots[sourceBucket(client) % slots.length];
  return server?.weight ? server.address : undefined;
}

/** Returns which of the 256 source hash buckets a client falls into. Upstream: linux ip_vs_sh.c, ip_vs_sh_hashkey. */
export function sourceBucket(client: string): number {
  return Math.imul(ipToNumber(client), 0x61c88647) >>> 24;
}

/** Returns a Service's bucket in the kernel's 256-bucket table of virtual servers. Upstream: linux ip_vs_ctl.c, ip_vs_svc_hashkey. */
export function serviceBucket(service: string): number {
  const port = Number(service.split(':')[1]);
  return (ipToNumber(service) ^ (port >> 8) ^ port) & 255;
}

/**
 * Counts the comparisons to find a new connection's Service in an iptables `chain` (one rule each) and in the IPVS `table`.
 * `services` holds addresses such as `10.96.0.10:53`, oldest first, including `wanted`.
 */
export function comparisons(
  services: readonly string[],
  wanted: string,
): { chain: number; table: number } {
  const bucket = services.filter((each) => serviceBucket(each) === serviceBucket(wanted)).reverse();
  return { chain: services.indexOf(wanted) + 1, table: bucket.indexOf(wanted) + 1 };
}

/** Converts an IPv4 address to a 32-bit number. */
function ipToNumber(address: string): number {
  const ip = address.split(':')[0]!;
  return ip.split('.').reduce((number, byte) => number * 256 + Number(byte), 0);
}
