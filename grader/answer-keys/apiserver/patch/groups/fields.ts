import type { JsonObject } from 'course/kit';
import { expect, it } from 'vitest';
import { strategicMergePatch } from '#exercise/apiserver/patch';
import { copyBack } from '#suite';
import { createSchema, objectOf, primitiveList, replacedList } from '../schemas.ts';

/**
 * Tests how a strategic merge patch merges each kind of field (rules 5 to 8 in the exercise's
 * brief.md). The schema sets each list's strategy: a `primitiveList` is merged like a set, and a
 * `replacedList` is replaced.
 */
export function testFields(): void {
  it('replaces old values with new ones, and removes null fields', () => {
    const object = { replicas: 1, paused: true, note: 'x' };
    const patch = { replicas: 0, paused: null, none: null };
    expect(strategicMergePatch(object, patch), 'Rule 5').toEqual({ replicas: 0, note: 'x' });
  });

  it('keeps a null that was already in the object', () => {
    const object = { created: null, replicas: 1 };
    expect(
      strategicMergePatch(object, { replicas: 2 }),
      'Rule 5: The null is in the object, not the patch',
    ).toEqual({
      created: null,
      replicas: 2,
    });
  });

  it('merges objects at any depth', () => {
    const schema = createSchema({ spec: objectOf({ template: objectOf({}) }) });
    const object = { spec: { paused: true, template: { app: 'web', tier: 'test' } } };
    const patch = { spec: { template: { tier: null, team: 'a' } } };
    expect(strategicMergePatch(object, patch, schema), 'Rule 6').toEqual({
      spec: { paused: true, template: { app: 'web', team: 'a' } },
    });
  });

  it("merges objects that aren't in the schema", () => {
    const object = { labels: { app: 'web' } };
    const patch = { labels: { team: 'a' } };
    expect(strategicMergePatch(object, patch, createSchema({})), 'Rule 6').toEqual({
      labels: { app: 'web', team: 'a' },
    });
    const inside = strategicMergePatch(
      { other: { finalizers: ['a'] } },
      { other: { finalizers: ['b'] } },
      createSchema({ finalizers: primitiveList }),
    );
    expect(
      inside,
      'Rule 6: The schema has finalizers, but not `other`. The schema for `other` is therefore empty, and its list is replaced',
    ).toEqual({
      other: { finalizers: ['b'] },
    });
  });

  it("replaces a list if its strategy is replace or it isn't in the schema", () => {
    const schema = createSchema({ args: replacedList });
    const object = { args: ['a', 'b'], other: ['x', 'y'] };
    const patch = { args: ['c'], other: ['y', 'z'] };
    expect(
      strategicMergePatch(object, patch, schema),
      'Rules 7 and 8: Neither list has the strategy merge, so the new lists replace the old ones',
    ).toEqual(patch);
  });

  it('follows the strategy even if the list has a merge key', () => {
    const schema = createSchema({ containers: { strategy: 'replace', mergeKey: 'name' } });
    const patch = { containers: [{ name: 'web' }] };
    const after = strategicMergePatch({ containers: [{ name: 'log' }] }, patch, schema);
    expect(after, "Rules 8 and 7: The list's strategy is replace").toEqual(patch);
  });

  it('adds an empty list or object like any other value', () => {
    const schema = createSchema({ args: replacedList });
    const patch = { args: [], emptyDir: {} };
    expect(strategicMergePatch({ args: ['a'] }, patch, schema), 'Rule 8').toEqual(patch);
    expect(strategicMergePatch({}, patch, schema), 'Rule 8').toEqual(patch);
  });

  it('merges lists of primitive values without duplicates', () => {
    const schema = createSchema({ finalizers: primitiveList });
    const after = strategicMergePatch(
      { finalizers: ['a', 'b'] },
      { finalizers: ['b', 'c', 'c'] },
      schema,
    );
    expect(after, 'Rule 7: The list has no mergeKey. The provided code orders the result').toEqual({
      finalizers: ['a', 'b', 'c'],
    });
    const twice = strategicMergePatch({ finalizers: ['a', 'a'] }, { finalizers: ['b'] }, schema);
    expect(
      twice,
      'Rule 7: The old list has a duplicate. The provided code orders the result',
    ).toEqual({ finalizers: ['b', 'a'] });
  });

  it('removes nothing from a merged list when the patch has an empty one', () => {
    const object = { finalizers: ['a'] };
    const schema = createSchema({ finalizers: primitiveList });
    const after = strategicMergePatch(object, { finalizers: [] }, schema);
    expect(after, 'Rule 7').toEqual(object);
  });

  it('merges each object using its own part of the schema', () => {
    const schema = createSchema({
      list: replacedList,
      inner: objectOf({ list: primitiveList, inner: objectOf({ list: replacedList }) }),
    });
    const object = { list: ['a'], inner: { list: ['a'], inner: { list: ['a'] } } };
    const patch = { list: ['b'], inner: { list: ['b'], inner: { list: ['b'] } } };
    const after = strategicMergePatch(object, patch, schema) as { inner: { list: string[] } };
    expect(
      after.inner.list.toSorted(),
      "Rule 6: In the schema's fields for `inner`, `list` has the strategy merge. Compared: inner.list in the result, sorted",
    ).toEqual(['a', 'b']);
    expect(after, 'Rule 6: list and inner.inner.list have the strategy replace').toMatchObject({
      list: ['b'],
      inner: { inner: { list: ['b'] } },
    });
  });

  it('strips null fields from a new value, at any depth', () => {
    const schema = createSchema({ rules: replacedList, finalizers: primitiveList });
    const patch = {
      strategy: { type: 'Recreate', rollingUpdate: null },
      rules: [{ host: 'a', path: null }],
      finalizers: ['a'],
    };
    const old = { strategy: 'text', rules: [{ host: 'b' }] };
    const expected = {
      strategy: { type: 'Recreate' },
      rules: [{ host: 'a' }],
      finalizers: ['a'],
    };
    expect(strategicMergePatch({}, patch, schema), 'Rule 8: All three fields are new').toEqual(
      expected,
    );
    expect(
      strategicMergePatch(old, patch, schema),
      'Rule 8: None of the new values can be merged with an old one',
    ).toEqual(expected);
  });

  it('replaces an object with a primitive, and removes an object or list with null', () => {
    const schema = createSchema({ c: primitiveList });
    const object = { a: { x: 1 }, b: { x: 1 }, c: ['x'], d: 0, e: '', f: true };
    const patch = { a: '', b: null, c: null, d: null, e: {}, f: false };
    expect(strategicMergePatch(object, patch, schema), 'Rules 5 and 8').toEqual({
      a: '',
      e: {},
      f: false,
    });
  });

  it('keeps an object when its last field is removed or the patch is empty', () => {
    const object = { labels: { app: 'web' }, spec: { paused: true } };
    expect(strategicMergePatch(object, { labels: { app: null }, spec: {} }), 'Rule 6').toEqual({
      labels: {},
      spec: { paused: true },
    });
  });

  it("doesn't merge a list with an object", () => {
    const schema = createSchema({ a: primitiveList });
    expect(strategicMergePatch({ a: { b: 1 } }, { a: ['x'] }, schema), 'Rule 8').toEqual({
      a: ['x'],
    });
    expect(strategicMergePatch({ a: ['x'] }, { a: { b: 1 } }, schema), 'Rule 8').toEqual({
      a: { b: 1 },
    });
  });

  it("doesn't modify the object or the patch", () => {
    const schema = createSchema({ finalizers: primitiveList, inner: objectOf({}) });
    const object = { finalizers: ['a'], inner: { a: 1, b: 2 }, c: 3 };
    const patch = { finalizers: ['b'], inner: { a: null }, c: null };
    const { args } = copyBack(strategicMergePatch, object, patch, schema);
    expect(args.slice(0, 2), 'Rule 4. Compared: the object and the patch after the call').toEqual([
      object,
      patch,
    ]);
  });

  it('allows any field name, even constructor and __proto__', () => {
    const parse = (text: string): JsonObject => JSON.parse(text);
    const patch = parse('{"__proto__":{"a":1},"constructor":"b"}');
    const result = strategicMergePatch({ x: 1 }, patch, createSchema({}));
    const fields = new Map<string, unknown>([
      ['x', 1],
      ['__proto__', { a: 1 }],
      ['constructor', 'b'],
    ]);
    expect(
      new Map(Object.entries(result)),
      "Rule 4. Compared: the result's own fields, as a Map",
    ).toEqual(fields);
  });
}
