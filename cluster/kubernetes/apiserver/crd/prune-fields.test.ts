import { expect, it } from 'vitest';
import { pruneFields, withStandardFields } from './prune-fields.ts';
import type { Schema } from './schema.ts';

function prune(object: object, schema: Schema) {
  const pruned: string[] = [];
  return {
    object: pruneFields(object, withStandardFields(schema), (path) => pruned.push(path)),
    pruned,
  };
}

it('prunes and reports unknown fields, including those in lists', () => {
  const size = { properties: { cpu: {} } };
  const schema = { properties: { spec: { properties: { sizes: { items: size } } } } };
  expect(prune({ spec: { sizes: [{ cpu: 1, gpu: 2 }] }, more: 1 }, schema)).toEqual({
    object: { spec: { sizes: [{ cpu: 1 }] } },
    pruned: ['spec.sizes[0].gpu', 'more'],
  });
});

it('keeps owner references, managed fields, and lists that preserve unknown fields', () => {
  const object = {
    metadata: { ownerReferences: [{ uid: '1' }], managedFields: [{ fieldsV1: { 'f:a': {} } }] },
    spec: { any: [[{ a: 1 }]] },
  };
  const schema = { properties: { spec: { 'x-kubernetes-preserve-unknown-fields': true } } };
  expect(prune(object, schema)).toEqual({ object, pruned: [] });
});
