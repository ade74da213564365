import type { IptablesRules, PacketStep } from 'course/kit';
import { webPodAt } from '../cluster/web-pods.ts';
import type { Passage } from './passage.ts';
import { conditionWords, diceOf, effectWords, percent } from './rule-words.ts';

/** A rule of the table that chooses the destination; nothing for one that has nothing to do with the packet. */
export function rulePassage(rules: IptablesRules, step: PacketStep): Passage | undefined {
  const { chain: place, rule, unmet } = step;
  if (place === marking) return undefined;
  const all = rules.nat.get(place)?.rules ?? [];
  const number = all.indexOf(rule) + 1;
  const passage = {
    place,
    rule: `${number} of ${all.length}`,
    condition: conditionWords(rule),
    effect: effectOf(rules, step),
  };
  const isDice = diceOf(rule) !== undefined && unmet?.includes('--probability');
  if (unmet === undefined || isDice) {
    const isRest = all.slice(0, number - 1).some((each) => diceOf(each) !== undefined);
    const sentence = `${place}, rule ${passage.rule}${ruleSentence(step, passage, isRest)}`;
    return { ...passage, outcome: isDice ? 'passed by' : 'fits', sentence };
  }
  if (number < all.length) return undefined;
  return {
    outcome: 'passed by',
    place,
    condition: 'no more rules',
    effect: 'return',
    sentence: `${place}: no more rules match, so the packet returns to the previous chain.`,
  };
}

/** The chain that marks packets whose source is to be replaced. */
const marking = 'KUBE-MARK-MASQ';

/** The chain of an endpoint is told with its Pod: `KUBE-SEP-XPGD46QRK7WJZT7O (a)`. */
function effectOf(rules: IptablesRules, { rule }: PacketStep): string {
  const effect = effectWords(rule);
  if (rule.target?.kind !== 'jump') return effect;
  const goals = rules.nat.get(rule.target.chain)?.rules.map(effectWords) ?? [];
  const pod = goals.map(webPodAt).find((each) => each !== undefined);
  return pod ? `${effect} (${pod.name})` : effect;
}

function ruleSentence(
  { rule, unmet }: PacketStep,
  { condition, effect }: Pick<Passage, 'condition' | 'effect'>,
  /** Did dice before it take some packets away? */
  isRest: boolean,
): string {
  const dice = diceOf(rule);
  if (dice !== undefined)
    return `, at random: ${percent(dice)}${isRest ? ' of the rest' : ''} go to ${effect}. This packet does${unmet ? ' not' : ''}.`;
  if (effect === marking)
    return `, matches: ${condition}. The packet is marked, so that its source will be rewritten (SNAT).`;
  if (rule.target?.kind === 'DNAT') return `: the destination becomes ${effect} (DNAT).`;
  return `, matches: ${condition}. ${rule.target?.kind === 'jump' ? 'The packet jumps to' : 'The target is'} ${effect}.`;
}
