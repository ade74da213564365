import {
  apiResources,
  type Client,
  type FieldError,
  forbidden,
  type PriorityClass,
  type ResourceStrategy,
} from 'course/kit';
import { forbiddenValue, immutableFieldMessage, invalidValue } from '#apimachinery';
import { checkRequiredChoice } from './fields/rule-lists.ts';

/** The classes that every cluster has. */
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

/** The highest value of a class that people make. */
const mostImportant = 1_000_000_000;

const usualPolicy = 'PreemptLowerPriority';

/** Upstream: kubernetes pkg/apis/scheduling/v1/defaults.go and validation/validation.go. */
export const priorityClassStrategy = (registries: () => Client): Partial<ResourceStrategy> => ({
  default: (object) => ({ preemptionPolicy: usualPolicy, value: 0, ...object }),
  admit(object, old) {
    if (object.globalDefault && !old?.globalDefault)
      requireNoDefault(object.metadata?.name ?? '', registries());
    return object;
  },
  validate(object, old) {
    const given = object as unknown as PriorityClass;
    const { preemptionPolicy = usualPolicy } = given;
    if (old) return checkUpdate(given, old as unknown as PriorityClass);
    return [
      ...checkValue(given),
      ...checkRequiredChoice('preemptionPolicy', preemptionPolicy, [usualPolicy, 'Never']),
    ];
  },
});

/** Throws ApiError 403. Upstream: the admission plugin Priority. */
function requireNoDefault(name: string, client: Client): void {
  const other = client.list('priorityclasses').items.find(({ globalDefault }) => globalDefault);
  if (!other) return;
  const why = `PriorityClass ${other.metadata.name} is already marked as default. Only one default can exist`;
  throw forbidden(apiResources.priorityclasses, name, why);
}

function checkValue({ metadata, value }: PriorityClass): FieldError[] {
  const { name = '' } = metadata ?? {};
  if (!name.startsWith('system-'))
    return value > mostImportant
      ? [
          forbiddenValue(
            'value',
            `maximum allowed value of a user defined priority is ${mostImportant}`,
          ),
        ]
      : [];
  const known = systemClasses.find((each) => each.metadata?.name === name);
  if (known?.value === value) return [];
  const why = known
    ? `value of ${name} PriorityClass must be ${known.value}`
    : `${name} is not a known system priority class`;
  const reserved = "priority class names with 'system-' prefix are reserved for system use only";
  return [forbiddenValue('metadata.name', `${reserved}. error: ${why}`)];
}

function checkUpdate(now: PriorityClass, before: PriorityClass): FieldError[] {
  const { preemptionPolicy = usualPolicy } = now;
  return [
    ...(now.value === before.value
      ? []
      : [forbiddenValue('value', 'may not be changed in an update.')]),
    ...(preemptionPolicy === (before.preemptionPolicy ?? usualPolicy)
      ? []
      : [invalidValue('preemptionPolicy', preemptionPolicy, immutableFieldMessage)]),
  ];
}
