import type { JsonObject } from 'course/kit';
import { expect, it } from 'vitest';
import { mergePatch } from '#exercise/apiserver/patch';
import { copyBack } from '#suite';

/** Tests JSON merge patch (rules 1 to 4). */
export function testMergePatch(): void {
  it('replaces an old value and keeps the other fields', () => {
    expect(mergePatch({ app: 'web', tier: 'test' }, { tier: 'live' }), 'Rule 1').toEqual({
      app: 'web',
      tier: 'live',
    });
  });

  it('adds a new field', () => {
    expect(mergePatch({ app: 'web' }, { team: 'a' }), 'Rule 1').toEqual({
      app: 'web',
      team: 'a',
    });
    expect(mergePatch({ app: 'web' }, {}), 'Rule 1').toEqual({ app: 'web' });
  });

  it("removes a field that's null in the patch", () => {
    const labels = { app: 'web', tier: 'test' };
    expect(mergePatch(labels, { tier: null }), 'Rule 1').toEqual({ app: 'web' });
    expect(
      mergePatch(labels, { none: null }),
      "Rule 1: The patch removes a field that doesn't exist",
    ).toEqual(labels);
  });

  it('treats 0, false and empty strings like any other value', () => {
    const patch = { replicas: 0, paused: false, note: '' };
    expect(mergePatch({ replicas: 3, paused: true, note: 'x' }, patch), 'Rule 3').toEqual(patch);
  });

  it('keeps a null that was already in the object', () => {
    expect(
      mergePatch({ old: null, a: 1 }, { a: 2 }),
      'Rule 1: The null is in the target, not the patch',
    ).toEqual({ old: null, a: 2 });
  });

  it('merges objects at any depth', () => {
    const target = { spec: { paused: true, template: { app: 'web', tier: 'test' } }, status: {} };
    const patch = { spec: { template: { tier: null, team: 'a' } } };
    expect(mergePatch(target, patch), 'Rule 2').toEqual({
      spec: { paused: true, template: { app: 'web', team: 'a' } },
      status: {},
    });
  });

  it('strips null fields from a new object, at any depth', () => {
    const patch = { a: { b: { c: null, d: 1 }, e: null } };
    expect(
      mergePatch({}, patch),
      'Rule 2: The target has no `a`, so the new object is merged into {}',
    ).toEqual({ a: { b: { d: 1 } } });
  });

  it("changes no fields for an empty object, but adds it if it's new", () => {
    const volume = { name: 'tmp', hostPath: { path: '/' } };
    expect(mergePatch(volume, { emptyDir: {}, hostPath: {} }), 'Rule 2').toEqual({
      ...volume,
      emptyDir: {},
    });
  });

  it('replaces a string, array or null with an object', () => {
    for (const old of ['text', ['x', 'y'], null])
      expect(
        mergePatch({ a: old }, { a: { b: 1, c: null } }),
        "Rule 2: The old `a` isn't an object, so the new one is merged into {}",
      ).toEqual({
        a: { b: 1 },
      });
  });

  it('replaces an object with a primitive, and removes an object or list with null', () => {
    const target = { a: { x: 1 }, b: { x: 1 }, c: ['x'], d: 0, e: '' };
    expect(mergePatch(target, { a: '', b: null, c: null, d: null, e: {} }), 'Rules 1 to 3').toEqual(
      { a: '', e: {} },
    );
  });

  it('keeps an object when its last field is removed', () => {
    expect(mergePatch({ labels: { app: 'web' } }, { labels: { app: null } }), 'Rule 2').toEqual({
      labels: {},
    });
  });

  it("treats a target that isn't an object as {}", () => {
    for (const target of [undefined, null, 'text', ['x']])
      expect(mergePatch(target, { a: 1, b: null }), 'Rule 2').toEqual({ a: 1 });
  });

  it('replaces the whole array, keeping any null in the new one', () => {
    const target = { list: [{ name: 'web', image: 'web:1' }, { name: 'log' }] };
    const list = [{ name: 'web', image: null }, null];
    expect(mergePatch(target, { list }), 'Rule 3').toEqual({ list });
    for (const list of [[], [{ name: 'web', image: null }]])
      expect(mergePatch(target, { list }), 'Rule 3').toEqual({ list });
    expect(mergePatch({ a: { b: 1 } }, { a: ['x'] }), 'Rule 3').toEqual({
      a: ['x'],
    });
  });

  it("doesn't modify the target or the patch", () => {
    const input = [
      { a: { b: 1, c: 2 }, d: 3 },
      { a: { b: null, e: { f: null } }, d: null },
    ];
    const { args } = copyBack(mergePatch, ...input);
    expect(args, 'Rule 4. Compared: the target and the patch after the call').toEqual(input);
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
    expect(
      new Map(Object.entries(result)),
      "Rule 4. Compared: the result's own fields, as a Map",
    ).toEqual(fields);
  });
}
