import type { LabelSelector, SelectorOperator, SelectorRequirement } from 'course/kit';

type Labels = Record<string, string>;

// An independent model of label selectors, based on set complements and intersections.

/** Returns the label sets that satisfy every requirement. */
export function selectByRequirements(
  labelSets: readonly Labels[],
  requirements: readonly SelectorRequirement[],
): Labels[] {
  const sets = requirements.map((requirement) => satisfying(labelSets, requirement));
  return labelSets.filter((labels) => sets.every((set) => set.has(labels)));
}

const operators: Record<string, SelectorOperator> = {
  In: 'in',
  NotIn: 'notin',
  Exists: 'exists',
  DoesNotExist: '!',
};

/** Returns the label sets that satisfy every entry of a LabelSelector. */
export function selectBySelector(labelSets: readonly Labels[], selector: LabelSelector): Labels[] {
  const { matchLabels = {}, matchExpressions = [] } = selector;
  const equal = Object.entries(matchLabels).map(([key, value]) => ({ key, values: [value] }));
  return selectByRequirements(labelSets, [
    ...equal.map((each) => ({ ...each, operator: '=' as const })),
    ...matchExpressions.map(({ key, operator, values = [] }) => ({
      key,
      operator: operators[operator]!,
      values,
    })),
  ]);
}

function satisfying(labelSets: readonly Labels[], requirement: SelectorRequirement): Set<Labels> {
  const withKey = new Set(
    labelSets.filter((labels) => new Map(Object.entries(labels)).has(requirement.key)),
  );
  const withValue = new Set(
    [...withKey].filter((labels) => requirement.values.includes(labels[requirement.key]!)),
  );
  const comparing = (sign: number) =>
    new Set(
      [...withKey].filter(
        (labels) => sign * compareIntegers(labels[requirement.key]!, requirement.values[0]!) > 0,
      ),
    );
  switch (requirement.operator) {
    case 'exists':
      return withKey;
    case '!':
      return without(labelSets, withKey);
    case '!=':
    case 'notin':
      return without(labelSets, withValue);
    case 'gt':
      return comparing(1);
    case 'lt':
      return comparing(-1);
    default:
      return withValue;
  }
}

/** Compares two integers and returns -1, 0 or 1. Also returns 0 if either isn't an integer. */
function compareIntegers(a: string, b: string): number {
  if (![a, b].every((text) => /^\d+$/.test(text)) || BigInt(a) === BigInt(b)) return 0;
  return BigInt(a) > BigInt(b) ? 1 : -1;
}

function without(labelSets: readonly Labels[], excluded: Set<Labels>): Set<Labels> {
  return new Set(labelSets.filter((labels) => !excluded.has(labels)));
}
