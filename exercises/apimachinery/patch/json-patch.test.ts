import type { JsonPatchOperation } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { applyOperations } from './json-patch.ts';

interface Case {
  readonly says: string;
  readonly before: unknown;
  readonly patch: readonly JsonPatchOperation[];
  readonly after: unknown;
}

/** What RFC 6902 (appendix A) and RFC 6901 show, with objects of ours. */
const fitting: readonly Case[] = [
  {
    says: 'adds a field',
    before: { app: 'web' },
    patch: [{ op: 'add', path: '/tier', value: 'front' }],
    after: { app: 'web', tier: 'front' },
  },
  {
    says: 'adds a field that is there already, which replaces it',
    before: { app: 'web' },
    patch: [{ op: 'add', path: '/app', value: 'api' }],
    after: { app: 'api' },
  },
  {
    says: 'adds into a list, before the entry of that number',
    before: { args: ['a', 'c'] },
    patch: [{ op: 'add', path: '/args/1', value: 'b' }],
    after: { args: ['a', 'b', 'c'] },
  },
  {
    says: 'adds at the end of a list, by - and by its length',
    before: { args: ['a'] },
    patch: [
      { op: 'add', path: '/args/-', value: ['b', 'c'] },
      { op: 'add', path: '/args/2', value: 'd' },
    ],
    after: { args: ['a', ['b', 'c'], 'd'] },
  },
  {
    says: 'adds an object with objects in it',
    before: {},
    patch: [{ op: 'add', path: '/spec', value: { selector: { app: 'web' } } }],
    after: { spec: { selector: { app: 'web' } } },
  },
  {
    says: 'adds null, which is a value',
    before: {},
    patch: [{ op: 'add', path: '/x', value: null }],
    after: { x: null },
  },
  {
    says: 'removes a field',
    before: { app: 'web', tier: 'front' },
    patch: [{ op: 'remove', path: '/tier' }],
    after: { app: 'web' },
  },
  {
    says: 'removes an entry of a list, and the rest moves up',
    before: { args: ['a', 'b', 'c'] },
    patch: [{ op: 'remove', path: '/args/1' }],
    after: { args: ['a', 'c'] },
  },
  {
    says: 'replaces a value',
    before: { spec: { replicas: 1, paused: true } },
    patch: [{ op: 'replace', path: '/spec/replicas', value: 3 }],
    after: { spec: { replicas: 3, paused: true } },
  },
  {
    says: 'replaces an entry of a list',
    before: [{ image: 'a' }, { image: 'b' }],
    patch: [{ op: 'replace', path: '/1/image', value: 'c' }],
    after: [{ image: 'a' }, { image: 'c' }],
  },
  {
    says: 'replaces everything',
    before: { a: 1 },
    patch: [{ op: 'replace', path: '', value: { b: 2 } }],
    after: { b: 2 },
  },
  {
    says: 'moves a value from one object to another',
    before: { old: { port: 80, name: 'x' }, new: {} },
    patch: [{ op: 'move', from: '/old/port', path: '/new/port' }],
    after: { old: { name: 'x' }, new: { port: 80 } },
  },
  {
    says: 'moves an entry within a list, counted without it',
    before: { order: ['b', 'c', 'd', 'a'] },
    patch: [{ op: 'move', from: '/order/3', path: '/order/0' }],
    after: { order: ['a', 'b', 'c', 'd'] },
  },
  {
    says: 'moves a value to where it is, which changes nothing',
    before: { a: 1 },
    patch: [{ op: 'move', from: '/a', path: '/a' }],
    after: { a: 1 },
  },
  {
    says: 'copies a value',
    before: { requests: { cpu: '1' } },
    patch: [{ op: 'copy', from: '/requests', path: '/limits' }],
    after: { requests: { cpu: '1' }, limits: { cpu: '1' } },
  },
  {
    says: 'tests values, whatever the order of their fields',
    before: { a: { x: 1, y: [1, 'two', null] } },
    patch: [
      { op: 'test', path: '/a', value: { y: [1, 'two', null], x: 1 } },
      { op: 'test', path: '/a/y/1', value: 'two' },
    ],
    after: { a: { x: 1, y: [1, 'two', null] } },
  },
  {
    says: 'replaces and tests missing fields as if they were null, as the real server does',
    before: { metadata: {} },
    patch: [
      { op: 'test', path: '/metadata/annotations', value: null },
      { op: 'replace', path: '/metadata/annotations', value: { a: '1' } },
    ],
    after: { metadata: { annotations: { a: '1' } } },
  },
  {
    says: 'reads ~1 as a slash and ~0 as a tilde, in that order',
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
    says: 'ignores what an operation has besides',
    before: {},
    patch: [{ op: 'add', path: '/a', value: 1, why: 'x' } as JsonPatchOperation],
    after: { a: 1 },
  },
];

const before = { list: ['a', 'b'], text: 'x', object: { inner: { a: 1 } } };

const unfitting: readonly (readonly [string, unknown])[] = [
  ['removes what is not there', { op: 'remove', path: '/none' }],
  ['replaces below what is not there', { op: 'replace', path: '/none/a', value: 1 }],
  ['replaces an entry that is not there', { op: 'replace', path: '/list/2', value: 1 }],
  ['adds below what is not there', { op: 'add', path: '/none/a', value: 1 }],
  ['adds below a text', { op: 'add', path: '/text/a', value: 1 }],
  ['adds beyond the end of a list', { op: 'add', path: '/list/3', value: 1 }],
  ['adds before the start of a list', { op: 'add', path: '/list/-4', value: 1 }],
  ['counts with a leading zero', { op: 'remove', path: '/list/01' }],
  ['counts with a word', { op: 'add', path: '/list/first', value: 1 }],
  ['replaces the place behind the end of a list', { op: 'replace', path: '/list/-', value: 1 }],
  ['tests another value', { op: 'test', path: '/text', value: 'y' }],
  ['takes a number for a text', { op: 'test', path: '/object/inner/a', value: '1' }],
  ['tests a value that is not there', { op: 'test', path: '/none', value: 'x' }],
  ['moves a value into itself', { op: 'move', from: '/object', path: '/object/inner/b' }],
  ['copies what is not there', { op: 'copy', from: '/none', path: '/a' }],
  ['removes everything', { op: 'remove', path: '' }],
  ['has no value to add', { op: 'add', path: '/a' }],
  ['has no path', { op: 'remove' }],
  ['has a path without a slash', { op: 'remove', path: 'text' }],
  ['has a tilde that means nothing', { op: 'add', path: '/a~2', value: 1 }],
  ['is of no known kind', { op: 'rename', path: '/text' }],
  ['is no operation', null],
];

describe('a JSON patch', () => {
  it.each(fitting)('$says', ({ before, patch, after }) => {
    const copy = structuredClone(before);
    expect(applyOperations(before, patch)).toEqual(after);
    expect(before).toEqual(copy);
  });

  it.each(unfitting)('is refused with 422 if it %s', (_, operation) => {
    expect(() => applyOperations(before, [operation as JsonPatchOperation])).toThrow(
      expect.objectContaining({ code: 422, reason: 'Invalid' }),
    );
  });

  it('names the first part of a path that does not exist', () => {
    const patch = [{ op: 'remove', path: '/object/x~1y/z' }] as const;
    expect(() => applyOperations(before, patch)).toThrow('"/object/x~1y" does not exist');
  });

  it('that is no list is refused with 400', () => {
    const patch = { op: 'remove', path: '/text' } as never;
    expect(() => applyOperations(before, patch)).toThrow(expect.objectContaining({ code: 400 }));
  });

  it('has at most 10,000 operations', () => {
    const patch = Array.from({ length: 10_001 }, (_, i) => {
      return { op: 'add', path: `/f${i}`, value: i } as const;
    });
    expect(() => applyOperations({}, patch)).toThrow(
      expect.objectContaining({
        code: 413,
        message:
          'Request entity is too large: The allowed maximum operations in a JSON patch is 10000, got 10001',
      }),
    );
    expect(Object.keys(applyOperations({}, patch.slice(1)) as object)).toHaveLength(10_000);
  });

  it('takes about twice as long for twice as many operations', () => {
    const cost = (count: number) => {
      const patch = Array.from({ length: count }, (_, i) => {
        return { op: 'add', path: `/f${i}`, value: i } as const;
      });
      const before = process.cpuUsage();
      for (let i = 0; i < 5; i++) applyOperations({}, patch);
      return process.cpuUsage(before).user;
    };
    cost(1000);
    // A copy for each operation would make it 64 times as long.
    expect(cost(8000) / cost(1000)).toBeLessThan(32);
  });

  it('changes what it has added in one place only', () => {
    const patch: JsonPatchOperation[] = [
      { op: 'add', path: '/a', value: { x: [1] } },
      { op: 'copy', from: '/a', path: '/b' },
      { op: 'add', path: '/a/x/-', value: 2 },
    ];
    expect(applyOperations({}, patch)).toEqual({ a: { x: [1, 2] }, b: { x: [1] } });
    expect(patch[0]).toMatchObject({ value: { x: [1] } });
  });

  it('cannot grow an object without end', () => {
    const double = { op: 'copy', from: '/a', path: '/a/-' } as const;
    const patch = Array.from({ length: 40 }, () => double);
    expect(() => applyOperations({ a: ['text'] }, patch)).toThrow('copies too much');
  });
});
