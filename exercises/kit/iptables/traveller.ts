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
  /** The probabilities of all outcomes add up to 1. */
  readonly probability: number;
  /** ACCEPT means that it's sent to `destination` and `port`, even if nothing is listening. */
  readonly verdict: 'ACCEPT' | 'DROP' | 'REJECT';
  /** Every rule that was evaluated, in order. */
  readonly steps: readonly PacketStep[];
}

/** A packet on one of its possible paths. */
export interface Traveller {
  readonly probability: number;
  readonly packet: PacketState;
  readonly past: Past | undefined;
  /** Absent until a rule decides. */
  readonly verdict?: PacketOutcome['verdict'];
}

/** Paths share their history, so a hundred endpoints don't need a hundred copies. */
interface Past {
  readonly step: PacketStep;
  readonly before: Past | undefined;
}

/** Records one more step and scales the probability by `share`. */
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
