import { InvalidSelectorError, SelectorSyntaxError } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { formatSelector, fromLabelSelector, matches, parseSelector } from './reference.ts';
import * as cases from './upstream-cases.ts';

describe('the reference solution agrees with the Kubernetes test tables', () => {
  for (const { origin, selector, requirements } of cases.validCases)
    it(formatTitle(origin), () => {
      expect(parseSelector(selector)).toEqual(requirements);
    });

  for (const { origin, selector } of cases.invalidCases)
    it(formatTitle(origin), () => {
      expect(() => parseSelector(selector)).toThrow(SelectorSyntaxError);
    });

  for (const { origin, selector, labels, expected } of cases.matchingCases)
    it(formatTitle(origin), () => {
      expect(matches(parseSelector(selector), labels)).toBe(expected);
    });

  for (const { origin, requirements, formatted } of cases.formatCases)
    it(formatTitle(origin), () => {
      expect(formatSelector(requirements)).toBe(formatted);
    });

  for (const { origin, selector, expected } of cases.objectCases)
    it(formatTitle(origin), () => {
      if (expected instanceof Error)
        expect(() => fromLabelSelector(selector)).toThrow(InvalidSelectorError);
      else {
        const requirements = fromLabelSelector(selector);
        expect(requirements && formatSelector(requirements)).toBe(expected);
      }
    });
});

function formatTitle([file, test, name]: cases.Origin): string {
  return `${file.split('/').at(-1)} ${test}: ${name}`;
}
