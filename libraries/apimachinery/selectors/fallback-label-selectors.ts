import { type SelectorRequirement, SelectorSyntaxError } from 'course/kit';
import type { LabelSelectors } from './object-matcher.ts';

const equalityPattern = /^([^\s=!,()]+)\s*(==|=|!=)\s*([^\s=!,()]*)$/;
const setPattern = /^([^\s=!,()]+)\s+(in|notin)\s*\(([^()]*)\)$/;
const existencePattern = /^(!?)\s*([^\s=!,()]+)$/;

/**
 * Simplified label selectors for clusters that run without the exercise apiserver/label-selectors:
 * `app=web,tier notin (test),!old`. Keys and values aren't validated, and `>` and `<` aren't
 * supported.
 */
export const fallbackLabelSelectors: LabelSelectors = {
  parseSelector(text) {
    if (text.trim() === '') return [];
    const topLevelComma = /,(?![^(]*\))/;
    return text.split(topLevelComma).map((part) => parseRequirement(text, part.trim()));
  },

  matches(requirements, labels = {}) {
    return requirements.every(({ key, operator, values }) => {
      const label = Object.hasOwn(labels, key) ? labels[key] : undefined;
      const isMatch = values.length === 0 ? label !== undefined : values.includes(label ?? '\0');
      return isMatch !== ['!', '!=', 'notin'].includes(operator);
    });
  },
};

function parseRequirement(text: string, part: string): SelectorRequirement {
  const [, key, equalityOperator, value = ''] = equalityPattern.exec(part) ?? [];
  if (key) return { key, operator: equalityOperator as '=' | '==' | '!=', values: [value] };
  const [, name, setOperator, list = ''] = setPattern.exec(part) ?? [];
  const values = list.split(',').map((each) => each.trim());
  if (name) return { key: name, operator: setOperator as 'in' | 'notin', values };
  const [, not, label] = existencePattern.exec(part) ?? [];
  if (label) return { key: label, operator: not ? '!' : 'exists', values: [] };
  throw new SelectorSyntaxError(text, `found '${part}'`);
}
