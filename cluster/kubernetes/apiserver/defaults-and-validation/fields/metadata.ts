import type { FieldError, ObjectMeta, StringMap, Unstructured } from 'course/kit';
import { checkText, invalidValue, requiredValue } from '#apimachinery';
import { labelValue, qualifiedName, type TextFormat } from './text-formats.ts';

const mostAnnotationBytes = 256 * 1024;

/**
 * What is wrong with an object's metadata. A name cannot change, so it is looked at when the object is new.
 * Settled by apimachinery pkg/api/validation/objectmeta.go.
 */
export function checkMetadata(
  { metadata = {} }: Unstructured,
  name: TextFormat,
  isNew: boolean,
): FieldError[] {
  return [
    ...(isNew ? checkNames(metadata, name) : []),
    ...checkLabels('metadata.labels', metadata.labels),
    ...checkAnnotations('metadata.annotations', metadata.annotations),
    ...checkOwners(metadata),
    ...(metadata.finalizers ?? []).flatMap((finalizer) =>
      checkText('metadata.finalizers', finalizer, qualifiedName),
    ),
  ];
}

function checkNames({ name = '', generateName = '' }: ObjectMeta, format: TextFormat) {
  // More comes after a dash.
  const begun = generateName.replace(/-$/, 'a');
  return [
    ...(generateName === '' ? [] : format(begun)).map((why) =>
      invalidValue('metadata.generateName', generateName, why),
    ),
    // That a name is missing the registry says.
    ...(name === '' ? [] : checkText('metadata.name', name, format)),
  ];
}

/** What is wrong with labels, or with a selector that names them. */
export function checkLabels(field: string, labels: StringMap = {}): FieldError[] {
  return Object.entries(labels).flatMap(([key, value]) => [
    ...checkText(field, key, qualifiedName),
    ...checkText(field, value, labelValue),
  ]);
}

/** What is wrong with annotations. Their keys may have capitals. */
export function checkAnnotations(field: string, annotations: StringMap = {}): FieldError[] {
  const entries = Object.entries(annotations);
  const size = entries.reduce((sum, [key, value]) => sum + key.length + value.length, 0);
  const detail = `may not be more than ${mostAnnotationBytes} bytes`;
  return [
    ...entries.flatMap(([key]) =>
      qualifiedName(key.toLowerCase()).map((why) => invalidValue(field, key, why)),
    ),
    ...(size > mostAnnotationBytes ? [{ type: 'FieldValueTooLong', field, detail } as const] : []),
  ];
}

function checkOwners({ ownerReferences = [] }: ObjectMeta): FieldError[] {
  return ownerReferences.flatMap((owner, i) =>
    (['apiVersion', 'kind', 'name', 'uid'] as const)
      .filter((name) => !owner[name])
      .map((name) => requiredValue(`metadata.ownerReferences[${i}].${name}`, 'must not be empty')),
  );
}
