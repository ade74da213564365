import type { JsonPatchOperation } from 'course/kit';
import { describe, expect, it, vi } from 'vitest';
import { Draft } from './draft.ts';
import { applyJsonPatch } from './json-patch.ts';

interface Case {
  readonly title: string;
  readonly before: unknown;
  readonly patch: readonly JsonPatchOperation[];
  readonly after: unknown;
}

/** The examples from RFC 6902 (appendix A) and RFC 6901, adapted to our own objects. */
const validCases: readonly Case[] = [
  {
    title: 'adds a field',
    before: { app: 'web' },
    patch: [{ op: 'add', path: '/tier', value: 'front' }],
    after: { app: 'web', tier: 'front' },
  },
  {
    title: 'replaces an existing field on add',
    before: { app: 'web' },
    patch: [{ op: 'add', path: '/app', value: 'api' }],
    after: { app: 'api' },
  },
  {
    title: 'inserts into an array before the given index',
    before: { args: ['a', 'c'] },
    patch: [{ op: 'add', path: '/args/1', value: 'b' }],
    after: { args: ['a', 'b', 'c'] },
  },
  {
    title: 'appends to an array with - or with its length as the index',
    before: { args: ['a'] },
    patch: [
      { op: 'add', path: '/args/-', value: ['b', 'c'] },
      { op: 'add', path: '/args/2', value: 'd' },
    ],
    after: { args: ['a', ['b', 'c'], 'd'] },
  },
  {
    title: 'adds a nested object',
    before: {},
    patch: [{ op: 'add', path: '/spec', value: { selector: { app: 'web' } } }],
    after: { spec: { selector: { app: 'web' } } },
  },
  {
    title: 'adds null as a value',
    before: {},
    patch: [{ op: 'add', path: '/x', value: null }],
    after: { x: null },
  },
  {
    title: 'removes a field',
    before: { app: 'web', tier: 'front' },
    patch: [{ op: 'remove', path: '/tier' }],
    after: { app: 'web' },
  },
  {
    title: 'removes an array element and shifts the rest',
    before: { args: ['a', 'b', 'c'] },
    patch: [{ op: 'remove', path: '/args/1' }],
    after: { args: ['a', 'c'] },
  },
  {
    title: 'replaces a value',
    before: { spec: { replicas: 1, paused: true } },
    patch: [{ op: 'replace', path: '/spec/replicas', value: 3 }],
    after: { spec: { replicas: 3, paused: true } },
  },
  {
    title: 'replaces an array element',
    before: [{ image: 'a' }, { image: 'b' }],
    patch: [{ op: 'replace', path: '/1/image', value: 'c' }],
    after: [{ image: 'a' }, { image: 'c' }],
  },
  {
    title: 'replaces the whole document',
    before: { a: 1 },
    patch: [{ op: 'replace', path: '', value: { b: 2 } }],
    after: { b: 2 },
  },
  {
    title: 'moves a value from one object to another',
    before: { old: { port: 80, name: 'x' }, new: {} },
    patch: [{ op: 'move', from: '/old/port', path: '/new/port' }],
    after: { old: { name: 'x' }, new: { port: 80 } },
  },
  {
    title: 'moves an array element, applying the target index after removal',
    before: { order: ['b', 'c', 'd', 'a'] },
    patch: [{ op: 'move', from: '/order/3', path: '/order/0' }],
    after: { order: ['a', 'b', 'c', 'd'] },
  },
  {
    title: 'treats a move to the same path as a no-op',
    before: { a: 1 },
    patch: [{ op: 'move', from: '/a', path: '/a' }],
    after: { a: 1 },
  },
  {
    title: 'copies a value',
    before: { requests: { cpu: '1' } },
    patch: [{ op: 'copy', from: '/requests', path: '/limits' }],
    after: { requests: { cpu: '1' }, limits: { cpu: '1' } },
  },
  {
    title: 'tests values regardless of key order',
    before: { a: { x: 1, y: [1, 'two', null] } },
    patch: [
      { op: 'test', path: '/a', value: { y: [1, 'two', null], x: 1 } },
      { op: 'test', path: '/a/y/1', value: 'two' },
    ],
    after: { a: { x: 1, y: [1, 'two', null] } },
  },
  {
    title: 'replaces and tests missing fields as if they were null, as the real server does',
    before: { metadata: {} },
    patch: [
      { op: 'test', path: '/metadata/annotations', value: null },
      { op: 'replace', path: '/metadata/annotations', value: { a: '1' } },
    ],
    after: { metadata: { annotations: { a: '1' } } },
  },
  {
    title: 'reads ~1 as a slash and ~0 as a tilde, in that order',
    before: { 'a/b': 1, 'c~d': 2, '~1': 3, '': 4 },
    patch: [
      { op: 'replace', path: '/a~1b', value: 10 },
      { op: 'replace', path: '/c~0d', value: 20 },
      { op: 'replace', path: '/~01', value: 30 },
      { op: 'replace', path: '/', value: 40 },
    ],
    after: { 'a/b': 10, 'c~d': 20, '~1': 30, '': 40 },
  },
  {
    title: 'ignores unknown fields in an operation',
    before: {},
    patch: [{ op: 'add', path: '/a', value: 1, why: 'x' } as JsonPatchOperation],
    after: { a: 1 },
  },
];

const before = { list: ['a', 'b'], text: 'x', object: { inner: { a: 1 } } };

const invalidOperations: readonly (readonly [string, unknown])[] = [
  ['removes a missing field', { op: 'remove', path: '/none' }],
  ['replaces under a missing parent', { op: 'replace', path: '/none/a', value: 1 }],
  ['replaces a missing array element', { op: 'replace', path: '/list/2', value: 1 }],
  ['adds under a missing parent', { op: 'add', path: '/none/a', value: 1 }],
  ['adds under a string', { op: 'add', path: '/text/a', value: 1 }],
  ['adds past the end of an array', { op: 'add', path: '/list/3', value: 1 }],
  ['adds before the start of an array', { op: 'add', path: '/list/-4', value: 1 }],
  ['has an index with a leading zero', { op: 'remove', path: '/list/01' }],
  ['has a non-numeric index', { op: 'add', path: '/list/first', value: 1 }],
  ['replaces at the index -', { op: 'replace', path: '/list/-', value: 1 }],
  ['tests for a different value', { op: 'test', path: '/text', value: 'y' }],
  ['tests a number against a string', { op: 'test', path: '/object/inner/a', value: '1' }],
  ['tests a missing field', { op: 'test', path: '/none', value: 'x' }],
  ['moves a value into itself', { op: 'move', from: '/object', path: '/object/inner/b' }],
  ['copies a missing field', { op: 'copy', from: '/none', path: '/a' }],
  ['removes the whole document', { op: 'remove', path: '' }],
  ['has no value to add', { op: 'add', path: '/a' }],
  ['has no path', { op: 'remove' }],
  ['has a path without a slash', { op: 'remove', path: 'text' }],
  ['has an invalid tilde escape', { op: 'add', path: '/a~2', value: 1 }],
  ['has an unknown op', { op: 'rename', path: '/text' }],
  ['is null', null],
];

describe('applyJsonPatch', () => {
  it.each(validCases)('$title', ({ before, patch, after }) => {
    const copy = structuredClone(before);
    expect(applyJsonPatch(before, patch)).toEqual(after);
    expect(before).toEqual(copy);
  });

  it.each(invalidOperations)('fails with 422 for an operation that %s', (_, operation) => {
    expect(() => applyJsonPatch(before, [operation as JsonPatchOperation])).toThrow(
      expect.objectContaining({ code: 422, reason: 'Invalid' }),
    );
  });

  it("reports the first path segment that doesn't exist", () => {
    const patch = [{ op: 'remove', path: '/object/x~1y/z' }] as const;
    expect(() => applyJsonPatch(before, patch)).toThrow('"/object/x~1y" does not exist');
  });

  it("fails with 400 if the patch isn't an array", () => {
    const patch = { op: 'remove', path: '/text' } as never;
    expect(() => applyJsonPatch(before, patch)).toThrow(expect.objectContaining({ code: 400 }));
  });

  it('accepts at most 10,000 operations', () => {
    const patch = Array.from({ length: 10_001 }, (_, i) => {
      return { op: 'add', path: `/f${i}`, value: i } as const;
    });
    expect(() => applyJsonPatch({}, patch)).toThrow(
      expect.objectContaining({
        code: 413,
        message:
          'Request entity is too large: The allowed maximum operations in a JSON patch is 10000, got 10001',
      }),
    );
    expect(Object.keys(applyJsonPatch({}, patch.slice(1)) as object)).toHaveLength(10_000);
  });

  it('copies the document once, however many operations there are', () => {
    const copies = new Set<unknown>();
    const { add } = Draft.prototype;
    using _ = vi.spyOn(Draft.prototype, 'add').mockImplementation(function (this: Draft, ...args) {
      copies.add(this.read(['data']));
      add.apply(this, args);
    });
    const patch = Array.from({ length: 100 }, (_, i) => {
      return { op: 'add', path: `/data/f${i}`, value: i } as const;
    });
    applyJsonPatch({ data: {} }, patch);
    expect(copies.size).toBe(1);
  });

  it("doesn't share added values with their copies or with the patch", () => {
    const patch: JsonPatchOperation[] = [
      { op: 'add', path: '/a', value: { x: [1] } },
      { op: 'copy', from: '/a', path: '/b' },
      { op: 'add', path: '/a/x/-', value: 2 },
    ];
    expect(applyJsonPatch({}, patch)).toEqual({ a: { x: [1, 2] }, b: { x: [1] } });
    expect(patch[0]).toMatchObject({ value: { x: [1] } });
  });

  it('limits how much copy operations can grow an object', () => {
    const double = { op: 'copy', from: '/a', path: '/a/-' } as const;
    const patch = Array.from({ length: 40 }, () => double);
    expect(() => applyJsonPatch({ a: ['text'] }, patch)).toThrow('copies too much');
  });
});
