import type { JsonObject } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { mergePatch, strategicMergePatch } from './reference.ts';
import { itemSchema, mergePatchCases, strategicCases } from './upstream-cases.ts';

describe('the reference solution agrees with the examples in RFC 7386', () => {
  it.each(mergePatchCases)('%s', (_, before, patch, after) => {
    expect(mergePatch(before, patch)).toEqual(after);
  });
});

describe('the reference solution agrees with the Kubernetes test tables', () => {
  it.each(strategicCases)('%s', (_, before, patch, after) => {
    const merge = () => strategicMergePatch(before as JsonObject, patch, itemSchema);
    if (typeof after === 'string') expect(merge).toThrow(after);
    else expect(merge()).toEqual(after);
  });
});
