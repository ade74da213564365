/**
 * The minimum mutation score, and the maximum share of mutants that may be marked as equivalent,
 * both in percent.
 */
export const scoreThresholds = { minScore: 95, maxEquivalent: 5 } as const;
