import {
  checkLabelSelector,
  formatSelector,
  integerOf,
  type LabelSelector,
  readSelector,
  type SelectorOperator,
  type SelectorReader,
  type SelectorRequirement,
  type StringMap,
  sortRequirements,
} from 'course/kit';

/**
 * Returns whether the labels satisfy every requirement. The requirements are well formed.
 *
 * Upstream: apimachinery pkg/labels/selector.go, Requirement.Matches.
 */
export function matches(
  requirements: readonly SelectorRequirement[],
  labels: StringMap | undefined,
): boolean {
  return requirements.every((requirement) => holds(requirement, labelOf(labels, requirement.key)));
}

/** A missing label is undefined, which equals no value, not even the empty one. */
function holds({ operator, values }: SelectorRequirement, label: string | undefined): boolean {
  switch (operator) {
    case 'exists':
      return label !== undefined;
    case '!':
      return label === undefined;
    case '!=':
    case 'notin':
      return values.every((value) => value !== label);
    case 'gt':
      return integerOf(label) > integerOf(values[0]);
    case 'lt':
      return integerOf(label) < integerOf(values[0]);
    default:
      return values.some((value) => value === label);
  }
}

/** Reads own properties only, because `constructor` is an ordinary label key. */
function labelOf(labels: StringMap | undefined, key: string): string | undefined {
  return labels && Object.hasOwn(labels, key) ? labels[key] : undefined;
}

const operatorsBySymbol = new Map<string, SelectorOperator>([
  ['=', '='],
  ['==', '=='],
  ['!=', '!='],
  ['>', 'gt'],
  ['<', 'lt'],
]);

/**
 * Parses one requirement, leaving any comma after it for the caller.
 *
 * Upstream: apimachinery pkg/labels/selector.go, parseRequirement.
 */
function readRequirement(reader: SelectorReader): SelectorRequirement {
  const isAbsent = reader.take('!');
  const key = reader.takeWord() ?? reader.refuse('a key');
  if (isAbsent) return { key, operator: '!', values: [] };
  if (reader.next === undefined || reader.next === ',')
    return { key, operator: 'exists', values: [] };
  for (const [sign, operator] of operatorsBySymbol)
    if (reader.take(sign)) return { key, operator, values: [reader.takeWord() ?? ''] };
  for (const operator of ['in', 'notin'] as const)
    if (reader.take(operator)) return { key, operator, values: readSet(reader) };
  return reader.refuse('an operator');
}

function readSet(reader: SelectorReader): string[] {
  if (!reader.take('(')) reader.refuse('(');
  const values = new Set<string>();
  do values.add(reader.takeWord() ?? '');
  while (reader.take(','));
  if (!reader.take(')')) reader.refuse(')');
  return [...values].sort();
}

const operators: Record<string, SelectorOperator> = {
  In: 'in',
  NotIn: 'notin',
  Exists: 'exists',
  DoesNotExist: '!',
};

/**
 * Converts a selector object to requirements, sorted by key. Returns undefined for a missing selector, which matches nothing.
 *
 * Upstream: apimachinery pkg/apis/meta/v1/helpers.go, LabelSelectorAsSelector.
 */
export function fromLabelSelector(
  selector: LabelSelector | undefined,
): SelectorRequirement[] | undefined {
  if (selector === undefined) return undefined;
  checkLabelSelector(selector);
  const { matchLabels = {}, matchExpressions = [] } = selector;
  const equal = Object.entries(matchLabels).map(
    ([key, value]): SelectorRequirement => ({ key, operator: '=', values: [value] }),
  );
  const expressions = matchExpressions.map(({ key, operator, values = [] }) => ({
    key,
    operator: operators[operator]!,
    values,
  }));
  return sortRequirements([...equal, ...expressions]);
}

/** Returns whether a selector object matches the labels. Other components of your cluster use this function. */
export function matchesSelector(
  selector: LabelSelector | undefined,
  labels: StringMap | undefined,
): boolean {
  const requirements = fromLabelSelector(selector);
  return requirements !== undefined && matches(requirements, labels);
}

/**
 * Provided: parses a `kubectl -l` selector, such as `app=web,tier notin (test,dev),!legacy`, and sorts it by key.
 * Throws a SelectorSyntaxError if the string can't be parsed or contains an invalid label key or value.
 */
export function parseSelector(text: string): SelectorRequirement[] {
  return readSelector(text, readRequirement);
}

// Provided: formats requirements as a string that parseSelector can read back.
export { formatSelector };
