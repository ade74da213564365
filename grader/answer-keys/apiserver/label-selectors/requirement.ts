import type { SelectorOperator, SelectorRequirement } from 'course/kit';

/** Builds a requirement, as in `requirement('tier', 'in', 'db', 'web')`. */
export function requirement(
  key: string,
  operator: SelectorOperator,
  ...values: string[]
): SelectorRequirement {
  return { key, operator, values };
}
