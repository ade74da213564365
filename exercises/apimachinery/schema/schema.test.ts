import { existsSync, readFileSync } from 'node:fs';
import { apiResources, type ResourceName } from 'course/kit';
import { describe, expect, it } from 'vitest';
import {
  findField,
  findFieldByNumber,
  findFieldType,
  findKindType,
  findResourceType,
  findWireType,
  listFields,
} from './schema.ts';
import { typeTable } from './type-table.ts';

const pod = findResourceType('pods');
const within = (...path: string[]) =>
  path.reduce((type, name) => findFieldType(findField(type, name)!)!, pod);

describe('the schema', () => {
  it.each(Object.keys(apiResources) as ResourceName[])('has the type of %s', (resource) => {
    const { apiVersion, kind } = apiResources[resource];
    expect(findResourceType(resource).name).toBe(`${apiVersion}.${kind}`);
    expect(findKindType(apiVersion, kind)).toBe(findResourceType(resource));
  });

  it('knows what clients send besides objects of resources, in every group', () => {
    for (const [apiVersion, kind] of [
      ['authorization.k8s.io/v1', 'SelfSubjectAccessReview'],
      ['authentication.k8s.io/v1', 'TokenRequest'],
      ['autoscaling/v1', 'Scale'],
      ['policy/v1', 'Eviction'],
      ['v1', 'Binding'],
      ['apps/v1', 'DeleteOptions'],
    ] as const)
      expect(findKindType(apiVersion, kind), kind).toBeDefined();
  });

  it('knows no custom resource, and takes no part of an object for a kind', () => {
    expect(findKindType('example.com/v1', 'Database')).toBeUndefined();
    expect(findKindType('v1', 'PodSpec')).toBeUndefined();
    expect(findKindType('v1', 'constructor')).toBeUndefined();
  });

  it('tells known fields from unknown ones', () => {
    expect(findField(pod, 'apiVersion')).toMatchObject({ type: 'string', number: 0 });
    expect(findField(within('spec'), 'replicaz')).toBeUndefined();
    expect(findField(pod, '__proto__')).toBeUndefined();
  });

  it('a volume has the fields of its source in JSON, and a message of its own in protobuf', () => {
    const volume = within('spec', 'volumes');
    expect(findField(volume, 'hostPath')?.type).toBe('v1.HostPathVolumeSource');
    expect(findFieldByNumber(volume, 2)).toMatchObject({ name: '', type: 'v1.VolumeSource' });
  });

  it('says by which field the entries of a list are told apart', () => {
    const containers = findField(within('spec'), 'containers')!;
    expect(containers.patch).toEqual({ strategy: 'merge', keys: ['name'] });
    const ports = findField(within('spec', 'containers'), 'ports')!;
    expect([ports.patch.keys, ports.apply.keys]).toEqual([
      ['containerPort'],
      ['containerPort', 'protocol'],
    ]);
    const finalizers = findField(within('metadata'), 'finalizers')!;
    expect(finalizers.patch).toEqual({ strategy: 'merge', keys: [] });
    const tolerations = findField(within('spec'), 'tolerations')!;
    expect(tolerations.patch.strategy).toBe('replace');
  });

  it('says how protobuf writes a field', () => {
    const spec = within('spec');
    expect(findFieldByNumber(spec, 20)?.name).toBe('initContainers');
    expect(findWireType(findField(spec, 'hostNetwork')!)).toBe(0);
    expect(findWireType(findField(spec, 'nodeName')!)).toBe(2);
    expect(findWireType(findField(spec, 'volumes')!)).toBe(2);
  });

  it('has a key for each list of objects that a patch merges', () => {
    const merged = [...typeTable().values()]
      .flatMap(({ fields }) => fields)
      .filter(({ shape, patch }) => shape === 'list' && patch.strategy === 'merge');
    for (const field of merged) {
      const entry = findFieldType(field);
      const [key] = field.patch.keys;
      expect(key !== undefined, field.name).toBe(entry !== undefined);
      if (entry) expect(findField(entry, key!)?.type, field.name).toMatch(/string|int32/);
    }
  });

  it('gives no number and no name twice', () => {
    for (const type of typeTable().values()) {
      const numbers = type.fields.map(({ number }) => number).filter(Boolean);
      expect(new Set(numbers).size, type.name).toBe(numbers.length);
      const names = type.fields.map(({ name }) => name).filter(Boolean);
      expect(new Set(names).size, type.name).toBe(names.length);
    }
  });
});

describe('the schema and the package kubernetes-types', () => {
  const shared = [...typeTable().values()].flatMap((type) => {
    const names = namesInPackage(type.name);
    return names ? [{ type, names }] : [];
  });

  it('name the same fields, but for what is newer than the package or missing in it', () => {
    const differences = shared.flatMap(({ type, names }) => {
      const here = [...listFields(type).keys()];
      const more = here.filter((name) => !names.includes(name)).map((name) => `+${name}`);
      const less = names.filter((name) => !here.includes(name)).map((name) => `-${name}`);
      return more.length + less.length > 0 ? [[type.name, [...more, ...less].join(' ')]] : [];
    });
    expect(shared.length).toBeGreaterThan(300);
    expect(Object.fromEntries(differences)).toEqual({
      // New in 1.31 and 1.32.
      'meta/v1.DeleteOptions': '+ignoreStoreReadErrorWithClusterBreakingPotential',
      'v1.NodeStatus': '+features',
      'v1.NodeRuntimeHandlerFeatures': '+userNamespaces',
      'v1.PodSpec': '+resources',
      'v1.PodResourceClaim': '+resourceClaimName +resourceClaimTemplateName -source',
      'v1.PodSecurityContext': '+supplementalGroupsPolicy +seLinuxChangePolicy',
      'v1.ResourceClaim': '+request',
      'v1.ContainerStatus': '+user +allocatedResourcesStatus',
      'v1.Volume': '+image',
      'admissionregistration.k8s.io/v1.RuleWithOperations': '+resources +scope',
      'admissionregistration.k8s.io/v1.NamedRuleWithOperations': '+resources +scope',
      'authorization.k8s.io/v1.ResourceAttributes': '+fieldSelector +labelSelector',
      'coordination.k8s.io/v1.LeaseSpec': '+strategy +preferredHolder',
      // Missing in the package.
      'apiextensions.k8s.io/v1.JSONSchemaProps': [
        '+x-kubernetes-preserve-unknown-fields +x-kubernetes-embedded-resource +x-kubernetes-int-or-string',
        '+x-kubernetes-list-map-keys +x-kubernetes-list-type +x-kubernetes-map-type +x-kubernetes-validations',
      ].join(' '),
      'authorization.k8s.io/v1.ResourceRule': '+verbs +resources',
    });
  });
});

/** The fields of an interface of the package; undefined when it has none of that name. */
function namesInPackage(type: string): string[] | undefined {
  const [version = '', name] = type.split(/\.(?=\w+$)/);
  const file = version === 'v1' ? 'core/v1' : version.replace(/\.[^/]*/, '');
  const path = `node_modules/kubernetes-types/${file}.d.ts`;
  if (!existsSync(path)) return undefined;
  const declaration = new RegExp(`^export interface ${name} \\{\n(.*?)^\\}`, 'ms');
  const [, body] = declaration.exec(readFileSync(path, 'utf8')) ?? [];
  if (!body) return undefined;
  return [...body.matchAll(/^ {4}(?:readonly )?"?([\w$-]+)"?\??:/gm)].map(([, field]) => field!);
}
