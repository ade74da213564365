import { deepEqual, type FieldError, type ResourceStrategy, type StatefulSet } from 'course/kit';
import { checkChoice, checkNotNegative, forbiddenValue, requiredValue } from '#apimachinery';
import { fillTemplate } from '../pods/default-pod-spec.ts';
import { fillClaim } from '../storage/claims.ts';
import { checkPodOwner } from './validate-template.ts';

type Spec = NonNullable<StatefulSet['spec']>;

/** Settled by upstream SetDefaults_StatefulSet and ValidateStatefulSet. */
export const statefulSetStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec, ...set } = object as StatefulSet;
    if (!spec) return object;
    const { updateStrategy = { type: 'RollingUpdate', rollingUpdate: {} } } = spec;
    const { type = 'RollingUpdate', rollingUpdate = {} } = updateStrategy;
    const filled = {
      podManagementPolicy: 'OrderedReady',
      replicas: 1,
      revisionHistoryLimit: 10,
      ...spec,
      persistentVolumeClaimRetentionPolicy: {
        whenDeleted: 'Retain',
        whenScaled: 'Retain',
        ...spec.persistentVolumeClaimRetentionPolicy,
      },
      updateStrategy: {
        ...updateStrategy,
        type,
        ...(type === 'RollingUpdate' && { rollingUpdate: { partition: 0, ...rollingUpdate } }),
      },
      template: fillTemplate(spec.template),
      ...(spec.volumeClaimTemplates && {
        volumeClaimTemplates: spec.volumeClaimTemplates.map(fillClaim),
      }),
    };
    return { ...set, spec: filled };
  },
  validate(object, old) {
    const { spec } = object as StatefulSet;
    if (!spec) return [requiredValue('spec')];
    const { podManagementPolicy, updateStrategy } = spec;
    return [
      ...checkChoice('spec.podManagementPolicy', podManagementPolicy, ['OrderedReady', 'Parallel']),
      ...checkChoice('spec.updateStrategy.type', updateStrategy?.type, [
        'RollingUpdate',
        'OnDelete',
      ]),
      ...checkNotNegative('spec.replicas', spec.replicas),
      ...checkPodOwner(spec, 'statefulset'),
      ...checkUpdate(spec, (old as StatefulSet | undefined)?.spec),
    ];
  },
};

const changeable = [
  ...(['replicas', 'ordinals', 'template', 'updateStrategy'] as const),
  ...(['persistentVolumeClaimRetentionPolicy', 'minReadySeconds'] as const),
];

function checkUpdate(spec: Spec, old: Spec | undefined): FieldError[] {
  if (!old) return [];
  const restored = Object.fromEntries(changeable.map((name) => [name, old[name]]));
  if (deepEqual({ ...spec, ...restored }, old)) return [];
  const names = changeable.map((name) => `'${name}'`);
  const all = `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
  const why = `updates to statefulset spec for fields other than ${all} are forbidden`;
  return [forbiddenValue('spec', why)];
}
