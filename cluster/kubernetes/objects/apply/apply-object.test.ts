import { type ApiError, apiResources, type Unstructured } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { findResourceType } from '#apimachinery';
import { applyObject } from './apply-object.ts';
import { trackFields } from './track-fields.ts';

const type = findResourceType('deployments');
const { apiVersion, kind } = apiResources.deployments;
const [noon, later] = [Date.UTC(2025, 0, 1, 12), Date.UTC(2025, 0, 1, 13)];

describe('server-side apply', () => {
  it('makes a new object, and notes which fields the manager owns', () => {
    const applied = deployment({ replicas: 3, template: pods({ name: 'web', image: 'web:1' }) });
    const made = apply(undefined, applied);
    expect(made).toEqual({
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

  it('lets two managers own different fields, and each give up its own', () => {
    const made = apply(undefined, deployment({ replicas: 3, paused: true }));
    const both = apply(made, deployment({ minReadySeconds: 5 }), { manager: 'bob' });
    expect(both.spec).toEqual({ replicas: 3, paused: true, minReadySeconds: 5 });
    const less = apply(both, deployment({ paused: true }));
    expect(less.spec).toEqual({ paused: true, minReadySeconds: 5 });
  });

  it('leaves what a manager gives up as long as another one owns it', () => {
    const made = apply(undefined, deployment({ replicas: 3 }));
    const shared = apply(made, deployment({ replicas: 3 }), { manager: 'bob' });
    const bare = { apiVersion, kind, metadata: { name: 'web' } };
    const left = apply(shared, bare);
    expect(left.spec).toEqual({ replicas: 3 });
    expect(managers(left)).toEqual(['bob']);
    expect(apply(left, bare, { manager: 'bob' })).toEqual(bare);
  });

  it('removes a container that is no longer applied, and keeps those of others in their places', () => {
    const [a, b, c] = ['a', 'b', 'c'].map((name) => ({ name, image: 'x' }));
    const made = apply(undefined, deployment({ template: pods(a!, c!) }));
    const more = apply(made, deployment({ template: pods(b!) }), { manager: 'bob' });
    expect(containers(more)).toEqual(['a', 'c', 'b']);
    expect(containers(apply(more, deployment({ template: pods(c!) })))).toEqual(['c', 'b']);
  });

  it('puts the entries that are applied in their order', () => {
    const [a, b, c, d] = ['a', 'b', 'c', 'd'].map((name) => ({ name, image: 'x' }));
    const made = apply(undefined, deployment({ template: pods(a!, b!, c!) }));
    const turned = apply(made, deployment({ template: pods(c!, a!, d!) }), { manager: 'bob' });
    expect(containers(turned)).toEqual(['b', 'c', 'a', 'd']);
  });

  it('tells ports apart by number and protocol, which is TCP when it is left out', () => {
    const port = (fields: object) =>
      deployment({ template: pods({ name: 'a', ports: [{ containerPort: 53, ...fields }] }) });
    const made = apply(undefined, port({ protocol: 'TCP', name: 'dns' }));
    const udp = apply(made, port({ protocol: 'UDP' }), { manager: 'bob' });
    expect(udp).toHaveProperty('spec.template.spec.containers.0.ports.length', 2);
    const tcp = apply(made, port({ hostPort: 53 }), { manager: 'bob' });
    expect(tcp).toHaveProperty('spec.template.spec.containers.0.ports.length', 1);
  });

  it('changes nothing when nothing changes, not even a time', () => {
    const made = apply(undefined, deployment({ replicas: 3 }));
    expect(apply(made, deployment({ replicas: 3 }), { now: later })).toEqual(made);
  });

  it('does not own the status, and with the status owns nothing else', () => {
    const applied = { ...deployment({ replicas: 3 }), status: { replicas: 1 } };
    expect(fieldsOf(apply(undefined, applied))).toEqual({ 'f:spec': { 'f:replicas': {} } });
    expect(fieldsOf(apply(undefined, applied, { subresource: 'status' }))).toEqual({
      'f:status': { 'f:replicas': {} },
    });
  });
});

describe('a conflict', () => {
  const created = trackFields({
    before: undefined,
    after: deployment({ replicas: 3, paused: true }),
    manager: 'kubectl-client-side-apply',
    operation: 'Update',
    type,
    now: noon,
  });

  it('is refused, and says whose field it is', () => {
    const message =
      'Apply failed with 1 conflict: conflict with "kubectl-client-side-apply" using apps/v1: .spec.replicas';
    expect(refusal(() => apply(created, deployment({ replicas: 5 })))).toMatchObject({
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

  it('names every field and owner when there are several', () => {
    const container = { name: 'a', image: 'x:1' };
    const more = apply(created, deployment({ template: pods(container) }), { manager: 'bob' });
    const template = pods({ ...container, image: 'x:2' });
    const wanted = deployment({ replicas: 5, paused: false, template });
    expect(refusal(() => apply(more, wanted)).message).toBe(
      [
        'Apply failed with 3 conflicts: conflicts with "bob":',
        '- .spec.template.spec.containers[name="a"].image',
        'conflicts with "kubectl-client-side-apply" using apps/v1:',
        '- .spec.paused',
        '- .spec.replicas',
      ].join('\n'),
    );
  });

  it('is none when the value stays the same: then both own it', () => {
    expect(managers(apply(created, deployment({ replicas: 3 })))).toEqual([
      'ann',
      'kubectl-client-side-apply',
    ]);
  });

  it('is won by force, and the field changes its owner', () => {
    const forced = apply(created, deployment({ replicas: 5 }), { force: true });
    expect(forced.spec).toEqual({ replicas: 5, paused: true });
    expect(forced.metadata?.managedFields?.map(({ fieldsV1 }) => fieldsV1)).toEqual([
      { 'f:spec': { 'f:replicas': {} } },
      { 'f:spec': { '.': {}, 'f:paused': {} } },
    ]);
  });

  it('arises with an object that was there before anybody was tracked', () => {
    const old = { ...deployment({ replicas: 3 }), metadata: { name: 'web', uid: '1' } };
    expect(refusal(() => apply(old, deployment({ replicas: 5 }))).message).toContain(
      'conflict with "before-first-apply" using apps/v1: .spec.replicas',
    );
  });

  it('is none for kubectl when its own client-side apply set the field', () => {
    const annotation = 'kubectl.kubernetes.io/last-applied-configuration';
    const last = JSON.stringify(deployment({ replicas: 3 }));
    const metadata = { ...created.metadata, annotations: { [annotation]: last } };
    const live = { ...created, metadata };
    const applied = deployment({ replicas: 5 });
    const taken = apply(live, applied, { manager: 'kubectl' });
    expect(taken.spec).toEqual({ replicas: 5, paused: true });
    expect(taken.metadata?.annotations?.[annotation]).toBe(
      '{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web"},"spec":{"replicas":5}}\n',
    );
    expect(() => apply(live, applied)).toThrow('1 conflict');
    expect(() => apply(live, deployment({ paused: false }), { manager: 'kubectl' })).toThrow();
  });
});

describe('an application that makes no sense', () => {
  it('is refused with the place of the mistake', () => {
    const twice = pods({ name: 'a' }, { name: 'a' });
    const start = 'failed to create typed patch object (/web; apps/v1, Kind=Deployment): ';
    expect(() => apply(undefined, deployment({ template: twice }))).toThrow(
      `${start}.spec.template.spec.containers: duplicate entries for key [name="a"]`,
    );
    expect(() => apply(undefined, deployment({ template: pods({ image: 'x' }) }))).toThrow(
      `${start}.spec.template.spec.containers: element 0: associative list with keys has an element that omits key field "name"`,
    );
  });

  it('is refused when it brings owners along', () => {
    const applied = { ...deployment({}), metadata: { name: 'web', managedFields: [] } };
    expect(() => apply(undefined, applied)).toThrow('metadata.managedFields must be nil');
  });
});

it('a custom resource has owners for its fields, and lists that are replaced as a whole', () => {
  const cup = (spec: object) => ({ apiVersion: 'example.com/v1', kind: 'Cup', spec });
  const custom = { type: undefined };
  const made = apply(undefined, cup({ size: { ml: 200 }, tags: ['a'] }), custom);
  const both = apply(made, cup({ size: { color: 'red' } }), { ...custom, manager: 'bob' });
  expect(both.spec).toEqual({ size: { ml: 200, color: 'red' }, tags: ['a'] });
  expect(() => apply(both, cup({ tags: ['b'] }), { ...custom, manager: 'bob' })).toThrow(
    'conflict with "ann": .spec.tags',
  );
});

function apply(live: Unstructured | undefined, applied: Unstructured, more: object = {}) {
  return applyObject({ live, applied, manager: 'ann', type, now: noon, ...more });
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

function refusal(action: () => unknown) {
  try {
    action();
  } catch (error) {
    return (error as ApiError).status;
  }
  throw new Error('nothing was refused');
}
