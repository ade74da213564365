import {
  apiResources,
  type Client,
  type FieldError,
  forbidden,
  type PriorityClass,
  type ResourceStrategy,
} from 'course/kit';
import { forbiddenValue, immutableFieldMessage } from '#apimachinery';
import { forbiddenIf, invalidIf, validateRequiredEnum } from './fields/validators.ts';

/** The PriorityClasses that every cluster has. */
export const systemClasses: readonly PriorityClass[] = [
  {
    metadata: { name: 'system-cluster-critical' },
    value: 2_000_000_000,
    description:
      'Used for system critical pods that must run in the cluster, but can be moved to another node if necessary.',
  },
  {
    metadata: { name: 'system-node-critical' },
    value: 2_000_001_000,
    description: 'Used for system critical pods that must not be moved from their current node.',
  },
];

const highestUserDefinablePriority = 1_000_000_000;

const defaultPreemptionPolicy = 'PreemptLowerPriority';

/**
 * Creates the strategy for PriorityClasses.
 * Upstream: kubernetes pkg/apis/scheduling/v1/defaults.go and validation/validation.go.
 */
export const priorityClassStrategy = (registries: () => Client): Partial<ResourceStrategy> => ({
  default: (object) => ({ preemptionPolicy: defaultPreemptionPolicy, value: 0, ...object }),
  admit(object, old) {
    if (object.globalDefault && !old?.globalDefault)
      requireNoDefault(object.metadata?.name ?? '', registries());
    return object;
  },
  validate(object, old) {
    const priorityClass = object as unknown as PriorityClass;
    const { preemptionPolicy = defaultPreemptionPolicy } = priorityClass;
    if (old) return validatePriorityClassUpdate(priorityClass, old as unknown as PriorityClass);
    return [
      ...validatePriorityValue(priorityClass),
      ...validateRequiredEnum('preemptionPolicy', preemptionPolicy, [
        defaultPreemptionPolicy,
        'Never',
      ]),
    ];
  },
});

/**
 * Throws ApiError 403 if another class is already the global default.
 * Upstream: the Priority admission plugin.
 */
function requireNoDefault(name: string, client: Client): void {
  const other = client.list('priorityclasses').items.find(({ globalDefault }) => globalDefault);
  if (!other) return;
  const message = `PriorityClass ${other.metadata.name} is already marked as default. Only one default can exist`;
  throw forbidden(apiResources.priorityclasses, name, message);
}

function validatePriorityValue({ metadata, value }: PriorityClass): FieldError[] {
  const { name = '' } = metadata ?? {};
  if (!name.startsWith('system-'))
    return forbiddenIf(
      value > highestUserDefinablePriority,
      'value',
      `maximum allowed value of a user defined priority is ${highestUserDefinablePriority}`,
    );
  const systemClass = systemClasses.find((each) => each.metadata?.name === name);
  if (systemClass?.value === value) return [];
  const message = systemClass
    ? `value of ${name} PriorityClass must be ${systemClass.value}`
    : `${name} is not a known system priority class`;
  const reserved = "priority class names with 'system-' prefix are reserved for system use only";
  return [forbiddenValue('metadata.name', `${reserved}. error: ${message}`)];
}

function validatePriorityClassUpdate(updated: PriorityClass, old: PriorityClass): FieldError[] {
  const { preemptionPolicy = defaultPreemptionPolicy } = updated;
  return [
    ...forbiddenIf(updated.value !== old.value, 'value', 'may not be changed in an update.'),
    ...invalidIf(
      preemptionPolicy !== (old.preemptionPolicy ?? defaultPreemptionPolicy),
      'preemptionPolicy',
      preemptionPolicy,
      immutableFieldMessage,
    ),
  ];
}
