import { badRequest, type ObjectMatcher, SelectorSyntaxError } from 'course/kit';
import { parseFieldSelector } from './field-selector.ts';
import { findSelectableField } from './selectable-fields.ts';

/**
 * The selector functions from the exercise apiserver/label-selectors. `fallbackLabelSelectors` can
 * be used in their place.
 */
export type LabelSelectors = Pick<
  typeof import('#exercise/apiserver/label-selectors'),
  'parseSelector' | 'matches'
>;

/**
 * Creates the matcher that filters a resource's objects for list, watch and deletecollection. The
 * matcher parses both selectors before it inspects the object, so calling it with `{}` validates
 * them. `extraFields` are a CRD's selectable fields.
 */
export function createObjectMatcher(
  resource: string,
  labels: LabelSelectors,
  extraFields?: readonly string[],
): ObjectMatcher {
  const parseLabelsCached = memoize((text) => parseLabels(text, labels));
  const parseFieldsCached = memoize((text) => parseFields(text, resource, extraFields));
  return (object, { labelSelector, fieldSelector }) => {
    const requirements = labelSelector ? parseLabelsCached(labelSelector) : [];
    const fields = fieldSelector ? parseFieldsCached(fieldSelector) : [];
    return (
      fields.every(({ read, value, equals }) => (read(object) === value) === equals) &&
      (requirements.length === 0 || labels.matches(requirements, object.metadata?.labels))
    );
  };
}

function parseLabels(text: string, { parseSelector }: LabelSelectors) {
  try {
    return parseSelector(text);
  } catch (error) {
    if (!(error instanceof SelectorSyntaxError)) throw error;
    throw badRequest(`unable to parse requirement: ${error.problem}`);
  }
}

function parseFields(text: string, resource: string, extraFields?: readonly string[]) {
  return parseFieldSelector(text).map(({ field, ...requirement }) => ({
    ...requirement,
    read: findSelectableField(resource, field, extraFields),
  }));
}

/**
 * Caches parsed selectors. A list matches every object against the same selector, and the learner's
 * code shouldn't have to parse it each time.
 */
function memoize<T>(parse: (text: string) => T): (text: string) => T {
  const cache = new Map<string, T>();
  return (text) => {
    const cached = cache.get(text);
    if (cached !== undefined) return cached;
    const value = parse(text);
    if (cache.size >= 100) cache.clear();
    cache.set(text, value);
    return value;
  };
}
