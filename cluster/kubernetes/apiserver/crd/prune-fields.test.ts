import { expect, it } from 'vitest';
import { completeSchema, pruneFields } from './prune-fields.ts';
import type { Schema } from './schema.ts';

function prune(object: object, schema: Schema) {
  const found: string[] = [];
  return { object: pruneFields(object, completeSchema(schema), (path) => found.push(path)), found };
}

it('fields that the schema does not know are told and left out, in lists too', () => {
  const size = { properties: { cpu: {} } };
  const schema = { properties: { spec: { properties: { sizes: { items: size } } } } };
  expect(prune({ spec: { sizes: [{ cpu: 1, gpu: 2 }] }, more: 1 }, schema)).toEqual({
    object: { spec: { sizes: [{ cpu: 1 }] } },
    found: ['spec.sizes[0].gpu', 'more'],
  });
});

it('owners and managers of an object are kept, and lists where all fields are wanted', () => {
  const object = {
    metadata: { ownerReferences: [{ uid: '1' }], managedFields: [{ fieldsV1: { 'f:a': {} } }] },
    spec: { any: [[{ a: 1 }]] },
  };
  const schema = { properties: { spec: { 'x-kubernetes-preserve-unknown-fields': true } } };
  expect(prune(object, schema)).toEqual({ object, found: [] });
});
