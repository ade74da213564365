import { expect } from 'vitest';
import { type Restored, type Sender, type Sent, send, traceWays, type Way } from './packets.ts';

/** What a failure begins with. It can depend on whether only the masquerading is wrong. */
type Why = string | ((onlyMasquerading: boolean) => string);

/** Names one rule for where the packet goes, and another one for its masquerading. */
export function byRule(forEnd: string, forMasquerading: string, text: string): Why {
  return (onlyMasquerading) => `${onlyMasquerading ? forMasquerading : forEnd}: ${text}`;
}

/** Expects where one packet ends. */
export function expectEnd(sent: Sent, why: Why, expected: readonly string[]): void {
  if (isRight(sent, expected)) return;
  traceWays(sent);
  failAt(sent, expected, why, 'Where the packet goes');
}

/** Expects where the packets of each sender end. A failure and its trace begin with the first wrong one. */
export function expectEnds(
  rules: Restored,
  expected: Readonly<Partial<Record<Sender, readonly string[]>>>,
  why: Why,
  way: Omit<Way, 'from'> = {},
): void {
  const all = (Object.keys(expected) as Sender[]).map((from) => {
    return { from, wanted: expected[from] ?? [], ...send(rules, { ...way, from }) };
  });
  const wrong = all.filter((sent) => !isRight(sent, sent.wanted));
  const [first] = wrong;
  if (!first) return;
  traceWays(...new Set([...wrong, ...all]));
  const alike = wrong.filter(
    (sent) => isRight(sent, first.ends) && inWords(sent.wanted) === inWords(first.wanted),
  );
  const from = alike.map((sent) => senderNames[sent.from]).join(' or ');
  failAt(first, first.wanted, why, `Where a packet from ${from} goes`);
}

/** Expects that each of these addresses gets this share of the packets, and no other gets any. */
export function expectShares(
  sent: Sent,
  why: string,
  addresses: readonly string[],
  share: string,
): void {
  traceWays(sent);
  if (typeof sent.rules === 'string') expect(sent.rules, why).toBe(`${share} for each`);
  const shares = sent.ends.map((end) => {
    const [, percent = '100%', where] = /^(?:(\S+%) )?(?:to )?(.*)$/.exec(end) ?? [];
    return [where, percent];
  });
  const each = (value: string) => Object.fromEntries(addresses.map((address) => [address, value]));
  const received = { ...each('0%'), ...Object.fromEntries(shares) };
  expect(received, `${why}. The share of packets that each endpoint gets`).toEqual(each(share));
}

const senderNames = { pod: 'a Pod', node: 'the node', outside: 'outside' } as const;

function inWords(ends: readonly string[]): string {
  return ends.join('; ');
}

function isRight({ ends }: Sent, expected: readonly string[]): boolean {
  return inWords(ends) === inWords(expected);
}

function failAt(sent: Sent, expected: readonly string[], why: Why, what: string): void {
  const [wanted, came] = [inWords(expected), inWords(sent.ends)];
  const plain = (text: string) => text.replaceAll(', masqueraded', '');
  const onlyMasquerading = plain(wanted) === plain(came);
  const cause =
    onlyMasquerading && wanted.length > came.length && missesMasquerading(sent)
      ? neverReached
      : what;
  expect(came, `${typeof why === 'string' ? why : why(onlyMasquerading)}. ${cause}`).toBe(wanted);
}

const neverReached =
  'The packet never reaches your iptables rule for KUBE-MARK-MASQ, because an earlier one in the same chain sends it elsewhere';

/** Did the packet leave a chain before it came to that chain's rule for masquerading? */
function missesMasquerading({ rules, ways }: Sent): boolean {
  if (typeof rules === 'string') return false;
  const steps = ways.flatMap((way) => way.steps).filter(({ table }) => table === 'nat');
  const met = new Set(steps.map(({ rule }) => rule.line));
  const masquerading = steps
    .flatMap(({ chain }) => rules.nat.get(chain)?.rules ?? [])
    .filter(({ text }) => /-j\s+KUBE-MARK-MASQ/.test(text));
  return masquerading.length > 0 && masquerading.every(({ line }) => !met.has(line));
}
