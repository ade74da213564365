// The module that suites import as `#cases`. It's bundled into the suite, so that only suites with
// random input load fast-check.
import * as fc from 'fast-check';

/**
 * Generates many random cases as one property input, so that they reach the sandbox in one round
 * trip. If the property fails, each case is tried alone and the failing one is shrunk. The learner
 * then sees one small case instead of a whole batch.
 */
export function casesOf<Case>(arbitrary: fc.Arbitrary<Case>, count: number): fc.Arbitrary<Case[]> {
  return new CasesArbitrary(arbitrary, count);
}

class CasesArbitrary<Case> extends fc.Arbitrary<Case[]> {
  constructor(
    private readonly arbitrary: fc.Arbitrary<Case>,
    private readonly count: number,
  ) {
    super();
  }

  override generate(random: fc.Random, bias: number | undefined): fc.Value<Case[]> {
    return joinCases(
      Array.from({ length: this.count }, () => this.arbitrary.generate(random, bias)),
    );
  }

  /** Only values generated here carry the context that shrinking needs. */
  override canShrinkWithoutContext(_value: unknown): _value is Case[] {
    return false;
  }

  override shrink(_value: Case[], context: unknown): IteratorObject<fc.Value<Case[]>> {
    const cases = (context ?? []) as fc.Value<Case>[];
    const [first] = cases;
    if (!first) return [].values();
    if (cases.length > 1) return cases.values().map((each) => joinCases([each]));
    return this.arbitrary
      .shrink(first.value_, first.context)
      .map((smaller) => joinCases([smaller]));
  }
}

/** Combines cases into one value, and keeps the originals as the context for shrinking. */
function joinCases<Case>(cases: fc.Value<Case>[]): fc.Value<Case[]> {
  return new fc.Value(
    cases.map(({ value }) => value),
    cases,
  );
}
