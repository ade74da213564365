import type { ReleaseObject } from 'course/kit';
import { expect, it } from 'vitest';
import { planUpgrade } from '#exercise/addons/helm-values';
import { copyBack } from '#suite';

/** Tests which objects an upgrade creates, changes and deletes (rules 5 and 12 to 14). */
export function testUpgrades(): void {
  const createObject = (kind: string, name: string, overrides: object = {}): ReleaseObject => ({
    apiVersion: 'v1',
    kind,
    metadata: { name, namespace: 'default' },
    ...overrides,
  });
  const emptyPlan = { created: [], changed: [], deleted: [] };

  it('creates new objects, deletes old ones and changes the rest', () => {
    const [web, job, cache] = [
      createObject('Pod', 'web'),
      createObject('Pod', 'job'),
      createObject('Pod', 'cache'),
    ];
    const newWeb = createObject('Pod', 'web', { spec: { image: 'web:2' } });
    expect(planUpgrade([web, job], [newWeb, cache]), 'rule 13').toEqual({
      created: [cache],
      changed: [{ from: web, to: newWeb }],
      deleted: [job],
    });
  });

  it('creates everything on first install, and deletes everything for an empty release', () => {
    const objects = [createObject('Service', 'web'), createObject('Pod', 'web')];
    expect(planUpgrade([], objects), 'rule 13').toEqual({ ...emptyPlan, created: objects });
    expect(planUpgrade(objects, []), 'rule 13').toEqual({ ...emptyPlan, deleted: objects });
  });

  it('lists an object as changed even if it looks equal', () => {
    const web = createObject('Pod', 'web');
    expect(planUpgrade([web], [web]), 'rule 13').toEqual({
      ...emptyPlan,
      changed: [{ from: web, to: web }],
    });
  });

  const expectDistinct = (rule: string, from: ReleaseObject, to: ReleaseObject) =>
    expect(planUpgrade([from], [to]), rule).toEqual({
      ...emptyPlan,
      created: [to],
      deleted: [from],
    });

  it('distinguishes objects by kind, name and namespace', () => {
    const web = createObject('Pod', 'web');
    expectDistinct('rule 12: kind', web, createObject('Service', 'web'));
    expectDistinct('rule 12: name', web, createObject('Pod', 'web2'));
    const inOtherNamespace = createObject('Pod', 'web', {
      metadata: { name: 'web', namespace: 'test' },
    });
    expectDistinct('rule 12: namespace', web, inOtherNamespace);
    const withoutNamespace = createObject('Pod', 'web', { metadata: { name: 'web' } });
    expectDistinct('rule 12: no namespace', web, withoutNamespace);
    const first = createObject('Pod', 'a', { metadata: { name: 'a', namespace: 'shop' } });
    const second = createObject('Pod', 'hopa', { metadata: { name: 'hopa', namespace: 's' } });
    expectDistinct('rule 12: namespace and name are separate fields', first, second);
    const third = createObject('Pod', 'a-b', { metadata: { name: 'a-b', namespace: 'dev' } });
    const fourth = createObject('Pod', 'b', { metadata: { name: 'b', namespace: 'dev-a' } });
    expectDistinct('rule 12: namespace and name are separate fields', third, fourth);
  });

  it('distinguishes objects by group, but not by version', () => {
    const [beta, stable, different] = [
      'networking.k8s.io/v1beta1',
      'networking.k8s.io/v1',
      'networking.mesh.io/v1',
    ].map((apiVersion) => createObject('Ingress', 'web', { apiVersion }));
    expect(planUpgrade([beta!], [stable!]), 'rule 12: another version').toEqual({
      ...emptyPlan,
      changed: [{ from: beta, to: stable }],
    });
    expectDistinct('rule 12: another group', stable!, different!);
  });

  it('distinguishes similar groups and kinds, and matches objects with no namespace', () => {
    const podWithApiVersion = (apiVersion: string) => createObject('Pod', 'web', { apiVersion });
    expectDistinct('rule 12: no group', podWithApiVersion('v1'), podWithApiVersion('apps/v1'));
    expectDistinct(
      'rule 12: another group',
      podWithApiVersion('my-apps/v1'),
      podWithApiVersion('apps/v1'),
    );
    expectDistinct('rule 12: kind', createObject('PodSet', 'web'), createObject('Pod', 'web'));
    const clusterScoped = createObject('Namespace', 'x', { metadata: { name: 'constructor' } });
    expect(planUpgrade([], [clusterScoped]), 'rule 13').toEqual({
      ...emptyPlan,
      created: [clusterScoped],
    });
    expect(planUpgrade([clusterScoped], [clusterScoped]), 'rule 12').toEqual({
      ...emptyPlan,
      changed: [{ from: clusterScoped, to: clusterScoped }],
    });
  });

  it('preserves the order of the arrays', () => {
    const pods = (names: string) => [...names].map((name) => createObject('Pod', name));
    const plan = planUpgrade(pods('zbyax'), pods('dxcbae'));
    const namesOf = (objects: readonly ReleaseObject[]) =>
      objects.map(({ metadata }) => metadata.name);
    expect(namesOf(plan.created), 'rule 13: created').toEqual(['d', 'c', 'e']);
    expect(namesOf(plan.changed.map(({ to }) => to)), 'rule 13: changed').toEqual(['x', 'b', 'a']);
    expect(namesOf(plan.deleted), 'rule 13: deleted').toEqual(['z', 'y']);
  });

  it('handles a release with many objects', () => {
    const pods = Array.from({ length: 12 }, (_, i) => createObject('Pod', `web-${i}`));
    const { created, changed, deleted } = planUpgrade(pods, structuredClone(pods));
    expect(
      { created: created.length, changed: changed.length, deleted: deleted.length },
      'rule 13',
    ).toEqual({ created: 0, changed: 12, deleted: 0 });
  });

  it("doesn't delete an object that must be kept", () => {
    const withPolicy = (value: string) =>
      createObject('Pod', value, {
        metadata: { name: 'disk', annotations: { 'helm.sh/resource-policy': value } },
      });
    expect(planUpgrade([withPolicy('keep')], []), 'rule 14').toEqual(emptyPlan);
    const different = withPolicy('delete');
    expect(planUpgrade([different], []), 'rule 14: another value').toEqual({
      ...emptyPlan,
      deleted: [different],
    });
    const [from, to] = [
      withPolicy('keep'),
      createObject('Pod', 'x', { metadata: { name: 'disk' } }),
    ];
    expect(planUpgrade([from], [to]), 'rule 14: it can still be changed').toEqual({
      ...emptyPlan,
      changed: [{ from, to }],
    });
    expect(planUpgrade([], [from]), 'rule 14: it can still be created').toEqual({
      ...emptyPlan,
      created: [from],
    });
  });

  it("doesn't keep an object because of other annotations or labels", () => {
    const [annotations, labels] = [{ backup: 'keep' }, { 'helm.sh/resource-policy': 'keep' }];
    const web = createObject('Pod', 'web', { metadata: { name: 'web', annotations, labels } });
    expect(planUpgrade([web], []), 'rule 14').toEqual({ ...emptyPlan, deleted: [web] });
  });

  it('applies the same rules to all kinds', () => {
    const kinds = [
      'Service',
      'PersistentVolumeClaim',
      'Namespace',
      'Secret',
      'CustomResourceDefinition',
      'Job',
    ];
    const named = (name: string) => kinds.map((kind) => createObject(kind, name));
    const { created, deleted } = planUpgrade(named('old'), named('new'));
    expect(
      created.map(({ kind }) => kind),
      'rule 13: the kinds in created',
    ).toEqual(kinds);
    expect(
      deleted.map(({ kind }) => kind),
      'rules 13 and 14: the kinds in deleted',
    ).toEqual(kinds);
  });

  it("doesn't modify either array", () => {
    const createLists = () =>
      [
        [createObject('Pod', 'b'), createObject('Pod', 'a')],
        [createObject('Pod', 'c'), createObject('Pod', 'b')],
      ] as const;
    const { args } = copyBack(planUpgrade, ...createLists());
    expect(args, 'rule 5').toEqual(createLists());
  });
}
