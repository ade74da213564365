import type { Random } from 'course/kit';
import { addresses, podGateway, podNetwork } from './network.ts';
import { podPort } from './services.ts';

const networks = [...Object.values(addresses), podGateway, podNetwork, '10.96.0.0/16'];

/** The pieces of a match condition. A `!` may be inserted between `before` and `after`. */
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

const markTargets = ['MARK --or-mark 0x1', 'MARK --xor-mark 0x3', 'MARK --set-xmark 0x2/0x2'];

const dnatTargets = [addresses['pod-1'], addresses['pod-2'], addresses.node].map(
  (address) => `DNAT --to-destination ${address}:${podPort}`,
);

// Always accept reply traffic, as any node does.
const acceptEstablished = '-m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT';

/**
 * Generates random iptables rules, to find differences between the packet tracer and the kernel.
 */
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
  const entryTargets = ['A', 'B', ...markTargets, ...dnatTargets];
  return [
    '*nat',
    ':B - [0:0]',
    ':A - [0:0]',
    ':C - [0:0]',
    ...rules(3, 'PREROUTING', entryTargets),
    ...rules(3, 'OUTPUT', entryTargets),
    ...rules(3, 'A', ['B', 'RETURN', 'ACCEPT', ...markTargets, ...dnatTargets]),
    ...rules(3, 'B', ['RETURN', ...markTargets, ...dnatTargets]),
    ...rules(3, 'POSTROUTING', ['C', 'MASQUERADE', 'RETURN', 'ACCEPT']),
    ...rules(2, 'C', ['MASQUERADE', 'RETURN', ...markTargets]),
    'COMMIT',
    '*filter',
    ':F - [0:0]',
    ...['INPUT', 'FORWARD', 'OUTPUT'].flatMap((chain) => [
      `-A ${chain} ${acceptEstablished}`,
      ...rules(2, chain, ['F', 'F', 'REJECT', 'ACCEPT', 'RETURN']),
    ]),
    ...rules(2, 'F', ['REJECT', 'DROP', 'RETURN', 'ACCEPT']),
    'COMMIT',
    '',
  ].join('\n');
}
