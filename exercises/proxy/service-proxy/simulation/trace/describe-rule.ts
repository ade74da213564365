import type { IptablesRules, PacketStep } from 'course/kit';
import { joinSentences, t } from '#simulation';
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
  const { chain, rule, unmet } = step;
  if (chain === markMasqChain) return undefined;
  const location = formatChain(rules, chain);
  const chainRules = rules.nat.get(chain)?.rules ?? [];
  const number = chainRules.indexOf(rule) + 1;
  const position = { number, total: chainRules.length };
  const entry = {
    location,
    rule: t('rule {number}/{total}', position),
    condition: formatConditions(rule),
    effect:
      rule.target?.kind === 'jump' ? formatChain(rules, rule.target.chain) : formatTarget(rule),
  };
  const isRandomMiss = getMatchProbability(rule) !== undefined && unmet?.includes('--probability');
  if (unmet === undefined || isRandomMiss) {
    const followsRandomRule = chainRules
      .slice(0, number - 1)
      .some((each) => getMatchProbability(each) !== undefined);
    const sentence = narrateRule(
      step,
      entry,
      t('rule::{number} of {total}', position),
      followsRandomRule,
    );
    return { ...entry, outcome: isRandomMiss ? 'passed by' : 'fits', sentence };
  }
  if (number < chainRules.length) return undefined;
  return {
    outcome: 'passed by',
    location,
    condition: t('no more rules'),
    effect: t('chain::return'),
    sentence: t('{chain}: no more rules match, so the packet returns to the previous chain.', {
      chain: location,
    }),
  };
}

/** The chain that marks packets for source NAT. */
const markMasqChain = 'KUBE-MARK-MASQ';

/** Formats a chain's name without its hash. An endpoint's chain gets its Pod's name: `KUBE-SEP (a)`. */
function formatChain(rules: IptablesRules, chain: string): string {
  const name = chain.replace(/-[A-Z0-9]{16}$/, '');
  const targets = rules.nat.get(chain)?.rules.map(formatTarget) ?? [];
  const pods = new Set(targets.flatMap((target) => findPodByEndpoint(target)?.name ?? []));
  return pods.size === 1 ? `${name} (${[...pods]})` : name;
}

function narrateRule(
  { rule, unmet }: PacketStep,
  { location: chain, condition, effect }: Pick<TraceEntry, 'location' | 'condition' | 'effect'>,
  position: string,
  followsRandomRule: boolean,
): string {
  const probability = getMatchProbability(rule);
  const values = { chain, position, condition, effect, percent: formatPercent(probability ?? 1) };
  if (probability !== undefined)
    return joinSentences([
      followsRandomRule
        ? t('{chain}, rule {position}, at random: {percent} of the rest go to {effect}.', values)
        : t('{chain}, rule {position}, at random: {percent} go to {effect}.', values),
      unmet ? t('This packet does not.') : t('This packet does.'),
    ]);
  if (rule.target?.kind === 'DNAT')
    return t('{chain}, rule {position}: the destination becomes {effect} (DNAT).', values);
  return joinSentences([
    t('{chain}, rule {position}, matches: {condition}.', values),
    narrateEffect(effect, rule.target?.kind === 'jump'),
  ]);
}

function narrateEffect(effect: string, isJump: boolean): string {
  if (effect === markMasqChain)
    return t('The packet is marked, so that its source will be rewritten (SNAT).');
  return isJump
    ? t('The packet jumps to {effect}.', { effect })
    : t('The target is {effect}.', { effect });
}
