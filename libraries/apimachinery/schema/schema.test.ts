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
import { getTypeTable } from './type-table.ts';

const pod = findResourceType('pods');
const podTypeAt = (...path: string[]) =>
  path.reduce((type, name) => findFieldType(findField(type, name)!)!, pod);

describe('the schema', () => {
  it.each(Object.keys(apiResources) as ResourceName[])('has a type for %s', (resource) => {
    const { apiVersion, kind } = apiResources[resource];
    expect(findResourceType(resource).name).toBe(`${apiVersion}.${kind}`);
    expect(findKindType(apiVersion, kind)).toBe(findResourceType(resource));
  });

  it("includes the kinds that clients send but that aren't resources, in every group", () => {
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

  it("doesn't treat custom resources or nested types as kinds", () => {
    expect(findKindType('example.com/v1', 'Database')).toBeUndefined();
    expect(findKindType('v1', 'PodSpec')).toBeUndefined();
    expect(findKindType('v1', 'constructor')).toBeUndefined();
  });

  it('returns undefined for unknown fields', () => {
    expect(findField(pod, 'apiVersion')).toMatchObject({ type: 'string', number: 0 });
    expect(findField(podTypeAt('spec'), 'replicaz')).toBeUndefined();
    expect(findField(pod, '__proto__')).toBeUndefined();
  });

  it("inlines a volume's source in JSON but not in protobuf", () => {
    const volume = podTypeAt('spec', 'volumes');
    expect(findField(volume, 'hostPath')?.type).toBe('v1.HostPathVolumeSource');
    expect(findFieldByNumber(volume, 2)).toMatchObject({ name: '', type: 'v1.VolumeSource' });
  });

  it('records the merge keys of lists', () => {
    const containers = findField(podTypeAt('spec'), 'containers')!;
    expect(containers.patch).toEqual({ strategy: 'merge', keys: ['name'] });
    const ports = findField(podTypeAt('spec', 'containers'), 'ports')!;
    expect([ports.patch.keys, ports.apply.keys]).toEqual([
      ['containerPort'],
      ['containerPort', 'protocol'],
    ]);
    const finalizers = findField(podTypeAt('metadata'), 'finalizers')!;
    expect(finalizers.patch).toEqual({ strategy: 'merge', keys: [] });
    const tolerations = findField(podTypeAt('spec'), 'tolerations')!;
    expect(tolerations.patch.strategy).toBe('replace');
  });

  it('records protobuf field numbers and wire types', () => {
    const spec = podTypeAt('spec');
    expect(findFieldByNumber(spec, 20)?.name).toBe('initContainers');
    // Wire type 0 is a varint, and 2 is length-delimited.
    expect(findWireType(findField(spec, 'hostNetwork')!)).toBe(0);
    expect(findWireType(findField(spec, 'nodeName')!)).toBe(2);
    expect(findWireType(findField(spec, 'volumes')!)).toBe(2);
  });

  it('has a merge key for every list of objects that patches merge', () => {
    const merged = [...getTypeTable().values()]
      .flatMap(({ fields }) => fields)
      .filter(({ shape, patch }) => shape === 'list' && patch.strategy === 'merge');
    for (const field of merged) {
      const entry = findFieldType(field);
      const [key] = field.patch.keys;
      expect(key !== undefined, field.name).toBe(entry !== undefined);
      if (entry) expect(findField(entry, key!)?.type, field.name).toMatch(/string|int32/);
    }
  });

  it('has no duplicate field numbers or names within a type', () => {
    for (const type of getTypeTable().values()) {
      const numbers = type.fields.map(({ number }) => number).filter(Boolean);
      expect(new Set(numbers).size, type.name).toBe(numbers.length);
      const names = type.fields.map(({ name }) => name).filter(Boolean);
      expect(new Set(names).size, type.name).toBe(names.length);
    }
  });
});

describe('the schema compared with the kubernetes-types package', () => {
  const shared = [...getTypeTable().values()].flatMap((type) => {
    const names = readPackageFieldNames(type.name);
    return names ? [{ type, names }] : [];
  });

  it('has the same fields, except those that are newer than the package or missing from it', () => {
    const differences = shared.flatMap(({ type, names }) => {
      const schemaNames = [...listFields(type).keys()];
      const extra = schemaNames.filter((name) => !names.includes(name)).map((name) => `+${name}`);
      const missing = names.filter((name) => !schemaNames.includes(name)).map((name) => `-${name}`);
      return extra.length + missing.length > 0
        ? [[type.name, [...extra, ...missing].join(' ')]]
        : [];
    });
    expect(shared.length).toBeGreaterThan(300);
    expect(Object.fromEntries(differences)).toEqual({
      // New in 1.31 to 1.34.
      'meta/v1.DeleteOptions': '+ignoreStoreReadErrorWithClusterBreakingPotential',
      'v1.NodeStatus': '+features',
      'v1.NodeRuntimeHandlerFeatures': '+userNamespaces',
      'v1.PodSpec': '+resources +hostnameOverride',
      'v1.PodResourceClaim': '+resourceClaimName +resourceClaimTemplateName -source',
      'v1.PodSecurityContext': '+supplementalGroupsPolicy +seLinuxChangePolicy',
      'v1.ResourceClaim': '+request',
      'v1.ContainerStatus': '+user +allocatedResourcesStatus +stopSignal',
      'v1.Volume': '+image',
      'v1.Container': '+restartPolicyRules',
      'v1.EphemeralContainer': '+restartPolicyRules',
      'v1.EnvVarSource': '+fileKeyRef',
      'v1.Lifecycle': '+stopSignal',
      'v1.NodeSystemInfo': '+swap',
      'v1.PodCondition': '+observedGeneration',
      'v1.PodStatus': '+observedGeneration +extendedResourceClaimStatus',
      'v1.VolumeProjection': '+podCertificate',
      'apps/v1.DeploymentStatus': '+terminatingReplicas',
      'apps/v1.ReplicaSetStatus': '+terminatingReplicas',
      'autoscaling/v2.HPAScalingRules': '+tolerance',
      'discovery.k8s.io/v1.EndpointHints': '+forNodes',
      'storage.k8s.io/v1.CSIDriverSpec': '+nodeAllocatableUpdatePeriodSeconds',
      'storage.k8s.io/v1.VolumeError': '+errorCode',
      'admissionregistration.k8s.io/v1.RuleWithOperations': '+resources +scope',
      'admissionregistration.k8s.io/v1.NamedRuleWithOperations': '+resources +scope',
      'authorization.k8s.io/v1.ResourceAttributes': '+fieldSelector +labelSelector',
      'coordination.k8s.io/v1.LeaseSpec': '+strategy +preferredHolder',
      // Missing from the package.
      'apiextensions.k8s.io/v1.JSONSchemaProps': [
        '+x-kubernetes-preserve-unknown-fields +x-kubernetes-embedded-resource +x-kubernetes-int-or-string',
        '+x-kubernetes-list-map-keys +x-kubernetes-list-type +x-kubernetes-map-type +x-kubernetes-validations',
      ].join(' '),
      'authorization.k8s.io/v1.ResourceRule': '+verbs +resources',
    });
  });
});

/**
 * Returns the field names of an interface in kubernetes-types, or undefined if there is no such
 * interface. For `batch/v1.Job`, it finds `export interface Job` in batch/v1.d.ts and reads the
 * property names at the first level of indentation.
 */
function readPackageFieldNames(type: string): string[] | undefined {
  const [version = '', name] = type.split(/\.(?=\w+$)/);
  const file = version === 'v1' ? 'core/v1' : version.replace(/\.[^/]*/, '');
  const path = `node_modules/kubernetes-types/${file}.d.ts`;
  if (!existsSync(path)) return undefined;
  const declaration = new RegExp(`^export interface ${name} \\{\n(.*?)^\\}`, 'ms');
  const [, body] = declaration.exec(readFileSync(path, 'utf8')) ?? [];
  if (!body) return undefined;
  return [...body.matchAll(/^ {4}(?:readonly )?"?([\w$-]+)"?\??:/gm)].map(([, field]) => field!);
}
