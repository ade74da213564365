/** A realistic mistake, expressed as one small replacement in the reference solution. */
export interface Mutant {
  /** Describes the mistake in kebab-case, such as `reuses-revision-for-second-put`. */
  readonly name: string;
  /** Text that occurs exactly once in reference.ts. */
  readonly find: string;
  readonly replace: string;
  /** Ids (`<group> > <test>`) of the tests that must fail. Other tests may fail too. */
  readonly fails: readonly string[];
  /**
   * Explains why no test can distinguish the mutant from the reference. If this is set, the mutant
   * must survive.
   */
  readonly equivalent?: string;
}
