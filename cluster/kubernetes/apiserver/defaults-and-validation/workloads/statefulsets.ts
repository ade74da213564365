import {
  deepEqual,
  type FieldError,
  type PodTemplateSpec,
  parseQuantity,
  type ResourceStrategy,
  type StatefulSet,
} from 'course/kit';
import {
  forbiddenValue,
  invalidValue,
  validateEnum,
  validateNonNegative,
  validateString,
} from '#apimachinery';
import { validateNonNegativeFields } from '../fields/counts.ts';
import { asGoStruct } from '../fields/go-struct.ts';
import type { ResourceList } from '../fields/quantities.ts';
import { dnsLabel } from '../fields/text-formats.ts';
import { invalidIf } from '../fields/validators.ts';
import { defaultPodTemplate } from '../pods/default-pod-spec.ts';
import { validatePodTemplateSpec } from '../pods/pod-templates.ts';
import { defaultClaim, validateClaimSpec } from '../storage/claims.ts';
import { quoteSelector } from './quoted-labels.ts';
import {
  isValidSelector,
  validateLongRunningTemplate,
  validateSelectorMatchesTemplate,
  validateWorkloadSelector,
} from './validate-template.ts';

type Spec = NonNullable<StatefulSet['spec']>;
type UpdateStrategy = NonNullable<Spec['updateStrategy']>;

/**
 * Defaults and validates StatefulSets.
 * Upstream: SetDefaults_StatefulSet and ValidateStatefulSet.
 */
export const statefulSetStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec } = object as StatefulSet;
    const { whenDeleted, whenScaled } = spec?.persistentVolumeClaimRetentionPolicy ?? {};
    const claims = spec?.volumeClaimTemplates?.map((claim) => ({
      ...defaultClaim(claim),
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      status: { phase: 'Pending', ...claim.status },
    }));
    const defaulted = {
      podManagementPolicy: spec?.podManagementPolicy || 'OrderedReady',
      persistentVolumeClaimRetentionPolicy: {
        whenDeleted: whenDeleted || 'Retain',
        whenScaled: whenScaled || 'Retain',
      },
      updateStrategy: defaultStatefulSetStrategy(spec?.updateStrategy),
      template: defaultPodTemplate(spec?.template),
      ...(claims && { volumeClaimTemplates: claims }),
    };
    const defaults = { replicas: 1, revisionHistoryLimit: 10, serviceName: '' };
    return { ...object, spec: { ...defaults, ...spec, ...defaulted } };
  },
  validate(object, old) {
    const spec = (object as StatefulSet).spec!;
    return [
      ...validatePolicies(spec),
      ...(old ? [] : validateClaimTemplates(spec)),
      ...validateNonNegativeFields('spec', spec, ['replicas', 'minReadySeconds']),
      ...validateNonNegative('spec.ordinals.start', spec.ordinals?.start),
      ...(spec.serviceName && !old
        ? validateString('spec.serviceName', spec.serviceName, dnsLabel)
        : []),
      ...validateSelectorAndTemplate(spec),
      ...validateSpecUpdate(spec, (old as StatefulSet | undefined)?.spec),
    ];
  },
};

/**
 * Applies defaults to an update strategy. A missing `rollingUpdate` is added only if the type is
 * missing too.
 */
function defaultStatefulSetStrategy(strategy: UpdateStrategy = {}): UpdateStrategy {
  const { type, rollingUpdate } = strategy;
  if (type && !(type === 'RollingUpdate' && rollingUpdate)) return strategy;
  return { type: 'RollingUpdate', rollingUpdate: { partition: 0, ...rollingUpdate } };
}

function validatePolicies(spec: Spec): FieldError[] {
  const { podManagementPolicy: managementPolicy, persistentVolumeClaimRetentionPolicy: retention } =
    spec;
  const field = 'spec.persistentVolumeClaimRetentionPolicy';
  return [
    ...invalidIf(
      managementPolicy !== 'OrderedReady' && managementPolicy !== 'Parallel',
      'spec.podManagementPolicy',
      managementPolicy,
      "must be 'OrderedReady' or 'Parallel'",
    ),
    ...validateUpdateStrategy(spec.updateStrategy),
    ...(['whenDeleted', 'whenScaled'] as const).flatMap((name) =>
      validateEnum(`${field}.${name}`, retention?.[name], ['Retain', 'Delete']),
    ),
  ];
}

function validateUpdateStrategy({ type, rollingUpdate }: UpdateStrategy = {}): FieldError[] {
  const field = 'spec.updateStrategy';
  if (type === 'RollingUpdate')
    return validateNonNegative(`${field}.rollingUpdate.partition`, rollingUpdate?.partition);
  const quoted =
    rollingUpdate &&
    asGoStruct({ partition: 0, ...rollingUpdate }, ['partition', 'maxUnavailable']);
  const onlyRollingDetail = "only allowed for updateStrategy 'RollingUpdate'";
  if (type === 'OnDelete')
    return invalidIf(quoted, `${field}.rollingUpdate`, quoted, onlyRollingDetail);
  const quotedStrategy = asGoStruct({ type, rollingUpdate: quoted }, ['type', 'rollingUpdate']);
  return [invalidValue(field, quotedStrategy, "must be 'RollingUpdate' or 'OnDelete'")];
}

function validateClaimTemplates({ volumeClaimTemplates = [] }: Spec): FieldError[] {
  return volumeClaimTemplates.flatMap(({ spec }, i) =>
    validateClaimSpec(`spec.volumeClaimTemplates[${i}].spec`, spec),
  );
}

function validateSelectorAndTemplate(spec: Spec): FieldError[] {
  const { selector, template } = spec;
  return [
    ...validateWorkloadSelector(selector, 'statefulset'),
    ...(isValidSelector(selector)
      ? [
          ...validateSelectorMatchesTemplate(spec),
          ...validatePodTemplateSpec(addClaimVolumes(spec)),
        ]
      : [invalidValue('spec.selector', quoteSelector(selector), '')]),
    ...validateLongRunningTemplate(template, 'StatefulSet'),
  ];
}

/**
 * Returns the Pod template with a volume for each claim template, replacing any volume of the same
 * name.
 */
function addClaimVolumes({ template, volumeClaimTemplates = [] }: Spec): PodTemplateSpec {
  const names = new Set(volumeClaimTemplates.map(({ metadata }) => metadata?.name ?? ''));
  const claims = [...names].map((name) => ({ name, persistentVolumeClaim: { claimName: name } }));
  const others = (template.spec?.volumes ?? []).filter(({ name }) => !names.has(name));
  return { ...template, spec: { ...template.spec!, volumes: [...claims, ...others] } };
}

const mutableFields = [
  ...(['replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit'] as const),
  ...(['persistentVolumeClaimRetentionPolicy', 'minReadySeconds'] as const),
];

/**
 * Rejects changes to immutable fields, by resetting the mutable ones and comparing with the old
 * spec.
 */
function validateSpecUpdate(spec: Spec, old: Spec | undefined): FieldError[] {
  if (!old) return [];
  const restored = Object.fromEntries(mutableFields.map((name) => [name, old[name]]));
  const reverted: Spec = { ...spec, ...restored };
  if (deepEqual(reverted, old) || deepEqual(normalizeSizes(reverted), normalizeSizes(old)))
    return [];
  const names = mutableFields.map((name) => `'${name}'`);
  const nameList = `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
  const detail = `updates to statefulset spec for fields other than ${nameList} are forbidden`;
  return [forbiddenValue('spec', detail)];
}

/** Normalizes claim sizes for comparison, so that `1Gi`, `1024Mi` and `1073741824` are equal. */
function normalizeSizes({ volumeClaimTemplates = [], ...others }: Spec): unknown {
  const normalize = (sizes: ResourceList = {}) =>
    Object.fromEntries(
      Object.entries(sizes).map(([name, size]) => [name, String(parseQuantity(size).nano)]),
    );
  const claims = volumeClaimTemplates.map(({ spec, ...claim }) => {
    const { requests, limits } = spec?.resources ?? {};
    const resources = { requests: normalize(requests), limits: normalize(limits) };
    return { ...claim, spec: { ...spec, resources } };
  });
  return { ...others, claims };
}
