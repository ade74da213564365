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

/** One possible path of a packet through the chains. */
export interface PacketPath {
  readonly probability: number;
  readonly packet: PacketState;
  readonly past: StepHistory | undefined;
  /** Absent until a rule decides. */
  readonly verdict?: PacketOutcome['verdict'];
}

/** A linked list, so that a hundred endpoints' paths can share their common steps. */
interface StepHistory {
  readonly step: PacketStep;
  readonly before: StepHistory | undefined;
}

/** Records one more step and scales the probability by `share`. */
export function addStep(path: PacketPath, step: PacketStep, share: number): PacketPath {
  const past = { step, before: path.past };
  return { ...path, probability: path.probability * share, past };
}

export function toOutcome({
  probability,
  packet,
  past,
  verdict = 'ACCEPT',
}: PacketPath): PacketOutcome {
  const steps: PacketStep[] = [];
  for (let entry = past; entry; entry = entry.before) steps.push(entry.step);
  return { ...packet, probability, verdict, steps: steps.reverse() };
}
