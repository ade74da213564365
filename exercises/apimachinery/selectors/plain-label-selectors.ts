import { type SelectorRequirement, SelectorSyntaxError } from 'course/kit';
import type { LabelSelectors } from './select-objects.ts';

const equality = /^([^\s=!,()]+)\s*(==|=|!=)\s*([^\s=!,()]*)$/;
const set = /^([^\s=!,()]+)\s+(in|notin)\s*\(([^()]*)\)$/;
const presence = /^(!?)\s*([^\s=!,()]+)$/;

/**
 * Label selectors for clusters that have no part of the exercise apiserver/label-selectors: `app=web,tier notin (test),!old`.
 * They check neither keys nor values, and know no `>` and `<`.
 */
export const plainLabelSelectors: LabelSelectors = {
  parseSelector(text) {
    if (text.trim() === '') return [];
    const outsideOfParentheses = /,(?![^(]*\))/;
    return text.split(outsideOfParentheses).map((part) => parseRequirement(text, part.trim()));
  },

  matches(requirements, labels = {}) {
    return requirements.every(({ key, operator, values }) => {
      const label = Object.hasOwn(labels, key) ? labels[key] : undefined;
      const holds = values.length === 0 ? label !== undefined : values.includes(label ?? '\0');
      return holds !== ['!', '!=', 'notin'].includes(operator);
    });
  },
};

function parseRequirement(text: string, part: string): SelectorRequirement {
  const [, key, sign, value = ''] = equality.exec(part) ?? [];
  if (key) return { key, operator: sign as '=' | '==' | '!=', values: [value] };
  const [, name, word, list = ''] = set.exec(part) ?? [];
  const values = list.split(',').map((each) => each.trim());
  if (name) return { key: name, operator: word as 'in' | 'notin', values };
  const [, not, label] = presence.exec(part) ?? [];
  if (label) return { key: label, operator: not ? '!' : 'exists', values: [] };
  throw new SelectorSyntaxError(text, `found '${part}'`);
}
