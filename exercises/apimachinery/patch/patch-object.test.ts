import type { Patch, ResourceName, Unstructured } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { findKindType } from '../schema/schema.ts';
import { makePatcher, patchTypedObject } from './patch-object.ts';
import { plainPatches as merges } from './plain-patches.ts';

const patchObject = makePatcher(merges);

const pod: Unstructured = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', labels: { app: 'web' } },
  spec: { containers: [{ name: 'a', image: 'nginx' }] },
};
const label = { metadata: { labels: { tier: 'front' } } };

describe('a patch', () => {
  it.each<Patch>([
    { type: 'json', patch: [{ op: 'add', path: '/metadata/labels/tier', value: 'front' }] },
    { type: 'merge', patch: label },
    { type: 'strategic', patch: label },
  ])('of the type $type adds a label', (patch) => {
    const copy = structuredClone(pod);
    expect(patchObject(pod, patch, 'pods')).toEqual({
      ...pod,
      metadata: { name: 'web', labels: { app: 'web', tier: 'front' } },
    });
    expect(pod).toEqual(copy);
  });

  it('gives an object that shares nothing with the old one and the patch, nor its parts with each other', () => {
    const value = { x: ['1'] };
    const patch: Patch = {
      type: 'json',
      patch: [
        { op: 'add', path: '/a', value },
        { op: 'add', path: '/b', value },
      ],
    };
    const patched = patchObject(pod, patch, 'pods') as { a: typeof value; b: typeof value };
    patched.a.x.push('2');
    expect(patched.b).toEqual({ x: ['1'] });
    expect(value).toEqual({ x: ['1'] });
  });

  it('of an unknown type is refused, and so is one that is no object', () => {
    for (const patch of [
      { type: 'other', patch: {} },
      { type: 'merge', patch: [] },
      { type: 'strategic', patch: 'x' },
      { type: 'merge', patch: null },
    ])
      expect(() => patchObject(pod, patch as unknown as Patch, 'pods')).toThrow(
        expect.objectContaining({ code: 400 }),
      );
  });

  it('cannot make a text of an object', () => {
    const patch: Patch = { type: 'json', patch: [{ op: 'replace', path: '', value: 'x' }] };
    expect(() => patchObject(pod, patch, 'pods')).toThrow(expect.objectContaining({ code: 422 }));
  });
});

describe('a custom resource', () => {
  const database = { metadata: { name: 'db' }, spec: { nodes: [{ name: 'a' }] } };
  const databases = 'databases' as ResourceName;

  it('has a merge patch, which replaces lists', () => {
    const patch = { spec: { nodes: [{ name: 'b' }] } };
    expect(patchObject(database, { type: 'merge', patch }, databases)).toEqual({
      metadata: { name: 'db' },
      ...patch,
    });
  });

  it('has no strategic merge patch', () => {
    expect(() => patchObject(database, { type: 'strategic', patch: {} }, databases)).toThrow(
      expect.objectContaining({ code: 415, reason: 'UnsupportedMediaType' }),
    );
  });
});

it('a Scale is patched by its own type', () => {
  const scale = { metadata: { name: 'web' }, spec: { replicas: 1 } };
  const patch: Patch = { type: 'strategic', patch: { spec: { replicas: 3 } } };
  const type = findKindType('autoscaling/v1', 'Scale');
  expect(patchTypedObject(scale, patch, { type, merges }).spec).toEqual({ replicas: 3 });
});

describe('__proto__', () => {
  const evil = JSON.parse('{"__proto__": {"polluted": true}}');

  it.each<Patch>([
    { type: 'merge', patch: evil },
    { type: 'strategic', patch: evil },
    { type: 'merge', patch: { metadata: evil } },
    { type: 'json', patch: [{ op: 'add', path: '/__proto__', value: { polluted: true } }] },
    { type: 'json', patch: [{ op: 'add', path: '/metadata', value: evil }] },
  ])('is an ordinary name in a $type patch', (patch) => {
    const patched = patchObject(pod, patch, 'pods');
    expect(JSON.stringify(patched)).toContain('"__proto__":{"polluted":true}');
    expect((patched as { polluted?: unknown }).polluted).toBeUndefined();
    expect(({} as { polluted?: unknown }).polluted).toBeUndefined();
  });

  it('leads a JSON patch nowhere', () => {
    for (const path of ['/__proto__/polluted', '/constructor/prototype/polluted'])
      expect(() =>
        patchObject(pod, { type: 'json', patch: [{ op: 'add', path, value: true }] }, 'pods'),
      ).toThrow(expect.objectContaining({ code: 422 }));
    expect(({} as { polluted?: unknown }).polluted).toBeUndefined();
  });
});
