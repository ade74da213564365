import { expect } from 'vitest';
import { parseSelector } from '#exercise/apiserver/label-selectors';
import { batch } from '#suite';

/** Each of the texts must be refused, by an error that quotes it. */
export function expectRefusals(rule: string, ...texts: string[]): void {
  const answers = batch(
    parseSelector,
    texts.map((text) => [text]),
  );
  for (const [i, text] of texts.entries())
    expect(verdict(answers[i]!), `${rule}: the string ${JSON.stringify(text)}`).toEqual(
      refusalOf(text),
    );
}

/** The text that a SelectorSyntaxError quotes; for a call that returns, what it returned. */
function verdict(answer: ReturnType<typeof batch>[number]): unknown {
  if (!('error' in answer)) return answer.value;
  const { name, text } = answer.error as Error & { text?: string };
  if (name !== 'SelectorSyntaxError') throw answer.error;
  return refusalOf(text);
}

function refusalOf(text: string | undefined): string {
  return `a SelectorSyntaxError for: ${text}`;
}
