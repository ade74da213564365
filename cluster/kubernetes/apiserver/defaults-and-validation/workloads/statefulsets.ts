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
import { checkCounts } from '../fields/counts.ts';
import { asGoStruct } from '../fields/go-struct.ts';
import type { ResourceList } from '../fields/quantities.ts';
import { errorIf } from '../fields/rule-lists.ts';
import { dnsLabel } from '../fields/text-formats.ts';
import { fillTemplate } from '../pods/default-pod-spec.ts';
import { checkTemplate } from '../pods/pod-templates.ts';
import { defaultClaim, validateClaimSpec } from '../storage/claims.ts';
import { quoteSelector } from './quoted-labels.ts';
import { checkEndless, checkOwnSelector, checkSelected, isReadable } from './validate-template.ts';

type Spec = NonNullable<StatefulSet['spec']>;
type UpdateStrategy = NonNullable<Spec['updateStrategy']>;

/** Upstream: upstream SetDefaults_StatefulSet and ValidateStatefulSet. */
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
    const filled = {
      podManagementPolicy: spec?.podManagementPolicy || 'OrderedReady',
      persistentVolumeClaimRetentionPolicy: {
        whenDeleted: whenDeleted || 'Retain',
        whenScaled: whenScaled || 'Retain',
      },
      updateStrategy: fillUpdateStrategy(spec?.updateStrategy),
      template: fillTemplate(spec?.template),
      ...(claims && { volumeClaimTemplates: claims }),
    };
    const usual = { replicas: 1, revisionHistoryLimit: 10, serviceName: '' };
    return { ...object, spec: { ...usual, ...spec, ...filled } };
  },
  validate(object, old) {
    const spec = (object as StatefulSet).spec!;
    return [
      ...checkPolicies(spec),
      ...(old ? [] : checkClaims(spec)),
      ...checkCounts('spec', spec, ['replicas', 'minReadySeconds']),
      ...validateNonNegative('spec.ordinals.start', spec.ordinals?.start),
      ...(spec.serviceName && !old
        ? validateString('spec.serviceName', spec.serviceName, dnsLabel)
        : []),
      ...checkPods(spec),
      ...checkUpdate(spec, (old as StatefulSet | undefined)?.spec),
    ];
  },
};

/** Only a strategy without a type gets a `rollingUpdate` that it does not have. */
function fillUpdateStrategy(strategy: UpdateStrategy = {}): UpdateStrategy {
  const { type, rollingUpdate } = strategy;
  if (type && !(type === 'RollingUpdate' && rollingUpdate)) return strategy;
  return { type: 'RollingUpdate', rollingUpdate: { partition: 0, ...rollingUpdate } };
}

function checkPolicies(spec: Spec): FieldError[] {
  const { podManagementPolicy: order, persistentVolumeClaimRetentionPolicy: retention } = spec;
  const field = 'spec.persistentVolumeClaimRetentionPolicy';
  return [
    ...errorIf(
      order !== 'OrderedReady' && order !== 'Parallel',
      invalidValue('spec.podManagementPolicy', order, "must be 'OrderedReady' or 'Parallel'"),
    ),
    ...checkUpdateStrategy(spec.updateStrategy),
    ...(['whenDeleted', 'whenScaled'] as const).flatMap((name) =>
      validateEnum(`${field}.${name}`, retention?.[name], ['Retain', 'Delete']),
    ),
  ];
}

function checkUpdateStrategy({ type, rollingUpdate }: UpdateStrategy = {}): FieldError[] {
  const field = 'spec.updateStrategy';
  if (type === 'RollingUpdate')
    return validateNonNegative(`${field}.rollingUpdate.partition`, rollingUpdate?.partition);
  const quoted =
    rollingUpdate &&
    asGoStruct({ partition: 0, ...rollingUpdate }, ['partition', 'maxUnavailable']);
  const onlyRolling = "only allowed for updateStrategy 'RollingUpdate'";
  if (type === 'OnDelete')
    return errorIf(quoted, invalidValue(`${field}.rollingUpdate`, quoted, onlyRolling));
  const whole = asGoStruct({ type, rollingUpdate: quoted }, ['type', 'rollingUpdate']);
  return [invalidValue(field, whole, "must be 'RollingUpdate' or 'OnDelete'")];
}

function checkClaims({ volumeClaimTemplates = [] }: Spec): FieldError[] {
  return volumeClaimTemplates.flatMap(({ spec }, i) =>
    validateClaimSpec(`spec.volumeClaimTemplates[${i}].spec`, spec),
  );
}

function checkPods(spec: Spec): FieldError[] {
  const { selector, template } = spec;
  return [
    ...checkOwnSelector(selector, 'statefulset'),
    ...(isReadable(selector)
      ? [...checkSelected(spec), ...checkTemplate(addClaims(spec))]
      : [invalidValue('spec.selector', quoteSelector(selector), '')]),
    ...checkEndless(template, 'StatefulSet'),
  ];
}

/** The Pods get a volume for each claim, in place of one with the same name. */
function addClaims({ template, volumeClaimTemplates = [] }: Spec): PodTemplateSpec {
  const names = new Set(volumeClaimTemplates.map(({ metadata }) => metadata?.name ?? ''));
  const claims = [...names].map((name) => ({ name, persistentVolumeClaim: { claimName: name } }));
  const others = (template.spec?.volumes ?? []).filter(({ name }) => !names.has(name));
  return { ...template, spec: { ...template.spec!, volumes: [...claims, ...others] } };
}

const changeable = [
  ...(['replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit'] as const),
  ...(['persistentVolumeClaimRetentionPolicy', 'minReadySeconds'] as const),
];

function checkUpdate(spec: Spec, old: Spec | undefined): FieldError[] {
  if (!old) return [];
  const restored = Object.fromEntries(changeable.map((name) => [name, old[name]]));
  const fixed: Spec = { ...spec, ...restored };
  if (deepEqual(fixed, old) || deepEqual(withPlainSizes(fixed), withPlainSizes(old))) return [];
  const names = changeable.map((name) => `'${name}'`);
  const all = `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
  const why = `updates to statefulset spec for fields other than ${all} are forbidden`;
  return [forbiddenValue('spec', why)];
}

/** For comparing: `1Gi` and `1024Mi` and `1073741824` are one size. */
function withPlainSizes({ volumeClaimTemplates = [], ...others }: Spec): unknown {
  const count = (sizes: ResourceList = {}) =>
    Object.fromEntries(
      Object.entries(sizes).map(([name, size]) => [name, String(parseQuantity(size).nano)]),
    );
  const claims = volumeClaimTemplates.map(({ spec, ...claim }) => {
    const { requests, limits } = spec?.resources ?? {};
    const resources = { requests: count(requests), limits: count(limits) };
    return { ...claim, spec: { ...spec, resources } };
  });
  return { ...others, claims };
}
