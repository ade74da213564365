import {
  deepEqual,
  type FieldError,
  type ResourceStrategy,
  type StorageClass,
  type TopologySelectorTerm,
} from 'course/kit';
import { forbiddenValue, validateEnum, validateString } from '#apimachinery';
import { qualifiedName } from '../fields/text-formats.ts';
import {
  duplicateIf,
  invalidIf,
  requiredIf,
  validateEach,
  validateImmutableField,
  validateRequiredString,
} from '../fields/validators.ts';

/** Upstream: kubernetes pkg/apis/storage/v1/defaults.go and validation/validation.go, ValidateStorageClass. */
export const storageClassStrategy: Partial<ResourceStrategy> = {
  default: (object) => ({ reclaimPolicy: 'Delete', volumeBindingMode: 'Immediate', ...object }),
  validate(object, old) {
    const storageClass = object as unknown as StorageClass;
    const { allowedTopologies: topologies = [] } = storageClass;
    const modes = ['Immediate', 'WaitForFirstConsumer'];
    return [
      ...validateRequiredString(
        'provisioner',
        storageClass.provisioner?.toLowerCase(),
        qualifiedName,
      ),
      ...invalidIf(
        storageClass.parameters?.[''] !== undefined,
        'parameters',
        '',
        'field can not be empty.',
      ),
      ...validateEnum('reclaimPolicy', storageClass.reclaimPolicy || undefined, [
        'Delete',
        'Retain',
      ]),
      ...validateEnum('volumeBindingMode', storageClass.volumeBindingMode, modes),
      ...validateEach('allowedTopologies', topologies, (field, term, i) => [
        ...validateTopologyTerm(field, term),
        // Upstream also compares a term with the later ones while those are still empty, so an
        // empty term counts as a duplicate.
        ...duplicateIf(
          deepEqual(term, {}) || topologies.slice(0, i).some((each) => deepEqual(each, term)),
          `${field}.matchLabelExpressions`,
          '',
        ),
      ]),
      ...(old ? validateStorageClassUpdate(storageClass, old as unknown as StorageClass) : []),
    ];
  },
};

function validateTopologyTerm(field: string, { matchLabelExpressions = [] }: TopologySelectorTerm) {
  const keys = matchLabelExpressions.map(({ key }) => key);
  const expressionsField = `${field}.matchLabelExpressions`;
  return validateEach(
    expressionsField,
    matchLabelExpressions,
    (expressionField, { key = '', values = [] }, i) => [
      ...requiredIf(values.length === 0, `${expressionField}.values`),
      ...validateEach(`${expressionField}.values`, values, (valueField, value, j) =>
        duplicateIf(values.indexOf(value) < j, valueField, value),
      ),
      ...validateString(`${expressionField}.key`, key, qualifiedName),
      ...duplicateIf(keys.slice(0, i).includes(key), `${expressionField}.key`, key),
    ],
  );
}

function validateStorageClassUpdate(storageClass: StorageClass, old: StorageClass): FieldError[] {
  return [
    ...(['parameters', 'provisioner', 'reclaimPolicy'] as const)
      .filter((name) => !deepEqual(storageClass[name] ?? {}, old[name] ?? {}))
      .map((name) => forbiddenValue(name, `updates to ${name} are forbidden.`)),
    ...validateImmutableField(
      'volumeBindingMode',
      storageClass.volumeBindingMode,
      old.volumeBindingMode,
    ),
  ];
}
