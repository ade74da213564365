import { type ApiError, apiResources, type Unstructured } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { findResourceType } from '#apimachinery';
import { getCustomMergeSchema } from '../../apiserver/crd/merge-schema.ts';
import { applyObject } from './apply-object.ts';
import type { FieldManager } from './field-manager.ts';
import { excludeSubtrees, toFieldSet } from './fields/field-set.ts';
import { getTypeSchema } from './fields/merge-schema.ts';
import { trackFields } from './track-fields.ts';

const { apiVersion, kind } = apiResources.deployments;
const noon = Date.UTC(2025, 0, 1, 12);
const later = Date.UTC(2025, 0, 1, 13);

const ann: FieldManager = {
  manager: 'ann',
  now: noon,
  schema: getTypeSchema(findResourceType('deployments')),
  empty: { apiVersion, kind },
  filter: (set) => set,
};

describe('server-side apply', () => {
  it('creates an object and records the fields that the manager owns', () => {
    const applied = deployment({ replicas: 3, template: pods({ name: 'web', image: 'web:1' }) });
    const initial = apply(undefined, applied);
    expect(initial).toEqual({
      ...applied,
      metadata: {
        name: 'web',
        managedFields: [
          {
            manager: 'ann',
            operation: 'Apply',
            apiVersion,
            time: '2025-01-01T12:00:00Z',
            fieldsType: 'FieldsV1',
            fieldsV1: {
              'f:spec': {
                'f:replicas': {},
                'f:template': {
                  'f:spec': {
                    'f:containers': {
                      'k:{"name":"web"}': { '.': {}, 'f:image': {}, 'f:name': {} },
                    },
                  },
                },
              },
            },
          },
        ],
      },
    });
  });

  it('lets two managers own different fields and release them independently', () => {
    const initial = apply(undefined, deployment({ replicas: 3, paused: true }));
    const both = apply(initial, deployment({ minReadySeconds: 5 }), { manager: 'bob' });
    expect(both.spec).toEqual({ replicas: 3, paused: true, minReadySeconds: 5 });
    const reduced = apply(both, deployment({ paused: true }));
    expect(reduced.spec).toEqual({ paused: true, minReadySeconds: 5 });
  });

  it('keeps a released field as long as another manager owns it', () => {
    const initial = apply(undefined, deployment({ replicas: 3 }));
    const shared = apply(initial, deployment({ replicas: 3 }), { manager: 'bob' });
    const empty = { apiVersion, kind, metadata: { name: 'web' } };
    const remaining = apply(shared, empty);
    expect(remaining.spec).toEqual({ replicas: 3 });
    expect(managers(remaining)).toEqual(['bob']);
    expect(apply(remaining, empty, { manager: 'bob' })).toEqual(empty);
  });

  it("removes a container that is no longer applied, and keeps other managers' containers in place", () => {
    const [a, b, c] = ['a', 'b', 'c'].map((name) => ({ name, image: 'x' }));
    const initial = apply(undefined, deployment({ template: pods(a!, c!) }));
    const extended = apply(initial, deployment({ template: pods(b!) }), { manager: 'bob' });
    expect(containers(extended)).toEqual(['a', 'c', 'b']);
    expect(containers(apply(extended, deployment({ template: pods(c!) })))).toEqual(['c', 'b']);
  });

  it('orders list items as they were applied', () => {
    const [a, b, c, d] = ['a', 'b', 'c', 'd'].map((name) => ({ name, image: 'x' }));
    const initial = apply(undefined, deployment({ template: pods(a!, b!, c!) }));
    const reordered = apply(initial, deployment({ template: pods(c!, a!, d!) }), {
      manager: 'bob',
    });
    expect(containers(reordered)).toEqual(['b', 'c', 'a', 'd']);
  });

  it('identifies ports by number and protocol, defaulting to TCP', () => {
    const port = (fields: object) =>
      deployment({ template: pods({ name: 'a', ports: [{ containerPort: 53, ...fields }] }) });
    const initial = apply(undefined, port({ protocol: 'TCP', name: 'dns' }));
    const udp = apply(initial, port({ protocol: 'UDP' }), { manager: 'bob' });
    expect(udp).toHaveProperty('spec.template.spec.containers.0.ports.length', 2);
    const tcp = apply(initial, port({ hostPort: 53 }), { manager: 'bob' });
    expect(tcp).toHaveProperty('spec.template.spec.containers.0.ports.length', 1);
  });

  it('changes nothing on a repeated apply, not even the timestamp', () => {
    const initial = apply(undefined, deployment({ replicas: 3 }));
    expect(apply(initial, deployment({ replicas: 3 }), { now: later })).toEqual(initial);
  });

  it("doesn't own the fields that its request can't change", () => {
    const applied = { ...deployment({ replicas: 3 }), status: { replicas: 1 } };
    const without = (name: string): Partial<FieldManager> => ({
      filter: (set) => excludeSubtrees(set, toFieldSet(name)),
    });
    expect(fieldsOf(apply(undefined, applied, without('status')))).toEqual({
      'f:spec': { 'f:replicas': {} },
    });
    expect(fieldsOf(apply(undefined, applied, without('spec')))).toEqual({
      'f:status': { 'f:replicas': {} },
    });
  });
});

describe('conflicts', () => {
  const created = trackFields(
    { ...ann, manager: 'kubectl-client-side-apply' },
    undefined,
    deployment({ replicas: 3, paused: true }),
  );

  it("rejects a conflict and names the field's manager", () => {
    const message =
      'Apply failed with 1 conflict: conflict with "kubectl-client-side-apply" using apps/v1: .spec.replicas';
    expect(catchStatus(() => apply(created, deployment({ replicas: 5 })))).toMatchObject({
      code: 409,
      reason: 'Conflict',
      message,
      details: {
        causes: [
          {
            reason: 'FieldManagerConflict',
            message: 'conflict with "kubectl-client-side-apply" using apps/v1',
            field: '.spec.replicas',
          },
        ],
      },
    });
  });

  it('lists every conflicting field and manager', () => {
    const container = { name: 'a', image: 'x:1' };
    const extended = apply(created, deployment({ template: pods(container) }), { manager: 'bob' });
    const template = pods({ ...container, image: 'x:2' });
    const conflicting = deployment({ replicas: 5, paused: false, template });
    expect(catchStatus(() => apply(extended, conflicting)).message).toBe(
      [
        'Apply failed with 3 conflicts: conflicts with "bob":',
        '- .spec.template.spec.containers[name="a"].image',
        'conflicts with "kubectl-client-side-apply" using apps/v1:',
        '- .spec.paused',
        '- .spec.replicas',
      ].join('\n'),
    );
  });

  it('shares ownership if the value is unchanged', () => {
    expect(managers(apply(created, deployment({ replicas: 3 })))).toEqual([
      'ann',
      'kubectl-client-side-apply',
    ]);
  });

  it('transfers ownership with force', () => {
    const forced = apply(created, deployment({ replicas: 5 }), { force: true });
    expect(forced.spec).toEqual({ replicas: 5, paused: true });
    expect(forced.metadata?.managedFields?.map(({ fieldsV1 }) => fieldsV1)).toEqual([
      { 'f:spec': { 'f:replicas': {} } },
      { 'f:spec': { '.': {}, 'f:paused': {} } },
    ]);
  });

  it('conflicts with the fields of an untracked object', () => {
    const old = { ...deployment({ replicas: 3 }), metadata: { name: 'web', uid: '1' } };
    expect(catchStatus(() => apply(old, deployment({ replicas: 5 }))).message).toContain(
      'conflict with "before-first-apply" using apps/v1: .spec.replicas',
    );
  });

  it('lets kubectl take over fields from its own client-side apply', () => {
    const annotation = 'kubectl.kubernetes.io/last-applied-configuration';
    const last = JSON.stringify(deployment({ replicas: 3 }));
    const metadata = { ...created.metadata, annotations: { [annotation]: last } };
    const live = { ...created, metadata };
    const applied = deployment({ replicas: 5 });
    const takenOver = apply(live, applied, { manager: 'kubectl' });
    expect(takenOver.spec).toEqual({ replicas: 5, paused: true });
    expect(takenOver.metadata?.annotations?.[annotation]).toBe(
      '{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web"},"spec":{"replicas":5}}\n',
    );
    expect(() => apply(live, applied)).toThrow('1 conflict');
    expect(() => apply(live, deployment({ paused: false }), { manager: 'kubectl' })).toThrow();
  });
});

describe('invalid applied configurations', () => {
  it('rejects list items that have the same key or none, and reports the path', () => {
    const duplicated = pods({ name: 'a' }, { name: 'a' });
    const prefix = 'failed to create typed patch object (/web; apps/v1, Kind=Deployment): ';
    expect(() => apply(undefined, deployment({ template: duplicated }))).toThrow(
      `${prefix}.spec.template.spec.containers: duplicate entries for key [name="a"]`,
    );
    expect(() =>
      apply(undefined, deployment({ template: { spec: { containers: [null] } } })),
    ).toThrow(
      `${prefix}.spec.template.spec.containers: element 0: associative list with keys may not have a null element`,
    );
  });

  it('rejects an object that includes managedFields', () => {
    const applied = { ...deployment({}), metadata: { name: 'web', managedFields: [] } };
    expect(() => apply(undefined, applied)).toThrow('metadata.managedFields must be nil');
  });
});

it("tracks a schemaless custom resource's fields individually and its lists atomically", () => {
  const cup = (spec: object) => ({ apiVersion: 'example.com/v1', kind: 'Cup', spec });
  const custom = { schema: getCustomMergeSchema(), empty: cup({}) };
  const initial = apply(undefined, cup({ size: { ml: 200 }, tags: ['a'] }), custom);
  const both = apply(initial, cup({ size: { color: 'red' } }), { ...custom, manager: 'bob' });
  expect(both.spec).toEqual({ size: { ml: 200, color: 'red' }, tags: ['a'] });
  expect(() => apply(both, cup({ tags: ['b'] }), { ...custom, manager: 'bob' })).toThrow(
    'conflict with "ann": .spec.tags',
  );
});

function apply(
  live: Unstructured | undefined,
  applied: Unstructured,
  { force = false, ...overrides }: Partial<FieldManager> & { force?: boolean } = {},
) {
  return applyObject({ ...ann, ...overrides }, { live, applied, force });
}

function deployment(spec: object): Unstructured {
  return { apiVersion, kind, metadata: { name: 'web' }, spec };
}

function pods(...list: object[]): object {
  return { spec: { containers: list } };
}

function containers({ spec }: Unstructured): string[] {
  const { template } = spec as { template: { spec: { containers: { name: string }[] } } };
  return template.spec.containers.map(({ name }) => name);
}

function managers({ metadata }: Unstructured) {
  return metadata?.managedFields?.map(({ manager }) => manager);
}

function fieldsOf({ metadata }: Unstructured) {
  return metadata?.managedFields?.[0]?.fieldsV1;
}

function catchStatus(action: () => unknown) {
  try {
    action();
  } catch (error) {
    return (error as ApiError).status;
  }
  throw new Error('expected an error, but none was thrown');
}
