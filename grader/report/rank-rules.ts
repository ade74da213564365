import type { TestResult } from '../verdict/record.ts';
import { getGroupRules, type Rule } from './brief-rules.ts';

const maxQuotedRules = 3;

/**
 * Picks the rules to quote for a failure, most relevant first: those that mention the differing
 * field, then those that share the most words with the failure. Another rule of the group goes
 * ahead of the `mentioned` ones if it defines that field.
 */
export function rankRules(
  test: TestResult,
  mentioned: readonly Rule[],
  allRules: readonly Rule[],
): Rule[] {
  const fields = listFields(test);
  const mentionsField = ({ text }: Rule) =>
    listCodeWords(text).some((word) => fields.includes(word));
  const others = getGroupRules(test.group, allRules).filter((rule) => !mentioned.includes(rule));
  const additional = mentioned.some(mentionsField)
    ? others.filter(({ text }) => fields.some((field) => text.startsWith(`\`${field}\``)))
    : others.filter(mentionsField).slice(0, 1);
  const callee = /^[\w.]+/.exec(test.did.findLast((call) => /^\w/.test(call)) ?? '');
  const failureStems = listStems(`${test.name} ${test.message} ${callee ?? ''}`);
  const countShared = ({ text }: Rule) =>
    listStems(text).filter((w) => failureStems.includes(w)).length;
  const ranked = (
    mentioned.length > maxQuotedRules ? mentioned.filter(mentionsField) : mentioned
  ).toSorted((a, b) => +mentionsField(b) - +mentionsField(a) || countShared(b) - countShared(a));
  return [...additional, ...ranked].slice(0, maxQuotedRules);
}

/**
 * Returns the first differing field. For an item that only one side has, returns that item's
 * fields.
 */
function listFields({ differences: [first] = [] }: TestResult): string[] {
  if (!first) return [];
  const field = /([A-Za-z]\w*)(?:\[\d+\])*$/.exec(first.at)?.[1];
  if (field) return [field];
  if (first.expected !== null && first.received !== null) return [];
  return (first.expected ?? first.received)?.match(/\w+(?=: )/g) ?? [];
}

/** Returns the identifiers in a rule: words in backticks, and camelCase words. */
function listCodeWords(text: string): string[] {
  return (text.match(/`[^`]*`|\b[a-z]+[A-Z]\w*/g) ?? []).flatMap(
    (code) => code.match(/\w+/g) ?? [],
  );
}

/** Returns each word's first five letters, so that `request` and `requests` match. */
function listStems(text: string): string[] {
  return [...new Set(text.toLowerCase().match(/\b[a-z]{5}/g))];
}
