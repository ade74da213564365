// Assertions on where the learner's iptables rules send a simulated packet. An outcome is a string
// such as `REJECT` or `50% to 10.180.0.1:80, masqueraded`, where masqueraded means that the source
// address was rewritten. A packet has several outcomes if the rules choose at random.
import type { IptablesRule, PacketStep } from 'course/kit';
import { expect } from 'vitest';
import { abbreviateChains } from './generate-rules.ts';
import {
  attachPaths,
  type PacketOptions,
  type RestoreResult,
  type Sender,
  type SentPacket,
  send,
  senders,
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
  const culprit =
    onlyMasquerading && !expectedText.includes('masqueraded')
      ? findMasqueradingStep(sent)
      : undefined;
  let cause = '';
  if (culprit) cause = ` It's masqueraded by \`${abbreviateChains(culprit.rule.text)}\`.`;
  else if (onlyMasquerading && masqueradesTooLate(sent, expected))
    cause = ` ${neverReachedMessage}.`;
  const situation = typeof message === 'string' ? message : message(onlyMasquerading);
  const start = culprit && ignoresDestination(culprit, sent) ? anyDestinationMessage : situation;
  const unchanged = sent.description.endsWith(actualText) ? ', and it passed unchanged' : '';
  const packet =
    typeof sent.rules === 'string'
      ? "Your iptables rules can't be loaded"
      : `The packet is ${sent.description}${unchanged}`;
  // Several outcomes are easier to compare as arrays than as one long string.
  const isSplit = Math.max(expected.length, sent.outcomes.length) > 1;
  expect(
    isSplit ? sent.outcomes : actualText,
    `${start}. ${packet}.${cause} Compared: where your iptables rules send the packet`,
  ).toEqual(isSplit ? expected : expectedText);
}

const neverReachedMessage =
  'The packet never reaches your iptables rule for KUBE-MARK-MASQ, because an earlier one in the same chain sends it elsewhere';

const anyDestinationMessage =
  'Rule 7: The mistake is in clusterIPRules, which must masquerade only packets for the cluster IP';

function isMasquerading({ text }: IptablesRule): boolean {
  return /-j\s+KUBE-MARK-MASQ/.test(text);
}

function findMasqueradingStep({ paths }: SentPacket): PacketStep | undefined {
  return paths
    .flatMap(({ steps }) => steps)
    .find(({ rule, unmet }) => unmet === undefined && isMasquerading(rule));
}

/** Whether an external packet matched the iptables rule for the cluster IP, which lacks a `-d`. */
function ignoresDestination({ chain, rule }: PacketStep, { paths }: SentPacket): boolean {
  return (
    paths[0]?.source === senders.outside &&
    /^KUBE-(SERVICES|SV[CL]-)/.test(chain) &&
    rule.text.includes('!') &&
    !/\s(-d|--destination)\s/.test(rule.text)
  );
}

/** Whether the outcomes would be right if each chain started with its masquerading rules. */
function masqueradesTooLate({ rules, resend }: SentPacket, expected: readonly string[]): boolean {
  if (typeof rules === 'string') return false;
  const masqueradingFirst = (a: IptablesRule, b: IptablesRule) =>
    Number(isMasquerading(b)) - Number(isMasquerading(a));
  const nat = new Map(
    [...rules.nat].map(([name, chain]) => [
      name,
      { ...chain, rules: chain.rules.toSorted(masqueradingFirst) },
    ]),
  );
  return hasOutcomes(resend({ ...rules, nat }), expected);
}
