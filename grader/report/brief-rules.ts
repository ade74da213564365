import { joinWithAnd, t } from '../../text/messages.ts';
import type { Step } from '../verdict/rules/steps.ts';

/** A numbered rule in an exercise's brief. */
export interface Rule {
  readonly number: number;
  /** The rule as written in the brief, with code in backticks and one line per list item. */
  readonly text: string;
  /**
   * Quoted instead of `text`. Rules are still ranked by `text`, so every language gets the same
   * ones.
   */
  readonly translation?: string;
  /** The test groups that the rule's heading covers. */
  readonly groups: readonly string[];
}

/**
 * Parses a brief's numbered rules. A heading is bold text at the start of a line. It names either a
 * test group or one of the `steps`, in which case all of that step's groups share the rules.
 */
export function parseRules(brief: string, steps: readonly Step[] = []): Rule[] {
  const rules: Rule[] = [];
  let groups: readonly string[] = [];
  for (const [, title, number, text] of brief.matchAll(titleOrRule)) {
    if (title) groups = [title, ...(steps.find((step) => step.title === title)?.groups ?? [])];
    else if (Number(number) === rules.length + 1)
      rules.push({ number: Number(number), text: stripMarkup(text!), groups });
  }
  return rules;
}

/** Adds each rule's text from a translated brief. */
export function translateRules(rules: readonly Rule[], translatedBrief: string): Rule[] {
  const translated = parseRules(translatedBrief);
  return rules.map((rule, index) => ({ ...rule, translation: translated[index]?.text }));
}

const titleOrRule = /^\*\*(.+?)\*\*|^(\d+)\. (.*(?:\n+ +\S.*)*)/gm;

function stripMarkup(text: string): string {
  return text
    .replace(/(`[^`]*`)|\[\[(?:[^\]|]*\|)?(.+?)\]\]|\*\*(.+?)\*\*/g, '$1$2$3')
    .replace(/\n+ +/g, '\n');
}

/** Formats rule numbers as `rule 6`, `rules 5 and 7` or `rules 5 to 9`. */
export function formatRuleNumbers(rules: readonly Rule[]): string {
  const numbers = rules.map(({ number }) => number);
  const first = numbers[0]!;
  const last = numbers.at(-1)!;
  if (numbers.length === 1) return t('rule {number}', { number: first });
  if (numbers.length > 2 && last - first === numbers.length - 1)
    return t('rules {first} to {last}', { first, last });
  return t('rules {numbers}', { numbers: joinWithAnd(numbers.map(String)) });
}

/** Formats consecutive rules compactly, as `rule 6` or `rules 5–9`. */
export function formatRuleRange(rules: readonly Rule[]): string {
  if (rules.length === 1) return formatRuleNumbers(rules);
  return t('rules {numbers}', { numbers: `${rules[0]!.number}–${rules.at(-1)!.number}` });
}

/** Returns the rules under a test group's heading. */
export function getGroupRules(group: string, rules: readonly Rule[]): Rule[] {
  return rules.filter(({ groups }) => groups.includes(group));
}
