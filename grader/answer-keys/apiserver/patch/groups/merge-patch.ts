import type { JsonObject } from 'course/kit';
import { expect, it } from 'vitest';
import { mergePatch } from '#exercise/apiserver/patch';
import { copyBack } from '#suite';

/** Tests JSON merge patch (rules 1 to 4). */
export function testMergePatch(): void {
  it('replaces an old value and keeps the other fields', () => {
    expect(mergePatch({ app: 'web', tier: 'test' }, { tier: 'live' }), 'rule 1').toEqual({
      app: 'web',
      tier: 'live',
    });
  });

  it('adds a new field', () => {
    expect(mergePatch({ app: 'web' }, { team: 'a' }), 'rule 1: a new field').toEqual({
      app: 'web',
      team: 'a',
    });
    expect(mergePatch({ app: 'web' }, {}), 'rule 1: an empty patch').toEqual({ app: 'web' });
  });

  it("removes a field that's null in the patch", () => {
    const labels = { app: 'web', tier: 'test' };
    expect(mergePatch(labels, { tier: null }), 'rule 1: null').toEqual({ app: 'web' });
    expect(mergePatch(labels, { none: null }), "rule 1: the field doesn't exist").toEqual(labels);
  });

  it('treats 0, false and empty strings like any other value', () => {
    const patch = { replicas: 0, paused: false, note: '' };
    expect(mergePatch({ replicas: 3, paused: true, note: 'x' }, patch), 'rule 3').toEqual(patch);
  });

  it('keeps a null that was already in the object', () => {
    expect(mergePatch({ old: null, a: 1 }, { a: 2 }), 'rule 1: old').toEqual({ old: null, a: 2 });
  });

  it('merges objects at any depth', () => {
    const target = { spec: { paused: true, template: { app: 'web', tier: 'test' } }, status: {} };
    const patch = { spec: { template: { tier: null, team: 'a' } } };
    expect(mergePatch(target, patch), 'rule 2: nested objects').toEqual({
      spec: { paused: true, template: { app: 'web', team: 'a' } },
      status: {},
    });
  });

  it('strips null fields from a new object, at any depth', () => {
    const patch = { a: { b: { c: null, d: 1 }, e: null } };
    expect(mergePatch({}, patch), 'rule 2: no old value').toEqual({ a: { b: { d: 1 } } });
  });

  it("changes no fields for an empty object, but adds it if it's new", () => {
    const volume = { name: 'tmp', hostPath: { path: '/' } };
    expect(mergePatch(volume, { emptyDir: {}, hostPath: {} }), 'rule 2: {}').toEqual({
      ...volume,
      emptyDir: {},
    });
  });

  it('replaces a string, array or null with an object', () => {
    for (const old of ['text', ['x', 'y'], null])
      expect(mergePatch({ a: old }, { a: { b: 1, c: null } }), `rule 2: the old value`).toEqual({
        a: { b: 1 },
      });
  });

  it('replaces an object with a primitive, and removes an object or list with null', () => {
    const target = { a: { x: 1 }, b: { x: 1 }, c: ['x'], d: 0, e: '' };
    expect(mergePatch(target, { a: '', b: null, c: null, d: null, e: {} }), 'rules 1 to 3').toEqual(
      { a: '', e: {} },
    );
  });

  it('keeps an object when its last field is removed', () => {
    expect(mergePatch({ labels: { app: 'web' } }, { labels: { app: null } }), 'rule 2').toEqual({
      labels: {},
    });
  });

  it("treats a target that isn't an object as {}", () => {
    for (const target of [undefined, null, 'text', ['x']])
      expect(mergePatch(target, { a: 1, b: null }), 'rule 2: target').toEqual({ a: 1 });
  });

  it('replaces the whole array, keeping any null in the new one', () => {
    const target = { list: [{ name: 'web', image: 'web:1' }, { name: 'log' }] };
    const list = [{ name: 'web', image: null }, null];
    expect(mergePatch(target, { list }), 'rule 3: lists').toEqual({ list });
    for (const list of [[], [{ name: 'web', image: null }]])
      expect(mergePatch(target, { list }), 'rule 3: the new array').toEqual({ list });
    expect(
      mergePatch({ a: { b: 1 } }, { a: ['x'] }),
      'rule 3: the old value was an object',
    ).toEqual({
      a: ['x'],
    });
  });

  it("doesn't modify the target or the patch", () => {
    const input = [
      { a: { b: 1, c: 2 }, d: 3 },
      { a: { b: null, e: { f: null } }, d: null },
    ];
    const { args } = copyBack(mergePatch, ...input);
    expect(args, 'rule 4: the arguments').toEqual(input);
  });

  it('allows any field name, even constructor and __proto__', () => {
    const parse = (text: string): JsonObject => JSON.parse(text);
    const patch = parse('{"__proto__":{"a":1},"constructor":{"b":null,"c":2}}');
    const result = mergePatch({ x: 1 }, patch);
    const fields = new Map<string, unknown>([
      ['x', 1],
      ['__proto__', { a: 1 }],
      ['constructor', { c: 2 }],
    ]);
    expect(new Map(Object.entries(result)), 'rule 4: the names').toEqual(fields);
  });
}
