import type { PacketState } from './packet.ts';
import type { IptablesRule, IptablesTableName } from './rule.ts';

/** A rule that was evaluated for a packet. */
export interface PacketStep {
  readonly table: IptablesTableName;
  readonly chain: string;
  readonly rule: IptablesRule;
  /** The first condition that failed, as written. Absent if the rule matched and was applied. */
  readonly unmet?: string;
}

/** One possible outcome for a packet. */
export interface PacketOutcome extends PacketState {
  /** The probability of this outcome. The probabilities of all outcomes add up to 1. */
  readonly probability: number;
  /** ACCEPT means that the packet is sent to `destination` and `port`, whether or not anything is listening. */
  readonly verdict: 'ACCEPT' | 'DROP' | 'REJECT';
  /** Every rule that was evaluated, in order. */
  readonly steps: readonly PacketStep[];
}

/** A packet on one of its possible paths. */
export interface Traveller {
  readonly probability: number;
  readonly packet: PacketState;
  readonly past: Past | undefined;
  /** Absent while rules are still being evaluated. */
  readonly verdict?: PacketOutcome['verdict'];
}

/** Paths that diverge share their history, so that a hundred endpoints don't need a hundred copies of it. */
interface Past {
  readonly step: PacketStep;
  readonly before: Past | undefined;
}

/** Returns the traveller with one more step recorded and its probability multiplied by `share`. */
export function passRule(one: Traveller, step: PacketStep, share: number): Traveller {
  const past = { step, before: one.past };
  return { ...one, probability: one.probability * share, past };
}

export function outcomeOf({
  probability,
  packet,
  past,
  verdict = 'ACCEPT',
}: Traveller): PacketOutcome {
  const steps: PacketStep[] = [];
  for (let at = past; at; at = at.before) steps.push(at.step);
  return { ...packet, probability, verdict, steps: steps.reverse() };
}
