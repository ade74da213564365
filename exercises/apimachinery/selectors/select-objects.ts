import { badRequest, type ObjectMatcher, SelectorSyntaxError } from 'course/kit';
import { parseFieldSelector } from './field-selector.ts';
import { findSelectableField } from './selectable-fields.ts';

/** What selections need of the exercise apiserver/label-selectors. `plainLabelSelectors` can stand in for it. */
export type LabelSelectors = Pick<
  typeof import('#exercise/apiserver/label-selectors'),
  'parseSelector' | 'matches'
>;

/**
 * Says which objects of a resource a list, a watch or a deletion of many means. It reads both texts before it looks at the
 * object, so calling it with `{}` finds out whether they make sense. `more` are fields that a definition names.
 */
export function selectObjects(
  resource: string,
  labels: LabelSelectors,
  more?: readonly string[],
): ObjectMatcher {
  const readLabels = rememberTexts((text) => parseLabels(text, labels));
  const readFields = rememberTexts((text) => parseFields(text, resource, more));
  return (object, { labelSelector, fieldSelector }) => {
    const requirements = labelSelector ? readLabels(labelSelector) : [];
    const fields = fieldSelector ? readFields(fieldSelector) : [];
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

function parseFields(text: string, resource: string, more?: readonly string[]) {
  return parseFieldSelector(text).map(({ field, ...requirement }) => ({
    ...requirement,
    read: findSelectableField(resource, field, more),
  }));
}

/** A list asks about every object with the same texts, and a learner's part should not read them each time. */
function rememberTexts<T>(read: (text: string) => T): (text: string) => T {
  const known = new Map<string, T>();
  return (text) => {
    const before = known.get(text);
    if (before !== undefined) return before;
    const value = read(text);
    if (known.size >= 100) known.clear();
    known.set(text, value);
    return value;
  };
}
