// Assertions on where the learner's iptables rules send a simulated packet. An outcome is a string
// such as `REJECT` or `50% to 10.180.0.1:80, masqueraded`, where masqueraded means that the source
// address was rewritten. A packet has several outcomes if the rules choose at random.
import { expect } from 'vitest';
import {
  attachPaths,
  type PacketOptions,
  type RestoreResult,
  type Sender,
  type SentPacket,
  send,
} from './packets.ts';

/** The start of a failure message. It may depend on whether masquerading is the only difference. */
type FailureMessage = string | ((onlyMasquerading: boolean) => string);

/**
 * Creates a message that cites one rule of the brief for a wrong destination and another for wrong
 * masquerading.
 */
export function citeRules(
  forDestination: string,
  forMasquerading: string,
  text: string,
): FailureMessage {
  return (onlyMasquerading) => `${onlyMasquerading ? forMasquerading : forDestination}: ${text}`;
}

/** Checks where a packet ends up. */
export function expectOutcome(
  sent: SentPacket,
  message: FailureMessage,
  expected: readonly string[],
): void {
  if (hasOutcomes(sent, expected)) return;
  attachPaths(sent);
  reportMismatch(sent, expected, message);
}

/**
 * Checks where each sender's packets end up. The failure message and trace start with the first
 * mismatch.
 */
export function expectOutcomes(
  rules: RestoreResult,
  expected: Readonly<Partial<Record<Sender, readonly string[]>>>,
  message: FailureMessage,
  options: Omit<PacketOptions, 'from'> = {},
): void {
  const results = (Object.keys(expected) as Sender[]).map((from) => {
    return { wanted: expected[from] ?? [], ...send(rules, { ...options, from }) };
  });
  const mismatches = results.filter((sent) => !hasOutcomes(sent, sent.wanted));
  const [first] = mismatches;
  if (!first) return;
  attachPaths(...new Set([...mismatches, ...results]));
  reportMismatch(first, first.wanted, message);
}

/**
 * Checks that each address gets the given share of the packets, and that no other address gets any.
 */
export function expectShares(
  sent: SentPacket,
  message: string,
  addresses: readonly string[],
  share: string,
): void {
  attachPaths(sent);
  if (typeof sent.rules === 'string')
    expect(sent.rules, `${message}. Compared: where the packets go`).toBe(`${share} for each`);
  const shares = sent.outcomes.map((outcome) => {
    const [, percent = '100%', destination] = /^(?:(\S+%) )?(?:to )?(.*)$/.exec(outcome) ?? [];
    return [destination, percent];
  });
  const forAllAddresses = (value: string) =>
    Object.fromEntries(addresses.map((address) => [address, value]));
  const received = { ...forAllAddresses('0%'), ...Object.fromEntries(shares) };
  const inOrder = addresses.map((address) => received[address]).join(', ');
  expect(
    received,
    `${message}. In the order of the endpoints argument, they get ${inOrder}. Compared: the share of packets that each endpoint gets`,
  ).toEqual(forAllAddresses(share));
}

function joinOutcomes(outcomes: readonly string[]): string {
  return outcomes.join('; ');
}

function hasOutcomes({ outcomes }: SentPacket, expected: readonly string[]): boolean {
  return joinOutcomes(outcomes) === joinOutcomes(expected);
}

function reportMismatch(
  sent: SentPacket,
  expected: readonly string[],
  message: FailureMessage,
): void {
  const [expectedText, actualText] = [joinOutcomes(expected), joinOutcomes(sent.outcomes)];
  const stripMasquerading = (text: string) => text.replaceAll(', masqueraded', '');
  const onlyMasquerading = stripMasquerading(expectedText) === stripMasquerading(actualText);
  const cause =
    onlyMasquerading && expectedText.length > actualText.length && missesMasquerading(sent)
      ? ` ${neverReachedMessage}.`
      : '';
  const unchanged = sent.description.endsWith(actualText) ? ', and it passed unchanged' : '';
  const packet =
    typeof sent.rules === 'string'
      ? "Your iptables rules can't be loaded"
      : `The packet is ${sent.description}${unchanged}`;
  expect(
    actualText,
    `${typeof message === 'string' ? message : message(onlyMasquerading)}. ${packet}.${cause} Compared: where your iptables rules send the packet`,
  ).toBe(expectedText);
}

const neverReachedMessage =
  'The packet never reaches your iptables rule for KUBE-MARK-MASQ, because an earlier one in the same chain sends it elsewhere';

/** Returns true if the packet left its chains before reaching any of their masquerading rules. */
function missesMasquerading({ rules, paths }: SentPacket): boolean {
  if (typeof rules === 'string') return false;
  const steps = paths.flatMap((path) => path.steps).filter(({ table }) => table === 'nat');
  const visitedLines = new Set(steps.map(({ rule }) => rule.line));
  const masquerading = steps
    .flatMap(({ chain }) => rules.nat.get(chain)?.rules ?? [])
    .filter(({ text }) => /-j\s+KUBE-MARK-MASQ/.test(text));
  return masquerading.length > 0 && masquerading.every(({ line }) => !visitedLines.has(line));
}
