import type { Unstructured } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { findResourceType } from '#apimachinery';
import { applyObject } from './apply-object.ts';
import type { FieldManager } from './field-manager.ts';
import { getTypeSchema } from './fields/merge-schema.ts';
import { trackFields } from './track-fields.ts';

const noon = Date.UTC(2025, 0, 1, 12);
const later = Date.UTC(2025, 0, 1, 13);

const ann: FieldManager = {
  manager: 'ann',
  now: noon,
  schema: getTypeSchema(findResourceType('pods')),
  empty: { apiVersion: 'v1', kind: 'Pod' },
  filter: (set) => set,
};

describe('tracking managed fields on a write', () => {
  const created = track(undefined, pod({ labels: { app: 'web' } }, { nodeName: 'a' }));

  it("records a new object's fields, except those that the apiserver controls", () => {
    expect(created.metadata?.managedFields).toEqual([
      {
        manager: 'ann',
        operation: 'Update',
        apiVersion: 'v1',
        fieldsType: 'FieldsV1',
        time: '2025-01-01T12:00:00Z',
        fieldsV1: {
          'f:metadata': { 'f:labels': { '.': {}, 'f:app': {} } },
          'f:spec': { '.': {}, 'f:nodeName': {} },
        },
      },
    ]);
  });

  it('keeps managers and timestamps when nothing changes', () => {
    expect(track(created, created, { manager: 'bob', now: later })).toEqual(created);
    const { managedFields: _, ...metadata } = created.metadata!;
    expect(track(created, { ...created, metadata }, { now: later })).toEqual(created);
  });

  it('transfers only the fields that change', () => {
    const moved = track(created, pod({ labels: { app: 'web' } }, { nodeName: 'b' }), {
      manager: 'bob',
      now: later,
    });
    expect(moved.metadata?.managedFields).toMatchObject([
      { manager: 'ann', time: '2025-01-01T12:00:00Z' },
      { manager: 'bob', fieldsV1: { 'f:spec': { 'f:nodeName': {} } } },
    ]);
  });

  it('drops removed fields, and a manager along with its last field', () => {
    const emptied = track(created, pod({}, undefined), { manager: 'bob' });
    expect(emptied.metadata).toEqual({ name: 'web' });
  });

  it('tracks the status subresource separately', () => {
    const running = { ...created, status: { phase: 'Running' } };
    const reported = track(created, running, { manager: 'kubelet', subresource: 'status' });
    expect(reported.metadata?.managedFields?.[1]).toMatchObject({
      manager: 'kubelet',
      subresource: 'status',
      fieldsV1: { 'f:status': { 'f:phase': {} } },
    });
  });

  it('accepts managedFields from a client, as kubectl sends them when it migrates to server-side apply', () => {
    const [entry] = created.metadata!.managedFields!;
    const managedFields = [{ ...entry, manager: 'kubectl', operation: 'Apply' }];
    const written = { ...created, metadata: { ...created.metadata, managedFields } };
    expect(track(created, written)).toEqual(written);
    const applied = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' } };
    const next = applyObject(
      { ...ann, manager: 'kubectl', now: later },
      { live: written, applied },
    );
    expect(next).toEqual({ ...applied });
  });

  it('ignores managedFields that are invalid or sent with a status update', () => {
    const managedFields = [{ manager: 'eve', operation: 'Steal' }];
    const written = { ...created, metadata: { ...created.metadata, managedFields } };
    expect(track(created, written)).toEqual(created);
    const validEntries = [{ ...created.metadata!.managedFields![0], manager: 'eve' }];
    const withStatusUpdate = {
      ...created,
      metadata: { ...created.metadata, managedFields: validEntries },
    };
    expect(track(created, withStatusUpdate, { subresource: 'status' })).toEqual(created);
  });

  it('stops tracking after managedFields is set to an empty list', () => {
    const reset = track(created, {
      ...created,
      metadata: { ...created.metadata, managedFields: [] },
    });
    expect(reset.metadata).not.toHaveProperty('managedFields');
    const changed = track(reset, pod({}, { nodeName: 'c' }));
    expect(changed.metadata).not.toHaveProperty('managedFields');
  });

  it('ignores managedFields whose fields are malformed', () => {
    const [entry] = created.metadata!.managedFields!;
    for (const fieldsV1 of [{ 'f:spec': null }, { spec: {} }, { 'k:{': {} }]) {
      const metadata = { ...created.metadata, managedFields: [{ ...entry, fieldsV1 }] };
      expect(track(created, { ...created, metadata })).toEqual(created);
    }
  });

  it('merges the oldest updaters once there are more than ten', () => {
    let object = created;
    for (let i = 1; i <= 11; i++) {
      const labels = { ...object.metadata?.labels, [`l${i}`]: 'x' };
      const next = { ...object, metadata: { ...object.metadata, labels } };
      object = track(object, next, { manager: `m${i}`, now: noon + i * 1000 });
    }
    expect(object.metadata?.managedFields).toHaveLength(10);
    expect(object.metadata?.managedFields?.[0]).toMatchObject({
      manager: 'ancient-changes',
      time: '2025-01-01T12:00:02Z',
      fieldsV1: { 'f:metadata': { 'f:labels': { 'f:app': {}, 'f:l1': {}, 'f:l2': {} } } },
    });
  });

  it('treats list items with the same key as one field', () => {
    const env = (...values: string[]) =>
      pod({}, { containers: [{ name: 'a', env: values.map((value) => ({ name: 'X', value })) }] });
    const duplicated = track(undefined, env('1', '2'));
    expect(duplicated.spec).toEqual(env('1', '2').spec);
    expect(track(duplicated, env('1', '2'), { manager: 'bob' })).toEqual(duplicated);
    expect(
      track(duplicated, env('1', '3'), { manager: 'bob' }).metadata?.managedFields,
    ).toHaveLength(2);
  });
});

function track(before: Unstructured | undefined, after: Unstructured, overrides: object = {}) {
  return trackFields({ ...ann, ...overrides }, before, after);
}

function pod(metadata: object, spec: object | undefined): Unstructured {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web', ...metadata },
    ...(spec && { spec }),
  };
}
