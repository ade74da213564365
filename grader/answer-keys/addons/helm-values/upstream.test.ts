import { isObject } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { applySettings, chartValues } from './reference.ts';
import {
  coalesceCases,
  coalesceInput,
  parseIntoCases,
  setCases,
  setStringCases,
} from './upstream-cases.ts';

describe("the reference solution agrees with Helm's test tables", () => {
  it.each(setCases.map(([text, values]) => ({ text, values })))('--set $text', (testCase) => {
    const { text, values } = testCase;
    if (values) expect(applySettings({}, text)).toEqual(values);
    else expect(() => applySettings({}, text)).toThrow('cannot be read');
  });

  it.each(setStringCases.map(([text, values]) => ({ text, values })))(
    '--set-string $text',
    (testCase) => {
      const { text, values } = testCase;
      expect(applySettings({}, text, true)).toEqual(values);
    },
  );

  it.each(parseIntoCases)('%j with %j', (before, texts, after) => {
    const result = texts.reduce((values, text) => applySettings(values, text), before);
    expect(result).toEqual(after);
  });

  it.each(coalesceCases)('%s is %j', (path, value) => {
    const segments = path.split('.');
    const actual = segments.reduce<unknown>(
      (parent, segment) => (isObject(parent) ? parent[segment] : undefined),
      chartValues(coalesceInput.chart, coalesceInput.values),
    );
    expect(actual).toEqual(value);
  });
});
