import fc from 'fast-check';
import { expect } from 'vitest';
import { casesOf } from '#cases';
import { attachCalls, callAll } from '#suite';

type Ask<Args extends unknown[], Answer> = (...args: Args) => Answer;

/** Asks the graded function and one that is right the same random questions. `tell` says a call in short. */
export function compareAnswers<Args extends unknown[], Answer>(
  graded: Ask<Args, Answer>,
  right: Ask<Args, Answer>,
  anyArgs: fc.Arbitrary<Args>,
  { rules, tell }: { readonly rules: string; readonly tell: (...args: Args) => string },
): void {
  const anyQuestions = casesOf(anyArgs, 40).map((questions) => {
    const text = () => questions.map((args) => tell(...args)).join('\n');
    return Object.defineProperty(questions, fc.toStringMethod, { value: text });
  });
  const property = fc.property(anyQuestions, (questions) => {
    const answers = callAll(questions.map((args) => ({ on: graded, args })));
    // The input of the property tells it all.
    attachCalls(() => []);
    for (const [i, args] of questions.entries()) expect(answers[i], rules).toEqual(right(...args));
  });
  fc.assert(property, { numRuns: 1 });
}
