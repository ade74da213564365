import type { JsonObject } from 'course/kit';
import { expect, it } from 'vitest';
import { mergePatch } from '#exercise/apiserver/patch';
import { copyBack } from '#suite';

/** Rules 1 to 4. */
export function mergeSimply(): void {
  it('a new value replaces the old one, and other fields stay', () => {
    expect(mergePatch({ app: 'web', tier: 'test' }, { tier: 'live' }), 'rule 1').toEqual({
      app: 'web',
      tier: 'live',
    });
  });

  it('a field that is new is added', () => {
    expect(mergePatch({ app: 'web' }, { team: 'a' }), 'rule 1: a new field').toEqual({
      app: 'web',
      team: 'a',
    });
    expect(mergePatch({ app: 'web' }, {}), 'rule 1: an empty patch').toEqual({ app: 'web' });
  });

  it('null removes a field', () => {
    const labels = { app: 'web', tier: 'test' };
    expect(mergePatch(labels, { tier: null }), 'rule 1: null').toEqual({ app: 'web' });
    expect(mergePatch(labels, { none: null }), 'rule 1: there is no such field').toEqual(labels);
  });

  it('0, false and empty texts are values like any other', () => {
    const patch = { replicas: 0, paused: false, note: '' };
    expect(mergePatch({ replicas: 3, paused: true, note: 'x' }, patch), 'rule 3').toEqual(patch);
  });

  it('null that was in the object before stays there', () => {
    expect(mergePatch({ old: null, a: 1 }, { a: 2 }), 'rule 1: old').toEqual({ old: null, a: 2 });
  });

  it('objects are merged, however deep they are', () => {
    const target = { spec: { paused: true, template: { app: 'web', tier: 'test' } }, status: {} };
    const patch = { spec: { template: { tier: null, team: 'a' } } };
    expect(mergePatch(target, patch), 'rule 2: objects in objects').toEqual({
      spec: { paused: true, template: { app: 'web', team: 'a' } },
      status: {},
    });
  });

  it('a new object has no null fields, also inside', () => {
    const patch = { a: { b: { c: null, d: 1 }, e: null } };
    expect(mergePatch({}, patch), 'rule 2: nothing was there').toEqual({ a: { b: { d: 1 } } });
  });

  it('an empty object changes no field, and is added if nothing was there', () => {
    const volume = { name: 'tmp', hostPath: { path: '/' } };
    expect(mergePatch(volume, { emptyDir: {}, hostPath: {} }), 'rule 2: {}').toEqual({
      ...volume,
      emptyDir: {},
    });
  });

  it('an object takes the place of a text, a list or null', () => {
    for (const old of ['text', ['x', 'y'], null])
      expect(mergePatch({ a: old }, { a: { b: 1, c: null } }), `rule 2: the old value`).toEqual({
        a: { b: 1 },
      });
  });

  it('a plain value takes the place of an object, and null removes an object or a list', () => {
    const target = { a: { x: 1 }, b: { x: 1 }, c: ['x'], d: 0, e: '' };
    expect(mergePatch(target, { a: '', b: null, c: null, d: null, e: {} }), 'rules 1 to 3').toEqual(
      { a: '', e: {} },
    );
  });

  it('an object stays when its last field is removed', () => {
    expect(mergePatch({ labels: { app: 'web' } }, { labels: { app: null } }), 'rule 2').toEqual({
      labels: {},
    });
  });

  it('a target that is no object counts as {}', () => {
    for (const target of [undefined, null, 'text', ['x']])
      expect(mergePatch(target, { a: 1, b: null }), 'rule 2: target').toEqual({ a: 1 });
  });

  it('a list replaces the whole old list, and null in it stays', () => {
    const target = { list: [{ name: 'web', image: 'web:1' }, { name: 'log' }] };
    const list = [{ name: 'web', image: null }, null];
    expect(mergePatch(target, { list }), 'rule 3: lists').toEqual({ list });
    for (const list of [[], [{ name: 'web', image: null }]])
      expect(mergePatch(target, { list }), 'rule 3: the new list').toEqual({ list });
    expect(mergePatch({ a: { b: 1 } }, { a: ['x'] }), 'rule 3: an object before').toEqual({
      a: ['x'],
    });
  });

  it('the target and the patch are not changed', () => {
    const given = [
      { a: { b: 1, c: 2 }, d: 3 },
      { a: { b: null, e: { f: null } }, d: null },
    ];
    const { args } = copyBack(mergePatch, ...given);
    expect(args, 'rule 4: the objects that you were given').toEqual(given);
  });

  it('a field can have any name, also constructor and __proto__', () => {
    const read = (text: string): JsonObject => JSON.parse(text);
    const patch = read('{"__proto__":{"a":1},"constructor":{"b":null,"c":2}}');
    const result = mergePatch({ x: 1 }, patch);
    const fields = new Map<string, unknown>([
      ['x', 1],
      ['__proto__', { a: 1 }],
      ['constructor', { c: 2 }],
    ]);
    expect(new Map(Object.entries(result)), 'rule 4: the names').toEqual(fields);
  });
}
