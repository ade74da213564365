import type { TestResult } from '../verdict/record.ts';
import { getGroupRules, type Rule } from './brief-rules.ts';

/** No more rules than these are quoted. */
const mostQuoted = 3;

/**
 * The rules that are worth quoting, the nearest to the failure first: those that name the field that differs, then those that share
 * most words with it. Another rule of the group goes before the `named` ones if it says what that field is.
 */
export function rankRules(test: TestResult, named: readonly Rule[], all: readonly Rule[]): Rule[] {
  const fields = listFields(test);
  const namesField = ({ text }: Rule) => listCodeWords(text).some((word) => fields.includes(word));
  const others = getGroupRules(test.group, all).filter((rule) => !named.includes(rule));
  const joining = named.some(namesField)
    ? others.filter(({ text }) => fields.some((field) => text.startsWith(`\`${field}\``)))
    : others.filter(namesField).slice(0, 1);
  const callee = /^[\w.]+/.exec(test.did.findLast((call) => /^\w/.test(call)) ?? '');
  const said = listWords(`${test.name} ${test.message} ${callee ?? ''}`);
  const countShared = ({ text }: Rule) => listWords(text).filter((w) => said.includes(w)).length;
  const ranked = (named.length > mostQuoted ? named.filter(namesField) : named).toSorted(
    (a, b) => +namesField(b) - +namesField(a) || countShared(b) - countShared(a),
  );
  return [...joining, ...ranked].slice(0, mostQuoted);
}

/** The field that differs first; of an item that only one side has, its own fields. */
function listFields({ differences: [first] = [] }: TestResult): string[] {
  if (!first) return [];
  const field = /([A-Za-z]\w*)(?:\[\d+\])*$/.exec(first.at)?.[1];
  if (field) return [field];
  if (first.expected !== null && first.received !== null) return [];
  return (first.expected ?? first.received)?.match(/\w+(?=: )/g) ?? [];
}

/** Names in backticks, and those that their capital letter shows to be code. */
function listCodeWords(text: string): string[] {
  return (text.match(/`[^`]*`|\b[a-z]+[A-Z]\w*/g) ?? []).flatMap(
    (code) => code.match(/\w+/g) ?? [],
  );
}

/** By their first letters, so that `request` and `requests` are one word. */
function listWords(text: string): string[] {
  return [...new Set(text.toLowerCase().match(/\b[a-z]{5}/g))];
}
