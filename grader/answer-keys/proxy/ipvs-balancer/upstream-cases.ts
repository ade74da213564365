import type { Scheduler } from '#exercise/proxy/ipvs-balancer';
import type { RealServerOptions } from './fake-kernel.ts';
import type { Story } from './story.ts';

/** Where a case comes from: file, function or test, and what the case is about, in our words. */
export type Origin = readonly [file: string, name: string, about: string];

/**
 * Who gets each packet of a story. The answers came out of a C program with the schedulers' functions as Linux has them
 * (net/netfilter/ipvs, 2026), without locks and thresholds. The lists, the trash and the way of a packet around them
 * (`ip_vs_ctl.c`, `ip_vs_core.c`) were written after the source, with the settings that kube-proxy makes. One difference:
 * where the kernel drops a packet because conntrack knows its connection, and waits for it to be repeated, it is taken as repeated.
 */
export type KernelCase = readonly [
  origin: Origin,
  scheduler: Scheduler,
  story: Story,
  answers: string,
];

/** One client each in the buckets 0, 1, 2, 3, 4, 5 and 255. */
const fromEach =
  'SYN 10.1.0.83:1, SYN 10.1.0.227:1, SYN 10.1.0.138:1, SYN 10.1.0.49:1, SYN 10.1.0.193:1, SYN 10.1.0.104:1, SYN 10.1.0.172:1';

export const kernelCases: readonly KernelCase[] = [
  [
    ['ip_vs_rr.c', 'ip_vs_rr_schedule', 'three servers take turns'],
    'rr',
    'add a 1, add b 1, add c 1, SYN 1-7',
    'c b a c b a c',
  ],
  [
    ['ip_vs_rr.c', 'ip_vs_rr_schedule', 'weight 0 is passed over'],
    'rr',
    'add a 1, add b 0, add c 7, SYN 1-5',
    'c a c a c',
  ],
  [
    ['ip_vs_rr.c', 'ip_vs_rr_schedule', 'the only one left comes again and again'],
    'rr',
    'add a 1, add b 1, add c 1, SYN 1, update a 0, update c 0, SYN 2-4',
    'c b b b',
  ],
  [
    ['ip_vs_rr.c', 'ip_vs_rr_schedule', 'nobody, and then the turn goes on'],
    'rr',
    'add a 1, add b 1, add c 1, SYN 1-2, update a 0, update b 0, update c 0, SYN 3, update a 1, update c 1, SYN 4-5',
    'c b - a c',
  ],
  [
    ['ip_vs_rr.c', 'ip_vs_rr_del_dest', 'the last choice is deleted'],
    'rr',
    'add a 1, add b 1, add c 1, SYN 1-2, delete b, SYN 3-5',
    'c b a c a',
  ],
  [
    ['ip_vs_rr.c', 'ip_vs_rr_del_dest', 'the last choice was the first, and a new one comes'],
    'rr',
    'add a 1, add b 1, add c 1, SYN 1, delete c, add d 1, SYN 2-5',
    'c d b a d',
  ],
  [
    ['ip_vs_rr.c', 'ip_vs_rr_del_dest', 'another one is deleted'],
    'rr',
    'add a 1, add b 1, add c 1, SYN 1-2, delete c, SYN 3-5',
    'c b a b a',
  ],
  [
    ['ip_vs_rr.c', 'ip_vs_rr_init_svc', 'a server that is added between two choices'],
    'rr',
    'add a 1, add b 1, add c 1, SYN 1, add d 1, SYN 2-6',
    'c b a d c b',
  ],
  [
    ['ip_vs_wrr.c', 'ip_vs_wrr_schedule', 'weights 4, 3, 2'],
    'wrr',
    'add a 2, add b 3, add c 4, SYN 1-12',
    'c b a c c b c b a c b a',
  ],
  [
    ['ip_vs_wrr.c', 'ip_vs_wrr_schedule', 'weights 4, 2 as 2, 1'],
    'wrr',
    'add a 2, add b 4, SYN 1-9',
    'b a b b a b b a b',
  ],
  [
    ['ip_vs_wrr.c', 'ip_vs_wrr_schedule', 'weights 10, 5, 5'],
    'wrr',
    'add a 5, add b 5, add c 10, SYN 1-9',
    'c b a c c b a c c',
  ],
  [
    ['ip_vs_wrr.c', 'ip_vs_wrr_schedule', 'weights 6, 4, 3 without a common divisor'],
    'wrr',
    'add a 3, add b 4, add c 6, SYN 1-16',
    'c b a c c c b c b a c b a c b a',
  ],
  [
    ['ip_vs_wrr.c', 'ip_vs_wrr_schedule', 'weights 5, 0, 1'],
    'wrr',
    'add a 1, add b 0, add c 5, SYN 1-8',
    'c a c c c c c a',
  ],
  [
    ['ip_vs_wrr.c', 'ip_vs_wrr_schedule', 'all weights 0'],
    'wrr',
    'add a 0, add b 0, SYN 1, update b 3, SYN 2-3',
    '- b b',
  ],
  [
    ['ip_vs_wrr.c', 'ip_vs_wrr_dest_changed', 'kube-proxy: all weights 1, one more server'],
    'wrr',
    'add a 1, add b 1, add c 1, SYN 1-2, add d 1, SYN 3-7',
    'c b d c b a d',
  ],
  [
    ['ip_vs_wrr.c', 'ip_vs_wrr_dest_changed', 'a server drains in the middle of a pass'],
    'wrr',
    'add a 2, add b 2, add c 4, SYN 1-5, update c 0, SYN 6-9',
    'c b a c c b a b a',
  ],
  [
    ['ip_vs_wrr.c', 'ip_vs_wrr_dest_changed', 'the bar stays'],
    'wrr',
    'add a 1, add b 5, SYN 1-4, update a 4, SYN 5-9',
    'b a b b b a b a b',
  ],
  [
    ['ip_vs_wrr.c', 'ip_vs_wrr_dest_changed', 'the bar sinks to the new highest and stays there'],
    'wrr',
    'add a 1, add b 3, SYN 1-4, update b 0, update b 3, SYN 5-9',
    'b a b b b a b b b',
  ],
  [
    ['ip_vs_wrr.c', 'ip_vs_wrr_dest_changed', 'the bar moves up to a step'],
    'wrr',
    'add a 1, add b 9, SYN 1-6, update a 3, SYN 7-12',
    'b a b b b b b b b a b b',
  ],
  [
    ['ip_vs_wrr.c', 'ip_vs_wrr_dest_changed', 'the heaviest is deleted'],
    'wrr',
    'add a 2, add b 6, add c 4, SYN 1-5, delete b, SYN 6-10',
    'c b a b c c c a c c',
  ],
  [
    ['ip_vs_lc.c', 'ip_vs_lc_schedule', 'whoever has fewest, then the first'],
    'lc',
    'add a 1, add b 1, add c 1, SYN 1-4, expire 3, SYN 5-6',
    'c b a c a b',
  ],
  [
    ['ip_vs_lc.c', 'ip_vs_lc_schedule', 'weights do not count, 0 is passed over'],
    'lc',
    'add a 9, add b 1, add c 0, SYN 1-4',
    'b a b a',
  ],
  [
    ['ip_vs.h', 'ip_vs_dest_conn_overhead', 'an ended connection counts little'],
    'lc',
    'add a 1, add b 1, add c 1, SYN 1-3, FIN 2, SYN 4, FIN 4, SYN 5-6',
    'c b a b b b b c',
  ],
  [
    ['ip_vs.h', 'ip_vs_dest_conn_overhead', 'an ended connection counts'],
    'lc',
    'add a 1, add b 1, add c 1, SYN 1-2, FIN 1, FIN 2, SYN 3, expire 1, SYN 4',
    'c b c b a c',
  ],
  [
    ['ip_vs_ctl.c', 'ip_vs_trash_get_dest', 'a server that comes back brings its connections'],
    'lc',
    'add a 1, add b 1, SYN 1-4, delete b, add b 1, SYN 5, ACK 1',
    'b a b a b b',
  ],
  [
    ['ip_vs_sh.c', 'ip_vs_sh_hashkey', 'buckets 0, 1, 2, 3, 4, 5, 255'],
    'sh',
    `add a 1, add b 1, add c 1, ${fromEach}`,
    'c b a c b a c',
  ],
  [
    ['ip_vs_sh.c', 'ip_vs_sh_reassign', 'weights 3 and 2'],
    'sh',
    `add a 2, add b 3, ${fromEach}`,
    'b b b a a b b',
  ],
  [
    ['ip_vs_sh.c', 'ip_vs_sh_reassign', 'weight 0 has one bucket'],
    'sh',
    `add a 1, add b 0, add c 1, ${fromEach}`,
    'c - a c - a c',
  ],
  [
    ['ip_vs_sh.c', 'ip_vs_sh_reassign', 'one server is deleted'],
    'sh',
    `add a 1, add b 1, add c 1, delete c, ${fromEach}`,
    'b a b a b a a',
  ],
  [
    ['ip_vs_sh.c', 'ip_vs_sh_reassign', 'a weight above the number of buckets'],
    'sh',
    `add a 1, add b 300, ${fromEach}`,
    'b b b b b b b',
  ],
  [
    ['ip_vs_core.c', 'ip_vs_in_hook', 'weight 0: the open connection goes on'],
    'rr',
    'add a 1, add b 1, SYN 1, update b 0, ACK 1, SYN 2-3, FIN 1, ACK 1',
    'b b a a b b',
  ],
  [
    ['ip_vs_core.c', 'ip_vs_in_hook', 'a SYN on a connection that drains'],
    'rr',
    'add a 1, add b 1, SYN 1, update b 0, SYN 1, ACK 1',
    'b a a',
  ],
  [
    ['ip_vs_core.c', 'ip_vs_in_hook', 'a SYN on a connection that has ended'],
    'rr',
    'add a 1, add b 1, SYN 1, FIN 1, SYN 1, ACK 1',
    'b b a a',
  ],
  [
    ['ip_vs_core.c', 'ip_vs_in_hook', 'the server is gone'],
    'rr',
    'add a 1, add b 1, SYN 1-2, delete b, ACK 1, SYN 1, ACK 1',
    'b a - a a',
  ],
  [
    ['ip_vs_core.c', 'ip_vs_in_hook', 'the server was gone for a moment'],
    'rr',
    'add a 1, add b 1, SYN 1, delete b, add b 1, ACK 1',
    'b b',
  ],
];

/** What becomes of a server that is no endpoint any more. */
export interface GracefulCase {
  readonly origin: Origin;
  readonly server: RealServerOptions;
  readonly writes: readonly string[];
}

const graceful = (about: string): Origin => [
  'pkg/proxy/ipvs/graceful_termination_test.go',
  'Test_GracefulDeleteRS',
  about,
];

/** The cases for TCP of kubernetes. Its servers weigh 100. */
export const gracefulCases: readonly GracefulCase[] = [
  {
    origin: graceful('no connections'),
    server: { address: '10.0.0.1:80', weight: 100 },
    writes: ["deleteRealServer('10.0.0.1:80')"],
  },
  {
    origin: graceful('active connections'),
    server: { address: '10.0.0.1:80', weight: 100, activeConn: 10 },
    writes: ["updateRealServer('10.0.0.1:80', 0)"],
  },
  {
    origin: graceful('inactive connections'),
    server: { address: '10.0.0.1:80', weight: 100, inactiveConn: 10 },
    writes: ["updateRealServer('10.0.0.1:80', 0)"],
  },
];
