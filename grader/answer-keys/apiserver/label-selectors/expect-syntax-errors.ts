import { expect } from 'vitest';
import { parseSelector } from '#exercise/apiserver/label-selectors';
import { batch } from '#suite';

/** Expects each string to be rejected with a SelectorSyntaxError that quotes it. */
export function expectSyntaxErrors(rule: string, ...texts: string[]): void {
  const outcomes = batch(
    parseSelector,
    texts.map((text) => [text]),
  );
  for (const [i, text] of texts.entries())
    expect(describeOutcome(outcomes[i]!), `${rule}: the string ${JSON.stringify(text)}`).toEqual(
      describeSyntaxError(text),
    );
}

/**
 * Describes the SelectorSyntaxError that a call threw, or returns the call's result. Other errors
 * are rethrown.
 */
function describeOutcome(outcome: ReturnType<typeof batch>[number]): unknown {
  if (!('error' in outcome)) return outcome.value;
  const { name, text } = outcome.error as Error & { text?: string };
  if (name !== 'SelectorSyntaxError') throw outcome.error;
  return describeSyntaxError(text);
}

function describeSyntaxError(text: string | undefined): string {
  return `a SelectorSyntaxError for: ${text}`;
}
