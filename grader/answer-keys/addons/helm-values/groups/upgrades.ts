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
    expect(
      planUpgrade([web, job], [newWeb, cache]),
      'Rules 13 and 12: The Pod web changes from no spec (installed) to image web:2 (wanted). Only job is deleted, and only cache is created',
    ).toEqual({
      created: [cache],
      changed: [{ from: web, to: newWeb }],
      deleted: [job],
    });
  });

  it('creates everything on first install, and deletes everything for an empty release', () => {
    const objects = [createObject('Service', 'web'), createObject('Pod', 'web')];
    expect(planUpgrade([], objects), 'Rule 13').toEqual({ ...emptyPlan, created: objects });
    expect(planUpgrade(objects, []), 'Rule 13').toEqual({ ...emptyPlan, deleted: objects });
  });

  it('lists an object as changed even if it looks equal', () => {
    const web = createObject('Pod', 'web');
    expect(planUpgrade([web], [web]), 'Rule 13').toEqual({
      ...emptyPlan,
      changed: [{ from: web, to: web }],
    });
  });

  const expectDistinct = (difference: string, from: ReleaseObject, to: ReleaseObject) =>
    expect(
      planUpgrade([from], [to]),
      `Rule 12: The two objects have different ${difference}`,
    ).toEqual({
      ...emptyPlan,
      created: [to],
      deleted: [from],
    });

  it('distinguishes objects by kind, name and namespace', () => {
    const web = createObject('Pod', 'web');
    expectDistinct('kinds', web, createObject('Service', 'web'));
    expectDistinct('names', web, createObject('Pod', 'web2'));
    const inOtherNamespace = createObject('Pod', 'web', {
      metadata: { name: 'web', namespace: 'test' },
    });
    expectDistinct('namespaces', web, inOtherNamespace);
    const withoutNamespace = createObject('Pod', 'web', { metadata: { name: 'web' } });
    expectDistinct('namespaces', web, withoutNamespace);
    const first = createObject('Pod', 'a', { metadata: { name: 'a', namespace: 'shop' } });
    const second = createObject('Pod', 'hopa', { metadata: { name: 'hopa', namespace: 's' } });
    expectDistinct('names and namespaces', first, second);
    const third = createObject('Pod', 'a-b', { metadata: { name: 'a-b', namespace: 'dev' } });
    const fourth = createObject('Pod', 'b', { metadata: { name: 'b', namespace: 'dev-a' } });
    expectDistinct('names and namespaces', third, fourth);
  });

  it('distinguishes objects by group, but not by version', () => {
    const [beta, stable, different] = [
      'networking.k8s.io/v1beta1',
      'networking.k8s.io/v1',
      'networking.mesh.io/v1',
    ].map((apiVersion) => createObject('Ingress', 'web', { apiVersion }));
    expect(
      planUpgrade([beta!], [stable!]),
      'Rule 12: The two objects differ only in their version',
    ).toEqual({
      ...emptyPlan,
      changed: [{ from: beta, to: stable }],
    });
    expectDistinct('API groups', stable!, different!);
  });

  it('distinguishes similar groups and kinds, and matches objects with no namespace', () => {
    const podWithApiVersion = (apiVersion: string) => createObject('Pod', 'web', { apiVersion });
    expectDistinct('API groups', podWithApiVersion('v1'), podWithApiVersion('apps/v1'));
    expectDistinct('API groups', podWithApiVersion('my-apps/v1'), podWithApiVersion('apps/v1'));
    expectDistinct('kinds', createObject('PodSet', 'web'), createObject('Pod', 'web'));
    const clusterScoped = createObject('Namespace', 'x', { metadata: { name: 'constructor' } });
    expect(planUpgrade([], [clusterScoped]), 'Rule 13').toEqual({
      ...emptyPlan,
      created: [clusterScoped],
    });
    expect(
      planUpgrade([clusterScoped], [clusterScoped]),
      'Rule 12: The object has no namespace',
    ).toEqual({
      ...emptyPlan,
      changed: [{ from: clusterScoped, to: clusterScoped }],
    });
  });

  it('preserves the order of the arrays', () => {
    const pods = (names: string) => [...names].map((name) => createObject('Pod', name));
    const plan = planUpgrade(pods('zbyax'), pods('dxcbae'));
    const namesOf = (objects: readonly ReleaseObject[]) =>
      objects.map(({ metadata }) => metadata.name);
    expect(
      namesOf(plan.created),
      'Rule 13: The names in wanted are d, x, c, b, a, e. Compared: the names in created',
    ).toEqual(['d', 'c', 'e']);
    expect(
      namesOf(plan.changed.map(({ to }) => to)),
      'Rule 13: The names in wanted are d, x, c, b, a, e. Compared: the names in changed',
    ).toEqual(['x', 'b', 'a']);
    expect(
      namesOf(plan.deleted),
      'Rule 13: The names in installed are z, b, y, a, x. Compared: the names in deleted',
    ).toEqual(['z', 'y']);
  });

  it('handles a release with many objects', () => {
    const pods = Array.from({ length: 12 }, (_, i) => createObject('Pod', `web-${i}`));
    const { created, changed, deleted } = planUpgrade(pods, structuredClone(pods));
    expect(
      { created: created.length, changed: changed.length, deleted: deleted.length },
      'Rule 13: Both arrays hold the same 12 Pods. Compared: the lengths of the arrays in the result',
    ).toEqual({ created: 0, changed: 12, deleted: 0 });
  });

  it("doesn't delete an object that must be kept", () => {
    const withPolicy = (value: string) =>
      createObject('Pod', value, {
        metadata: { name: 'disk', annotations: { 'helm.sh/resource-policy': value } },
      });
    expect(
      planUpgrade([withPolicy('keep')], []),
      `Rule 14: The Pod's resource-policy annotation is "keep"`,
    ).toEqual(emptyPlan);
    const different = withPolicy('delete');
    expect(
      planUpgrade([different], []),
      `Rule 14: The Pod's resource-policy annotation is "delete", not "keep"`,
    ).toEqual({
      ...emptyPlan,
      deleted: [different],
    });
    const [from, to] = [
      withPolicy('keep'),
      createObject('Pod', 'x', { metadata: { name: 'disk' } }),
    ];
    expect(
      planUpgrade([from], [to]),
      'Rules 14 and 13: The annotation only prevents deletion',
    ).toEqual({
      ...emptyPlan,
      changed: [{ from, to }],
    });
    expect(
      planUpgrade([], [from]),
      'Rules 14 and 13: The annotation only prevents deletion',
    ).toEqual({
      ...emptyPlan,
      created: [from],
    });
  });

  it("doesn't keep an object because of other annotations or labels", () => {
    const [annotations, labels] = [{ backup: 'keep' }, { 'helm.sh/resource-policy': 'keep' }];
    const web = createObject('Pod', 'web', { metadata: { name: 'web', annotations, labels } });
    expect(
      planUpgrade([web], []),
      'Rule 14: The Pod has resource-policy as a label, and its only annotation is backup: keep',
    ).toEqual({ ...emptyPlan, deleted: [web] });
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
      'Rule 13: All six objects in wanted are new, and should keep their order. Compared: the kinds in created',
    ).toEqual(kinds);
    expect(
      deleted.map(({ kind }) => kind),
      'Rules 13 and 14: None of the six installed objects is wanted or has an annotation. Compared: the kinds in deleted',
    ).toEqual(kinds);
  });

  it("doesn't modify either array", () => {
    const createLists = () =>
      [
        [createObject('Pod', 'b'), createObject('Pod', 'a')],
        [createObject('Pod', 'c'), createObject('Pod', 'b')],
      ] as const;
    const { args } = copyBack(planUpgrade, ...createLists());
    expect(args, 'Rule 5. Compared: the arguments after the call').toEqual(createLists());
  });
}
