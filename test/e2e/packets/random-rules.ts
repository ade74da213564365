import type { Random } from 'course/kit';
import { addresses, podGateway, podNetwork } from './network.ts';
import { podPort } from './services.ts';

const networks = [...Object.values(addresses), podGateway, podNetwork, '10.96.0.0/16'];

/** What a condition is made of: `!` may stand before the last part. */
const conditions: readonly (readonly [before: string, after: string, values: readonly string[]])[] =
  [
    ['', '-s', networks],
    ['', '-d', networks],
    ['', '--dport', ['80', '30001', String(podPort)]],
    ['-m addrtype ', '--src-type', ['LOCAL']],
    ['-m addrtype ', '--dst-type', ['LOCAL']],
    ['-m mark ', '--mark', ['0x1/0x1', '0x2/0x2', '0x3', '0x0']],
    ['-m conntrack ', '--ctstate', ['NEW', 'DNAT', 'ESTABLISHED']],
    ['-m statistic --mode random ', '--probability', ['0.5']],
  ];

const marks = ['MARK --or-mark 0x1', 'MARK --xor-mark 0x3', 'MARK --set-xmark 0x2/0x2'];

const redirections = [addresses['pod-1'], addresses['pod-2'], addresses.node].map(
  (address) => `DNAT --to-destination ${address}:${podPort}`,
);

// What answers a connection is not asked again, as on any node.
const answers = '-m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT';

/** Rules that nobody would write: whatever the tracer and the kernel do differently, some of them show. */
export function randomRules(random: Random): string {
  const pickOne = <T>(values: readonly T[]): T => values[random.intn(values.length)] as T;
  const condition = (): string => {
    const [before, after, values] = pickOne(conditions);
    return `${before}${pickOne(['', '! '])}${after} ${pickOne(values)} `;
  };
  const rules = (count: number, chain: string, targets: readonly string[]): string[] =>
    Array.from(
      { length: count },
      () => `-A ${chain} -p tcp ${pickOne(['', condition()])}-j ${pickOne(targets)}`,
    );
  const settle = ['A', 'B', ...marks, ...redirections];
  return [
    '*nat',
    ':B - [0:0]',
    ':A - [0:0]',
    ':C - [0:0]',
    ...rules(3, 'PREROUTING', settle),
    ...rules(3, 'OUTPUT', settle),
    ...rules(3, 'A', ['B', 'RETURN', 'ACCEPT', ...marks, ...redirections]),
    ...rules(3, 'B', ['RETURN', ...marks, ...redirections]),
    ...rules(3, 'POSTROUTING', ['C', 'MASQUERADE', 'RETURN', 'ACCEPT']),
    ...rules(2, 'C', ['MASQUERADE', 'RETURN', ...marks]),
    'COMMIT',
    '*filter',
    ':F - [0:0]',
    ...['INPUT', 'FORWARD', 'OUTPUT'].flatMap((chain) => [
      `-A ${chain} ${answers}`,
      ...rules(2, chain, ['F', 'F', 'REJECT', 'ACCEPT', 'RETURN']),
    ]),
    ...rules(2, 'F', ['REJECT', 'DROP', 'RETURN', 'ACCEPT']),
    'COMMIT',
    '',
  ].join('\n');
}
