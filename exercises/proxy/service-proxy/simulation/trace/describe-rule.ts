import type { IptablesRules, PacketStep } from 'course/kit';
import { findPodByEndpoint } from '../cluster/web-pods.ts';
import {
  formatConditions,
  formatPercent,
  formatTarget,
  getMatchProbability,
} from './format-rule.ts';
import type { TraceEntry } from './trace-entry.ts';

/**
 * Describes a `nat` rule that was evaluated to choose the destination. Returns undefined if the
 * rule is irrelevant to the packet.
 */
export function describeRule(rules: IptablesRules, step: PacketStep): TraceEntry | undefined {
  const { chain: location, rule, unmet } = step;
  if (location === markMasqChain) return undefined;
  const chainRules = rules.nat.get(location)?.rules ?? [];
  const number = chainRules.indexOf(rule) + 1;
  const entry = {
    location,
    rule: `${number} of ${chainRules.length}`,
    condition: formatConditions(rule),
    effect: describeEffect(rules, step),
  };
  const isRandomMiss = getMatchProbability(rule) !== undefined && unmet?.includes('--probability');
  if (unmet === undefined || isRandomMiss) {
    const followsRandomRule = chainRules
      .slice(0, number - 1)
      .some((each) => getMatchProbability(each) !== undefined);
    const sentence = `${location}, rule ${entry.rule}${formatRuleClause(step, entry, followsRandomRule)}`;
    return { ...entry, outcome: isRandomMiss ? 'passed by' : 'fits', sentence };
  }
  if (number < chainRules.length) return undefined;
  return {
    outcome: 'passed by',
    location,
    condition: 'no more rules',
    effect: 'return',
    sentence: `${location}: no more rules match, so the packet returns to the previous chain.`,
  };
}

/** The chain that marks packets for source NAT. */
const markMasqChain = 'KUBE-MARK-MASQ';

/**
 * Describes a rule's effect. An endpoint's chain is followed by its Pod's name:
 * `KUBE-SEP-XPGD46QRK7WJZT7O (a)`.
 */
function describeEffect(rules: IptablesRules, { rule }: PacketStep): string {
  const effect = formatTarget(rule);
  if (rule.target?.kind !== 'jump') return effect;
  const targets = rules.nat.get(rule.target.chain)?.rules.map(formatTarget) ?? [];
  const pod = targets.map(findPodByEndpoint).find((each) => each !== undefined);
  return pod ? `${effect} (${pod.name})` : effect;
}

function formatRuleClause(
  { rule, unmet }: PacketStep,
  { condition, effect }: Pick<TraceEntry, 'condition' | 'effect'>,
  /** Whether earlier random rules have already taken a share of the packets. */
  followsRandomRule: boolean,
): string {
  const probability = getMatchProbability(rule);
  if (probability !== undefined)
    return `, at random: ${formatPercent(probability)}${followsRandomRule ? ' of the rest' : ''} go to ${effect}. This packet does${unmet ? ' not' : ''}.`;
  if (effect === markMasqChain)
    return `, matches: ${condition}. The packet is marked, so that its source will be rewritten (SNAT).`;
  if (rule.target?.kind === 'DNAT') return `: the destination becomes ${effect} (DNAT).`;
  return `, matches: ${condition}. ${rule.target?.kind === 'jump' ? 'The packet jumps to' : 'The target is'} ${effect}.`;
}
