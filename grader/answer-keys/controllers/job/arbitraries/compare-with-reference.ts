import * as fc from 'fast-check';
import { expect } from 'vitest';
import { casesOf } from '#cases';
import { attachCalls, callAll } from '#suite';

type Fn<Args extends unknown[], Result> = (...args: Args) => Result;

/**
 * Checks that `graded` and `reference` return the same results for random arguments. `formatCall`
 * summarizes a call for the failure message, and `explain` returns its note.
 */
export async function compareWithReference<Args extends unknown[], Result>(
  graded: Fn<Args, Result>,
  reference: Fn<Args, Result>,
  anyArgs: fc.Arbitrary<Args>,
  {
    explain,
    formatCall,
  }: {
    readonly explain: (result: unknown, ...args: Args) => string;
    readonly formatCall: (...args: Args) => string;
  },
): Promise<void> {
  const anyArgLists = casesOf(anyArgs, 40).map((argLists) => {
    const text = () => argLists.map((args) => formatCall(...args)).join('\n');
    return Object.defineProperty(argLists, fc.toStringMethod, { value: text });
  });
  const property = fc.property(anyArgLists, (argLists) => {
    const results = callAll(argLists.map((args) => ({ on: graded, args })));
    // The property's counterexample already shows the calls.
    attachCalls(() => []);
    for (const [i, args] of argLists.entries())
      expect(results[i], explain(results[i], ...args)).toEqual(reference(...args));
  });
  await fc.assert(property, { numRuns: 1 });
}
