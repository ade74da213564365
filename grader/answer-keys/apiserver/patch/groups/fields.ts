import type { JsonObject } from 'course/kit';
import { expect, it } from 'vitest';
import { strategicMergePatch } from '#exercise/apiserver/patch';
import { copyBack } from '#suite';
import { makeSchema, objectOf, plainList, wholeList } from '../schemas.ts';

/** Rules 5 to 8. */
export function mergeByFields(): void {
  it('new values replace old ones, and null removes a field', () => {
    const object = { replicas: 1, paused: true, note: 'x' };
    const patch = { replicas: 0, paused: null, none: null };
    expect(strategicMergePatch(object, patch), 'rule 5').toEqual({ replicas: 0, note: 'x' });
  });

  it('null that was in the object before stays there', () => {
    const object = { created: null, replicas: 1 };
    expect(strategicMergePatch(object, { replicas: 2 }), 'rule 5: the old null').toEqual({
      created: null,
      replicas: 2,
    });
  });

  it('objects are merged, however deep they are', () => {
    const schema = makeSchema({ spec: objectOf({ template: objectOf({}) }) });
    const object = { spec: { paused: true, template: { app: 'web', tier: 'test' } } };
    const patch = { spec: { template: { tier: null, team: 'a' } } };
    expect(strategicMergePatch(object, patch, schema), 'rule 6: objects').toEqual({
      spec: { paused: true, template: { app: 'web', team: 'a' } },
    });
  });

  it('objects of which the schema says nothing are merged, too', () => {
    const object = { labels: { app: 'web' } };
    const patch = { labels: { team: 'a' } };
    expect(strategicMergePatch(object, patch, makeSchema({})), 'rule 6: no schema').toEqual({
      labels: { app: 'web', team: 'a' },
    });
    const inside = strategicMergePatch(
      { other: { finalizers: ['a'] } },
      { other: { finalizers: ['b'] } },
      makeSchema({ finalizers: plainList }),
    );
    expect(inside, 'rule 6: the schema has finalizers, but not those in other').toEqual({
      other: { finalizers: ['b'] },
    });
  });

  it('an empty list and an empty object are values, too', () => {
    const schema = makeSchema({ args: wholeList });
    const patch = { args: [], emptyDir: {} };
    expect(strategicMergePatch({ args: ['a'] }, patch, schema), 'rule 8').toEqual(patch);
    expect(strategicMergePatch({}, patch, schema), 'rule 8: both are new').toEqual(patch);
  });

  it('a list is replaced if its strategy is replace, or if the schema says nothing', () => {
    const schema = makeSchema({ args: wholeList });
    const object = { args: ['a', 'b'], other: ['x', 'y'] };
    const patch = { args: ['c'], other: ['y', 'z'] };
    expect(strategicMergePatch(object, patch, schema), 'rule 8: lists').toEqual(patch);
  });

  it('the strategy decides, even if the list has a key', () => {
    const schema = makeSchema({ containers: { strategy: 'replace', mergeKey: 'name' } });
    const patch = { containers: [{ name: 'web' }] };
    const after = strategicMergePatch({ containers: [{ name: 'log' }] }, patch, schema);
    expect(after, 'rule 8: the strategy replace').toEqual(patch);
  });

  it('a merged list of plain values has the old and the new ones, each of them once', () => {
    const schema = makeSchema({ finalizers: plainList });
    const after = strategicMergePatch(
      { finalizers: ['a', 'b'] },
      { finalizers: ['b', 'c', 'c'] },
      schema,
    );
    expect(after, 'rule 7: plain values').toEqual({ finalizers: ['a', 'b', 'c'] });
    const twice = strategicMergePatch({ finalizers: ['a', 'a'] }, { finalizers: ['b'] }, schema);
    expect(twice, 'rule 7: the old list was a, a').toEqual({ finalizers: ['b', 'a'] });
  });

  it('an empty list takes nothing from a merged list', () => {
    const object = { finalizers: ['a'] };
    const schema = makeSchema({ finalizers: plainList });
    const after = strategicMergePatch(object, { finalizers: [] }, schema);
    expect(after, 'rule 7: an empty list in the patch').toEqual(object);
  });

  it('each object is merged by its own part of the schema', () => {
    const schema = makeSchema({
      list: wholeList,
      inner: objectOf({ list: plainList, inner: objectOf({ list: wholeList }) }),
    });
    const object = { list: ['a'], inner: { list: ['a'], inner: { list: ['a'] } } };
    const patch = { list: ['b'], inner: { list: ['b'], inner: { list: ['b'] } } };
    const after = strategicMergePatch(object, patch, schema) as { inner: { list: string[] } };
    expect(after.inner.list.toSorted(), 'rule 6: inner.list is merged').toEqual(['a', 'b']);
    expect(after, 'rule 6: the other lists are replaced').toMatchObject({
      list: ['b'],
      inner: { inner: { list: ['b'] } },
    });
  });

  it('a value that is new has no null fields, also inside', () => {
    const schema = makeSchema({ rules: wholeList, finalizers: plainList });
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
    expect(strategicMergePatch({}, patch, schema), 'rule 8: nothing was there').toEqual(expected);
    expect(strategicMergePatch(old, patch, schema), 'rule 8: replaced').toEqual(expected);
  });

  it('a plain value takes the place of an object, and null removes an object or a list', () => {
    const schema = makeSchema({ c: plainList });
    const object = { a: { x: 1 }, b: { x: 1 }, c: ['x'], d: 0, e: '', f: true };
    const patch = { a: '', b: null, c: null, d: null, e: {}, f: false };
    expect(strategicMergePatch(object, patch, schema), 'rules 5 and 8').toEqual({
      a: '',
      e: {},
      f: false,
    });
  });

  it('an object stays when its last field is removed, or if the patch is empty', () => {
    const object = { labels: { app: 'web' }, spec: { paused: true } };
    expect(strategicMergePatch(object, { labels: { app: null }, spec: {} }), 'rule 6').toEqual({
      labels: {},
      spec: { paused: true },
    });
  });

  it('a list and an object do not merge', () => {
    const schema = makeSchema({ a: plainList });
    expect(strategicMergePatch({ a: { b: 1 } }, { a: ['x'] }, schema), 'rule 8').toEqual({
      a: ['x'],
    });
    expect(strategicMergePatch({ a: ['x'] }, { a: { b: 1 } }, schema), 'rule 8').toEqual({
      a: { b: 1 },
    });
  });

  it('the object and the patch are not changed', () => {
    const schema = makeSchema({ finalizers: plainList, inner: objectOf({}) });
    const object = { finalizers: ['a'], inner: { a: 1, b: 2 }, c: 3 };
    const patch = { finalizers: ['b'], inner: { a: null }, c: null };
    const { args } = copyBack(strategicMergePatch, object, patch, schema);
    expect(args.slice(0, 2), 'rules 4 and 5: what you were given').toEqual([object, patch]);
  });

  it('a field can have any name, also constructor and __proto__', () => {
    const read = (text: string): JsonObject => JSON.parse(text);
    const patch = read('{"__proto__":{"a":1},"constructor":"b"}');
    const result = strategicMergePatch({ x: 1 }, patch, makeSchema({}));
    const fields = new Map<string, unknown>([
      ['x', 1],
      ['__proto__', { a: 1 }],
      ['constructor', 'b'],
    ]);
    expect(new Map(Object.entries(result)), 'rules 4 and 5: the names').toEqual(fields);
  });
}
