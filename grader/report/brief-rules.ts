import { listNames } from '../../text/words.ts';
import type { Step } from '../verdict/rules/steps.ts';

/** A numbered rule of a brief. */
export interface Rule {
  readonly number: number;
  /** As the brief has it, with code in backticks and a line for each item of a list. */
  readonly text: string;
  /** What is quoted in the place of `text`. Rules are still chosen by the words of `text`, so each language gets the same ones. */
  readonly translation?: string;
  /** The groups of tests that its title in the brief stands for. */
  readonly groups: readonly string[];
}

/**
 * Reads the numbered rules of a brief. A title above them stands in bold at the beginning of a line. It names a group of tests, or
 * one of the `steps`, whose groups then share its rules.
 */
export function readRules(brief: string, steps: readonly Step[] = []): Rule[] {
  const rules: Rule[] = [];
  let groups: readonly string[] = [];
  for (const [, title, number, text] of brief.matchAll(titleOrRule)) {
    if (title) groups = [title, ...(steps.find((step) => step.title === title)?.groups ?? [])];
    else if (Number(number) === rules.length + 1)
      rules.push({ number: Number(number), text: withoutMarkup(text!), groups });
  }
  return rules;
}

/** The same rules, each with its words from a translation of the brief. */
export function translateRules(rules: readonly Rule[], translatedBrief: string): Rule[] {
  const translated = readRules(translatedBrief);
  return rules.map((rule, index) => ({ ...rule, translation: translated[index]?.text }));
}

const titleOrRule = /^\*\*(.+?)\*\*|^(\d+)\. (.*(?:\n+ +\S.*)*)/gm;

function withoutMarkup(text: string): string {
  return text
    .replace(/(`[^`]*`)|\[\[(?:[^\]|]*\|)?(.+?)\]\]|\*\*(.+?)\*\*/g, '$1$2$3')
    .replace(/\n+ +/g, '\n');
}

/** `rule 6`, `rules 5 and 7`, `rules 5 to 9`. */
export function nameRules(rules: readonly Rule[]): string {
  const numbers = rules.map(({ number }) => number);
  const [first, last] = [numbers[0]!, numbers.at(-1)!];
  if (numbers.length === 1) return `rule ${first}`;
  if (numbers.length > 2 && last - first === numbers.length - 1) return `rules ${first} to ${last}`;
  return `rules ${listNames(numbers.map(String))}`;
}

/** The rules below the title of a group of tests. */
export function rulesOfGroup(group: string, rules: readonly Rule[]): Rule[] {
  return rules.filter(({ groups }) => groups.includes(group));
}
