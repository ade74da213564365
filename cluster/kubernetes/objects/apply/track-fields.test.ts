import type { Unstructured } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { findResourceType } from '#apimachinery';
import { applyObject } from './apply-object.ts';
import { trackFields } from './track-fields.ts';

const type = findResourceType('pods');
const [noon, later] = [Date.UTC(2025, 0, 1, 12), Date.UTC(2025, 0, 1, 13)];

describe('the owners of fields after a write', () => {
  const made = track(undefined, pod({ labels: { app: 'web' } }, { nodeName: 'a' }));

  it('are noted for a new object, without what the apiserver decides', () => {
    expect(made.metadata?.managedFields).toEqual([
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

  it('stay as they are, with their times, when nothing changes', () => {
    expect(track(made, made, { manager: 'bob', now: later })).toEqual(made);
    const { managedFields: _, ...metadata } = made.metadata!;
    expect(track(made, { ...made, metadata }, { now: later })).toEqual(made);
  });

  it('change for the fields that change, and for no others', () => {
    const moved = track(made, pod({ labels: { app: 'web' } }, { nodeName: 'b' }), {
      manager: 'bob',
      now: later,
    });
    expect(moved.metadata?.managedFields).toMatchObject([
      { manager: 'ann', time: '2025-01-01T12:00:00Z' },
      { manager: 'bob', fieldsV1: { 'f:spec': { 'f:nodeName': {} } } },
    ]);
  });

  it('lose what is removed, and go with their last field', () => {
    const bare = track(made, pod({}, undefined), { manager: 'bob' });
    expect(bare.metadata).toEqual({ name: 'web' });
  });

  it('are noted apart for the status', () => {
    const running = { ...made, status: { phase: 'Running' } };
    expect(track(made, running)).toEqual(running);
    const told = track(made, running, { manager: 'kubelet', subresource: 'status' });
    expect(told.metadata?.managedFields?.[1]).toMatchObject({
      manager: 'kubelet',
      subresource: 'status',
      fieldsV1: { 'f:status': { 'f:phase': {} } },
    });
  });

  it('can be written by a client, as kubectl does when it changes to server-side apply', () => {
    const [entry] = made.metadata!.managedFields!;
    const managedFields = [{ ...entry, manager: 'kubectl', operation: 'Apply' }];
    const written = { ...made, metadata: { ...made.metadata, managedFields } };
    expect(track(made, written)).toEqual(written);
    const applied = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' } };
    const next = applyObject({ live: written, applied, manager: 'kubectl', type, now: later });
    expect(next).toEqual({ ...applied });
  });

  it('are not taken from a client that writes nonsense, or writes them along with a status', () => {
    const managedFields = [{ manager: 'eve', operation: 'Steal' }];
    const written = { ...made, metadata: { ...made.metadata, managedFields } };
    expect(track(made, written)).toEqual(made);
    const good = [{ ...made.metadata!.managedFields![0], manager: 'eve' }];
    const sneaked = { ...made, metadata: { ...made.metadata, managedFields: good } };
    expect(track(made, sneaked, { subresource: 'status' })).toEqual(made);
  });

  it('are thrown away by an empty list, and then nobody is tracked', () => {
    const reset = track(made, { ...made, metadata: { ...made.metadata, managedFields: [] } });
    expect(reset.metadata).not.toHaveProperty('managedFields');
    const changed = track(reset, pod({}, { nodeName: 'c' }));
    expect(changed.metadata).not.toHaveProperty('managedFields');
  });

  it('are noted for entries with the same key as if they were one', () => {
    const env = (...values: string[]) =>
      pod({}, { containers: [{ name: 'a', env: values.map((value) => ({ name: 'X', value })) }] });
    const twice = track(undefined, env('1', '2'));
    expect(twice.spec).toEqual(env('1', '2').spec);
    expect(track(twice, env('1', '2'), { manager: 'bob' })).toEqual(twice);
    expect(track(twice, env('1', '3'), { manager: 'bob' }).metadata?.managedFields).toHaveLength(2);
  });
});

function track(before: Unstructured | undefined, after: Unstructured, more: object = {}) {
  const write = { before, after, manager: 'ann', operation: 'Update', type, now: noon } as const;
  return trackFields({ ...write, ...more });
}

function pod(metadata: object, spec: object | undefined): Unstructured {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web', ...metadata },
    ...(spec && { spec }),
  };
}
