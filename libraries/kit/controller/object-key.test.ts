import { describe, expect, it } from 'vitest';
import { controllerOf, keyOf, splitKey } from './object-key.ts';

describe('object keys', () => {
  // Upstream: client-go tools/cache/store.go, MetaNamespaceKeyFunc and SplitMetaNamespaceKey.
  it.each([
    [{ namespace: 'default', name: 'web' }, 'default/web'],
    [{ name: 'node-1' }, 'node-1'],
    [{ namespace: '', name: 'node-1' }, 'node-1'],
  ])('keyOf turns %j into %s', (metadata, key) => {
    expect(keyOf({ metadata })).toBe(key);
  });

  it.each([
    ['default/web', { namespace: 'default', name: 'web' }],
    ['node-1', { namespace: '', name: 'node-1' }],
    ['', { namespace: '', name: '' }],
  ])('splitKey parses "%s"', (key, parts) => {
    expect(splitKey(key)).toEqual(parts);
  });

  it('splitKey rejects a key with more than one slash', () => {
    expect(() => splitKey('a/b/c')).toThrow('unexpected key format: "a/b/c"');
  });
});

it('controllerOf returns the owner with `controller: true`', () => {
  const owner = (name: string, controller?: boolean) => ({
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    name,
    uid: name,
    controller,
  });
  const ownerReferences = [owner('a'), owner('b', false), owner('c', true)];
  expect(controllerOf({ metadata: { ownerReferences } })?.name).toBe('c');
  expect(controllerOf({ metadata: {} })).toBeUndefined();
});
