import {
  deepEqual,
  type FieldError,
  type ResourceStrategy,
  type StorageClass,
  type TopologySelectorTerm,
} from 'course/kit';
import {
  duplicateValue,
  forbiddenValue,
  invalidValue,
  requiredValue,
  validateEnum,
  validateString,
} from '#apimachinery';
import { qualifiedName } from '../fields/text-formats.ts';
import {
  errorIf,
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
      ...errorIf(
        storageClass.parameters?.[''] !== undefined,
        invalidValue('parameters', '', 'field can not be empty.'),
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
        ...errorIf(
          deepEqual(term, {}) || topologies.slice(0, i).some((each) => deepEqual(each, term)),
          duplicateValue(`${field}.matchLabelExpressions`, ''),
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
      ...errorIf(values.length === 0, requiredValue(`${expressionField}.values`)),
      ...validateEach(`${expressionField}.values`, values, (valueField, value, j) =>
        errorIf(values.indexOf(value) < j, duplicateValue(valueField, value)),
      ),
      ...validateString(`${expressionField}.key`, key, qualifiedName),
      ...errorIf(keys.slice(0, i).includes(key), duplicateValue(`${expressionField}.key`, key)),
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
