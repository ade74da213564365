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
 * Do these labels meet all requirements? The requirements are well formed.
 *
 * Settled by: apimachinery pkg/labels/selector.go, Requirement.Matches.
 */
export function matches(
  requirements: readonly SelectorRequirement[],
  labels: StringMap | undefined,
): boolean {
  return requirements.every((requirement) => holds(requirement, labelOf(labels, requirement.key)));
}

/** A missing label is undefined, and equals no value, not even the empty one. */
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

/** Only an object's own labels: `constructor` is an ordinary label key. */
function labelOf(labels: StringMap | undefined, key: string): string | undefined {
  return labels && Object.hasOwn(labels, key) ? labels[key] : undefined;
}

const signs = new Map<string, SelectorOperator>([
  ['=', '='],
  ['==', '=='],
  ['!=', '!='],
  ['>', 'gt'],
  ['<', 'lt'],
]);

/**
 * Reads one requirement, and leaves the comma after it to the caller.
 *
 * Settled by: apimachinery pkg/labels/selector.go, parseRequirement.
 */
function readRequirement(reader: SelectorReader): SelectorRequirement {
  const isAbsent = reader.take('!');
  const key = reader.takeWord() ?? reader.refuse('a key');
  if (isAbsent) return { key, operator: '!', values: [] };
  if (reader.next === undefined || reader.next === ',')
    return { key, operator: 'exists', values: [] };
  for (const [sign, operator] of signs)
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
 * The requirements of a selector object, sorted by key. Undefined if there is no selector, which matches nothing.
 *
 * Settled by: apimachinery pkg/apis/meta/v1/helpers.go, LabelSelectorAsSelector.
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

/** Does the selector of an object match these labels? Later parts of your cluster are given this function. */
export function matchesSelector(
  selector: LabelSelector | undefined,
  labels: StringMap | undefined,
): boolean {
  const requirements = fromLabelSelector(selector);
  return requirements !== undefined && matches(requirements, labels);
}

/**
 * Given: reads a selector as `kubectl -l` takes it, for example `app=web,tier notin (test,dev),!legacy`. Sorts it by key.
 * Throws a SelectorSyntaxError if the text cannot be read, or if it asks for what no label can be.
 */
export function parseSelector(text: string): SelectorRequirement[] {
  return readSelector(text, readRequirement);
}

// Given: writes requirements so that parseSelector can read them again.
export { formatSelector };
