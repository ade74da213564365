import type { Scheduler } from '#exercise/proxy/ipvs-balancer';
import type { RealServerOptions } from './fake-kernel.ts';
import type { Scenario } from './scenario.ts';

/** A case's upstream source: the file, the function or test, and our own description. */
export type Origin = readonly [file: string, name: string, description: string];

/**
 * A scenario and the real server chosen for each packet.
 * The expected results come from a C program that uses Linux's scheduler functions
 * (net/netfilter/ipvs, 2026) without locks or connection thresholds. Its server lists, trash list
 * and packet path were modeled on `ip_vs_ctl.c` and `ip_vs_core.c`, with kube-proxy's settings.
 * There is one difference: when the kernel would drop a packet because conntrack knows its
 * connection, and wait for a retransmission, the program treats the packet as the retransmission.
 */
export type KernelCase = readonly [
  origin: Origin,
  scheduler: Scheduler,
  scenario: Scenario,
  expected: string,
];

/** One client in each of the source hash buckets 0, 1, 2, 3, 4, 5 and 255. */
const synPerBucket =
  'SYN 10.1.0.83:1, SYN 10.1.0.227:1, SYN 10.1.0.138:1, SYN 10.1.0.49:1, SYN 10.1.0.193:1, SYN 10.1.0.104:1, SYN 10.1.0.172:1';

export const kernelCases: readonly KernelCase[] = [
  [
    ['ip_vs_rr.c', 'ip_vs_rr_schedule', 'three servers take turns'],
    'rr',
    'add a 1, add b 1, add c 1, SYN 1-7',
    'c b a c b a c',
  ],
  [
    ['ip_vs_rr.c', 'ip_vs_rr_schedule', 'skips weight 0'],
    'rr',
    'add a 1, add b 0, add c 7, SYN 1-5',
    'c a c a c',
  ],
  [
    ['ip_vs_rr.c', 'ip_vs_rr_schedule', 'keeps picking the only available server'],
    'rr',
    'add a 1, add b 1, add c 1, SYN 1, update a 0, update c 0, SYN 2-4',
    'c b b b',
  ],
  [
    ['ip_vs_rr.c', 'ip_vs_rr_schedule', 'resumes the rotation after finding no server'],
    'rr',
    'add a 1, add b 1, add c 1, SYN 1-2, update a 0, update b 0, update c 0, SYN 3, update a 1, update c 1, SYN 4-5',
    'c b - a c',
  ],
  [
    ['ip_vs_rr.c', 'ip_vs_rr_del_dest', 'the last pick is deleted'],
    'rr',
    'add a 1, add b 1, add c 1, SYN 1-2, delete b, SYN 3-5',
    'c b a c a',
  ],
  [
    [
      'ip_vs_rr.c',
      'ip_vs_rr_del_dest',
      'the last pick was first in the list, and a server is added',
    ],
    'rr',
    'add a 1, add b 1, add c 1, SYN 1, delete c, add d 1, SYN 2-5',
    'c d b a d',
  ],
  [
    ['ip_vs_rr.c', 'ip_vs_rr_del_dest', 'a server other than the last pick is deleted'],
    'rr',
    'add a 1, add b 1, add c 1, SYN 1-2, delete c, SYN 3-5',
    'c b a b a',
  ],
  [
    ['ip_vs_rr.c', 'ip_vs_rr_init_svc', 'a server is added between two picks'],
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
    ['ip_vs_wrr.c', 'ip_vs_wrr_schedule', 'weights 4, 2 behave like 2, 1'],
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
    ['ip_vs_wrr.c', 'ip_vs_wrr_dest_changed', 'keeps the weight threshold'],
    'wrr',
    'add a 1, add b 5, SYN 1-4, update a 4, SYN 5-9',
    'b a b b b a b a b',
  ],
  [
    [
      'ip_vs_wrr.c',
      'ip_vs_wrr_dest_changed',
      'lowers the threshold to the new maximum and keeps it',
    ],
    'wrr',
    'add a 1, add b 3, SYN 1-4, update b 0, update b 3, SYN 5-9',
    'b a b b b a b b b',
  ],
  [
    ['ip_vs_wrr.c', 'ip_vs_wrr_dest_changed', 'rounds the threshold up to the next step'],
    'wrr',
    'add a 1, add b 9, SYN 1-6, update a 3, SYN 7-12',
    'b a b b b b b b b a b b',
  ],
  [
    ['ip_vs_wrr.c', 'ip_vs_wrr_dest_changed', 'the heaviest server is deleted'],
    'wrr',
    'add a 2, add b 6, add c 4, SYN 1-5, delete b, SYN 6-10',
    'c b a b c c c a c c',
  ],
  [
    ['ip_vs_lc.c', 'ip_vs_lc_schedule', 'picks the fewest connections, then the first in the list'],
    'lc',
    'add a 1, add b 1, add c 1, SYN 1-4, expire 3, SYN 5-6',
    'c b a c a b',
  ],
  [
    ['ip_vs_lc.c', 'ip_vs_lc_schedule', 'skips weight 0 and ignores other weights'],
    'lc',
    'add a 9, add b 1, add c 0, SYN 1-4',
    'b a b a',
  ],
  [
    ['ip_vs.h', 'ip_vs_dest_conn_overhead', 'an ended connection counts less than an active one'],
    'lc',
    'add a 1, add b 1, add c 1, SYN 1-3, FIN 2, SYN 4, FIN 4, SYN 5-6',
    'c b a b b b b c',
  ],
  [
    ['ip_vs.h', 'ip_vs_dest_conn_overhead', 'an ended connection counts more than none'],
    'lc',
    'add a 1, add b 1, add c 1, SYN 1-2, FIN 1, FIN 2, SYN 3, expire 1, SYN 4',
    'c b c b a c',
  ],
  [
    ['ip_vs_ctl.c', 'ip_vs_trash_get_dest', 'a re-added server keeps its connections'],
    'lc',
    'add a 1, add b 1, SYN 1-4, delete b, add b 1, SYN 5, ACK 1',
    'b a b a b b',
  ],
  [
    ['ip_vs_sh.c', 'ip_vs_sh_hashkey', 'buckets 0, 1, 2, 3, 4, 5, 255'],
    'sh',
    `add a 1, add b 1, add c 1, ${synPerBucket}`,
    'c b a c b a c',
  ],
  [
    ['ip_vs_sh.c', 'ip_vs_sh_reassign', 'weights 3 and 2'],
    'sh',
    `add a 2, add b 3, ${synPerBucket}`,
    'b b b a a b b',
  ],
  [
    ['ip_vs_sh.c', 'ip_vs_sh_reassign', 'weight 0 has one bucket'],
    'sh',
    `add a 1, add b 0, add c 1, ${synPerBucket}`,
    'c - a c - a c',
  ],
  [
    ['ip_vs_sh.c', 'ip_vs_sh_reassign', 'one server is deleted'],
    'sh',
    `add a 1, add b 1, add c 1, delete c, ${synPerBucket}`,
    'b a b a b a a',
  ],
  [
    ['ip_vs_sh.c', 'ip_vs_sh_reassign', 'a weight above the number of buckets'],
    'sh',
    `add a 1, add b 300, ${synPerBucket}`,
    'b b b b b b b',
  ],
  [
    ['ip_vs_core.c', 'ip_vs_in_hook', 'an open connection continues at weight 0'],
    'rr',
    'add a 1, add b 1, SYN 1, update b 0, ACK 1, SYN 2-3, FIN 1, ACK 1',
    'b b a a b b',
  ],
  [
    ['ip_vs_core.c', 'ip_vs_in_hook', 'a SYN on a connection to a draining server'],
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
    ['ip_vs_core.c', 'ip_vs_in_hook', 'the server is deleted'],
    'rr',
    'add a 1, add b 1, SYN 1-2, delete b, ACK 1, SYN 1, ACK 1',
    'b a - a a',
  ],
  [
    ['ip_vs_core.c', 'ip_vs_in_hook', 'the server is deleted and re-added'],
    'rr',
    'add a 1, add b 1, SYN 1, delete b, add b 1, ACK 1',
    'b b',
  ],
];

/** The writes expected for a real server that is no longer an endpoint. */
export interface GracefulCase {
  readonly origin: Origin;
  readonly server: RealServerOptions;
  readonly writes: readonly string[];
}

const gracefulOrigin = (description: string): Origin => [
  'pkg/proxy/ipvs/graceful_termination_test.go',
  'Test_GracefulDeleteRS',
  description,
];

/** The TCP cases from Kubernetes, whose servers have weight 100. */
export const gracefulCases: readonly GracefulCase[] = [
  {
    origin: gracefulOrigin('no connections'),
    server: { address: '10.0.0.1:80', weight: 100 },
    writes: ["deleteRealServer('10.0.0.1:80')"],
  },
  {
    origin: gracefulOrigin('active connections'),
    server: { address: '10.0.0.1:80', weight: 100, activeConn: 10 },
    writes: ["updateRealServer('10.0.0.1:80', 0)"],
  },
  {
    origin: gracefulOrigin('inactive connections'),
    server: { address: '10.0.0.1:80', weight: 100, inactiveConn: 10 },
    writes: ["updateRealServer('10.0.0.1:80', 0)"],
  },
];
