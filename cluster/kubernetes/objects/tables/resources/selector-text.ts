import type { LabelSelector, LabelSelectorRequirement, StringMap } from 'course/kit';

/** Labels as people write them, in order: `app=web,tier=front`; `<none>` without any. */
export function tellLabels(labels: StringMap = {}): string {
  const texts = Object.entries(labels).map(([key, value]) => `${key}=${value}`);
  return texts.sort().join(',') || '<none>';
}

/**
 * A selector as people write it: `app=web,tier in (back,front)`. One that selects everything, or is missing, is empty.
 * Upstream: apimachinery pkg/labels/selector.go, Requirement.String.
 */
export function tellSelector({ matchLabels = {}, matchExpressions = [] }: LabelSelector = {}) {
  const equal = Object.entries(matchLabels).map(([key, value]) => ({
    key,
    text: `${key}=${value}`,
  }));
  const others = matchExpressions.map((each) => ({ key: each.key, text: tellRequirement(each) }));
  const inOrder = [...equal, ...others].sort((a, b) => (a.key < b.key ? -1 : +(a.key > b.key)));
  return inOrder.map(({ text }) => text).join(',');
}

function tellRequirement({ key, operator, values = [] }: LabelSelectorRequirement): string {
  if (operator === 'Exists') return key;
  if (operator === 'DoesNotExist') return `!${key}`;
  return `${key} ${operator === 'In' ? 'in' : 'notin'} (${[...values].sort().join(',')})`;
}
