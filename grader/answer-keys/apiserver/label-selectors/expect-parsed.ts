import { SelectorSyntaxError } from 'course/kit';
import { type Assertion, expect } from 'vitest';
import { parseSelector } from '#exercise/apiserver/label-selectors';
import { attachCalls, batch } from '#suite';

const outcomeCaption = 'Compared: what parseSelector returns or throws';

/** Returns an `expect` for a valid string's requirements. A rejection cites the rule too. */
export function expectParsed(rule: string, text: string): Assertion<void, unknown> {
  try {
    return expect<unknown>(parseSelector(text), rule);
  } catch (error) {
    const outcome = `throws a SelectorSyntaxError for '${getRejectedText(error)}'`;
    return expect<unknown>(outcome, `${rule}. ${outcomeCaption}`);
  }
}

/** Expects each string to be rejected with a SelectorSyntaxError that quotes it. */
export function expectSyntaxErrors(rule: string, ...texts: string[]): void {
  const outcomes = batch(
    parseSelector,
    texts.map((text) => [text]),
  );
  for (const [i, text] of texts.entries()) {
    const outcome = outcomes[i]!;
    if ('error' in outcome && getRejectedText(outcome.error) === text) continue;
    attachCalls(() => [`parseSelector(${JSON.stringify(text)})`]);
    if ('error' in outcome)
      expect(
        getRejectedText(outcome.error),
        `${rule}. Compared: the text of the SelectorSyntaxError`,
      ).toBe(text);
    else expect(() => outcome.value, `${rule}. ${outcomeCaption}`).toThrow(SelectorSyntaxError);
  }
}

/** Returns the string that a SelectorSyntaxError quotes. Other errors are rethrown. */
function getRejectedText(error: unknown): string {
  const { name, text } = error as Error & { text?: string };
  if (name !== 'SelectorSyntaxError') throw error;
  return String(text);
}
