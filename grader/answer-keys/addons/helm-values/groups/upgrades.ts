import type { ReleaseObject } from 'course/kit';
import { expect, it } from 'vitest';
import { planUpgrade } from '#exercise/addons/helm-values';
import { copyBack } from '#suite';

/** Rules 12 to 14, and rule 5. */
export function planUpgrades(): void {
  const make = (kind: string, name: string, more: object = {}): ReleaseObject => ({
    apiVersion: 'v1',
    kind,
    metadata: { name, namespace: 'default' },
    ...more,
  });
  const nothing = { created: [], changed: [], deleted: [] };

  it('creates new objects, deletes old ones and changes the rest', () => {
    const [web, job, cache] = [make('Pod', 'web'), make('Pod', 'job'), make('Pod', 'cache')];
    const newWeb = make('Pod', 'web', { spec: { image: 'web:2' } });
    expect(planUpgrade([web, job], [newWeb, cache]), 'rule 13').toEqual({
      created: [cache],
      changed: [{ from: web, to: newWeb }],
      deleted: [job],
    });
  });

  it('creates everything on first install, and deletes everything for an empty release', () => {
    const objects = [make('Service', 'web'), make('Pod', 'web')];
    expect(planUpgrade([], objects), 'rule 13').toEqual({ ...nothing, created: objects });
    expect(planUpgrade(objects, []), 'rule 13').toEqual({ ...nothing, deleted: objects });
  });

  it('lists an object as changed even if it looks equal', () => {
    const web = make('Pod', 'web');
    expect(planUpgrade([web], [web]), 'rule 13').toEqual({
      ...nothing,
      changed: [{ from: web, to: web }],
    });
  });

  const areOthers = (rule: string, from: ReleaseObject, to: ReleaseObject) =>
    expect(planUpgrade([from], [to]), rule).toEqual({ ...nothing, created: [to], deleted: [from] });

  it('distinguishes objects by kind, name and namespace', () => {
    const web = make('Pod', 'web');
    areOthers('rule 12: kind', web, make('Service', 'web'));
    areOthers('rule 12: name', web, make('Pod', 'web2'));
    const elsewhere = make('Pod', 'web', { metadata: { name: 'web', namespace: 'test' } });
    areOthers('rule 12: namespace', web, elsewhere);
    const nowhere = make('Pod', 'web', { metadata: { name: 'web' } });
    areOthers('rule 12: no namespace', web, nowhere);
    const first = make('Pod', 'a', { metadata: { name: 'a', namespace: 'shop' } });
    const second = make('Pod', 'hopa', { metadata: { name: 'hopa', namespace: 's' } });
    areOthers('rule 12: namespace and name are separate fields', first, second);
    const third = make('Pod', 'a-b', { metadata: { name: 'a-b', namespace: 'dev' } });
    const fourth = make('Pod', 'b', { metadata: { name: 'b', namespace: 'dev-a' } });
    areOthers('rule 12: namespace and name are separate fields', third, fourth);
  });

  it('distinguishes objects by group, but not by version', () => {
    const [old, now, other] = [
      'networking.k8s.io/v1beta1',
      'networking.k8s.io/v1',
      'networking.mesh.io/v1',
    ].map((apiVersion) => make('Ingress', 'web', { apiVersion }));
    expect(planUpgrade([old!], [now!]), 'rule 12: another version').toEqual({
      ...nothing,
      changed: [{ from: old, to: now }],
    });
    areOthers('rule 12: another group', now!, other!);
  });

  it('distinguishes similar groups and kinds, and matches objects with no namespace', () => {
    const of = (apiVersion: string) => make('Pod', 'web', { apiVersion });
    areOthers('rule 12: no group', of('v1'), of('apps/v1'));
    areOthers('rule 12: another group', of('my-apps/v1'), of('apps/v1'));
    areOthers('rule 12: kind', make('PodSet', 'web'), make('Pod', 'web'));
    const odd = make('Namespace', 'x', { metadata: { name: 'constructor' } });
    expect(planUpgrade([], [odd]), 'rule 13').toEqual({ ...nothing, created: [odd] });
    expect(planUpgrade([odd], [odd]), 'rule 12').toEqual({
      ...nothing,
      changed: [{ from: odd, to: odd }],
    });
  });

  it('preserves the order of the arrays', () => {
    const pods = (names: string) => [...names].map((name) => make('Pod', name));
    const plan = planUpgrade(pods('zbyax'), pods('dxcbae'));
    const namesOf = (objects: readonly ReleaseObject[]) =>
      objects.map(({ metadata }) => metadata.name);
    expect(namesOf(plan.created), 'rule 13: created').toEqual(['d', 'c', 'e']);
    expect(namesOf(plan.changed.map(({ to }) => to)), 'rule 13: changed').toEqual(['x', 'b', 'a']);
    expect(namesOf(plan.deleted), 'rule 13: deleted').toEqual(['z', 'y']);
  });

  it('handles a release with many objects', () => {
    const pods = Array.from({ length: 12 }, (_, i) => make('Pod', `web-${i}`));
    const { created, changed, deleted } = planUpgrade(pods, pods);
    expect(
      { created: created.length, changed: changed.length, deleted: deleted.length },
      'rule 13',
    ).toEqual({ created: 0, changed: 12, deleted: 0 });
  });

  it("doesn't delete an object that must be kept", () => {
    const keep = (value: string) =>
      make('Pod', value, {
        metadata: { name: 'disk', annotations: { 'helm.sh/resource-policy': value } },
      });
    expect(planUpgrade([keep('keep')], []), 'rule 14').toEqual(nothing);
    const other = keep('delete');
    expect(planUpgrade([other], []), 'rule 14: another value').toEqual({
      ...nothing,
      deleted: [other],
    });
    const [from, to] = [keep('keep'), make('Pod', 'x', { metadata: { name: 'disk' } })];
    expect(planUpgrade([from], [to]), 'rule 14: it can still be changed').toEqual({
      ...nothing,
      changed: [{ from, to }],
    });
    expect(planUpgrade([], [from]), 'rule 14: it can still be created').toEqual({
      ...nothing,
      created: [from],
    });
  });

  it("doesn't keep an object because of other annotations or labels", () => {
    const [annotations, labels] = [{ backup: 'keep' }, { 'helm.sh/resource-policy': 'keep' }];
    const web = make('Pod', 'web', { metadata: { name: 'web', annotations, labels } });
    expect(planUpgrade([web], []), 'rule 14').toEqual({ ...nothing, deleted: [web] });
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
    const named = (name: string) => kinds.map((kind) => make(kind, name));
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
    const makeLists = () =>
      [
        [make('Pod', 'b'), make('Pod', 'a')],
        [make('Pod', 'c'), make('Pod', 'b')],
      ] as const;
    const { args } = copyBack(planUpgrade, ...makeLists());
    expect(args, 'rule 5').toEqual(makeLists());
  });
}
