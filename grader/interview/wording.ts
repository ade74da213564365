import { type Markup, markup } from '../../text/index.ts';
import { formatList } from '../../text/words.ts';
import type { Symptom } from './findings.ts';
import type { Watch } from './instrument.ts';
import type { Mutation } from './mutations.ts';
import type { Wording } from './question.ts';

/** A mutation that matters to a call, with the code and the values of its subject in that call. */
export interface Cause extends Mutation {
  readonly fact?: { readonly code: string; readonly values: readonly string[] } | undefined;
}

interface Call {
  readonly name: string;
  readonly input: readonly string[];
  /** One for each line, with the main one first. */
  readonly causes: readonly Cause[];
}

const maxQuoteLength = 100;
const maxUses = 3;

export function wordSymptom({ name, input, causes }: Call, symptom: Symptom): Wording {
  const [main, ...others] = causes as [Cause, ...Cause[]];
  const fact = main.fact && markup`, where ${describeFact(main)}`;
  return {
    setting: markup`Imagine a copy of your file with a small mistake in one line. We call ${code(name)} in both, with this input:`,
    input,
    prompt: markup`${describeSymptom(symptom)} Which line would you suspect, and why?`,
    answer: markup`Line ${main.line}${fact ?? ''}. You get this symptom ${describeChange(main)}.`,
    guide: [
      markup`Guesses, or can't say which lines this input runs.`,
      markup`Reasons their way close to the line, names it without a reason, or explains it only after you point to it.`,
      markup`Names the line, and explains how a mistake there leads to the symptom.${describeOthers(others)}`,
    ],
  };
}

export function wordValue(
  { name, input, causes }: Call,
  watch: Watch,
  values: readonly string[],
): Wording {
  const subject = markup`${code(watch.name)} (line ${watch.line})`;
  const each = values.length > 1 ? ' each time' : '';
  const ask =
    watch.type === 'helper'
      ? markup`What does your helper ${subject} return${each}?`
      : markup`What does ${subject} end up holding${each}?`;
  const reasons = causes.map(
    (cause, index) =>
      markup`${index > 0 && ', and '}${cause.fact ? describeFact(cause) : markup`${quote(cause.before)} runs`} on line ${cause.line}`,
  );
  return {
    setting: markup`Your ${code(name)} is called with this input:`,
    input,
    prompt: markup`${ask} How does your code arrive at that, and what does it need it for?`,
    answer: markup`${listValues(values)}, which is used on ${nameLines(watch.uses.slice(0, maxUses))}. On the way there, ${reasons}.`,
    guide: [
      markup`Guesses, or only reads the code aloud.`,
      markup`Gets the value but can't say what it's for, or explains the steps and the purpose but slips on the value.`,
      markup`Gets the value, in any notation, explains the steps in their own words, and says what the code does with it.`,
    ],
  };
}

export function wordRule(topic: string, behavior: string, causes: readonly Mutation[]): Wording {
  const [main, ...others] = causes as [Mutation, ...Mutation[]];
  return {
    setting: markup`In the part of the exercise called “${topic}”, your code meets this requirement: “${behavior}”.`,
    input: [],
    prompt: markup`Which line makes sure of that, and how?`,
    answer: markup`Line ${main.line}. The test for this requirement fails ${describeChange(main)}.`,
    guide: [
      markup`Guesses, or only finds the function.`,
      markup`Names the line but can't link it to the requirement, or explains it only after you point to it.`,
      markup`Points to that code, and explains what would happen without it.${describeOthers(others)}`,
    ],
  };
}

/** Compares with the student's code rather than with what's right, since a brief may allow both. */
function describeSymptom({ type, path, field, right, wrong }: Symptom): Markup {
  const show = (value: string) => (value ? code(value) : 'missing');
  const contrast = markup`is ${show(right)} with your code, but ${show(wrong)} with the copy.`;
  switch (type) {
    case 'state':
      return markup`Afterward, ${code(path)} ${contrast}`;
    case 'argument':
      return markup`In a call to ${code(path)}, ${field ? code(field) : 'an argument'} ${contrast}`;
    case 'count':
      if (right === '0') return markup`Your code doesn't call ${code(path)}, but the copy does.`;
      return markup`Your code calls ${code(path)} ${formatTimes(right)}, but the copy ${wrong === '0' ? 'never does' : `calls it ${formatTimes(wrong)}`}.`;
    case 'returns':
      if (path) return markup`The result's ${code(path.replace(/^result\.?/, ''))} ${contrast}`;
      return markup`Your code ${describeOutcome(right)}, but the copy ${describeOutcome(wrong)}.`;
  }
}

function describeOutcome(outcome: string): Markup {
  const value = outcome.replace(/^throw /, '');
  return markup`${value === outcome ? 'returns' : 'throws'} ${code(value)}`;
}

function formatTimes(count: string): string {
  return ['once', 'twice'][Number(count) - 1] ?? `${count} times`;
}

function describeChange({ before, after, fact }: Cause): Markup {
  const subject = fact?.code === before ? 'that' : quote(before);
  if (after === '') return markup`if ${subject} is left out`;
  if (/^(true|false)$/.test(after)) return markup`if ${subject} is always treated as ${after}`;
  return markup`if ${subject} becomes ${quote(after)}`;
}

function describeOthers(others: readonly Cause[]): Markup {
  const items = others.map(
    (other, index) =>
      markup`${index > 0 && '; '}line ${other.line}, ${describeChange({ ...other, fact: undefined })}`,
  );
  const listed = others.length > 0 && markup` These count too: ${items}.`;
  return markup`${listed} Accept another line if the student can show that it would have the same effect.`;
}

function describeFact({ fact }: Cause): Markup {
  const { values } = fact!;
  return markup`${quote(fact!.code)} is ${listValues(new Set(values).size === 1 ? values.slice(0, 1) : values)}`;
}

function listValues(values: readonly string[]): Markup {
  return markup`${values.map((value, index) => markup`${index > 0 && ', then '}${code(value)}`)}`;
}

function nameLines(lines: readonly number[]): string {
  return `${lines.length > 1 ? 'lines' : 'line'} ${formatList(lines.map(String))}`;
}

function quote(source: string): Markup {
  const text = source.replace(/\s*\n\s*(?=\.)|;$/g, '').replace(/\s+/g, ' ');
  return code(text.length > maxQuoteLength ? `${text.slice(0, maxQuoteLength)}…` : text);
}

function code(text: string): Markup {
  return markup`<code>${text}</code>`;
}
