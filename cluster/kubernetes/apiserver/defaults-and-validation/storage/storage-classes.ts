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
import { checkEach, checkRequiredText, checkUnchanged, errorIf } from '../fields/rule-lists.ts';
import { qualifiedName } from '../fields/text-formats.ts';

/** Upstream: kubernetes pkg/apis/storage/v1/defaults.go and validation/validation.go, ValidateStorageClass. */
export const storageClassStrategy: Partial<ResourceStrategy> = {
  default: (object) => ({ reclaimPolicy: 'Delete', volumeBindingMode: 'Immediate', ...object }),
  validate(object, old) {
    const type = object as unknown as StorageClass;
    const { allowedTopologies: topologies = [] } = type;
    const modes = ['Immediate', 'WaitForFirstConsumer'];
    return [
      ...checkRequiredText('provisioner', type.provisioner?.toLowerCase(), qualifiedName),
      ...errorIf(
        type.parameters?.[''] !== undefined,
        invalidValue('parameters', '', 'field can not be empty.'),
      ),
      ...validateEnum('reclaimPolicy', type.reclaimPolicy || undefined, ['Delete', 'Retain']),
      ...validateEnum('volumeBindingMode', type.volumeBindingMode, modes),
      ...checkEach('allowedTopologies', topologies, (field, term, i) => [
        ...checkTopology(field, term),
        // Upstream compares a term with those that follow it while they are still empty.
        ...errorIf(
          deepEqual(term, {}) || topologies.slice(0, i).some((each) => deepEqual(each, term)),
          duplicateValue(`${field}.matchLabelExpressions`, ''),
        ),
      ]),
      ...(old ? checkClassUpdate(type, old as unknown as StorageClass) : []),
    ];
  },
};

function checkTopology(field: string, { matchLabelExpressions = [] }: TopologySelectorTerm) {
  const keys = matchLabelExpressions.map(({ key }) => key);
  const at = `${field}.matchLabelExpressions`;
  return checkEach(at, matchLabelExpressions, (place, { key = '', values = [] }, i) => [
    ...errorIf(values.length === 0, requiredValue(`${place}.values`)),
    ...checkEach(`${place}.values`, values, (entry, value, j) =>
      errorIf(values.indexOf(value) < j, duplicateValue(entry, value)),
    ),
    ...validateString(`${place}.key`, key, qualifiedName),
    ...errorIf(keys.slice(0, i).includes(key), duplicateValue(`${place}.key`, key)),
  ]);
}

function checkClassUpdate(type: StorageClass, old: StorageClass): FieldError[] {
  return [
    ...(['parameters', 'provisioner', 'reclaimPolicy'] as const)
      .filter((name) => !deepEqual(type[name] ?? {}, old[name] ?? {}))
      .map((name) => forbiddenValue(name, `updates to ${name} are forbidden.`)),
    ...checkUnchanged('volumeBindingMode', type.volumeBindingMode, old.volumeBindingMode),
  ];
}
