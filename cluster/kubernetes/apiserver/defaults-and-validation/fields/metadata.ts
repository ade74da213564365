import type { FieldError, ObjectMeta, OwnerReference, StringMap, Unstructured } from 'course/kit';
import { invalidValue, validateString } from '#apimachinery';
import { checkLength } from './rule-lists.ts';
import { labelValue, qualifiedName, type TextFormat } from './text-formats.ts';

const mostAnnotationBytes = 256 * 1024;

/**
 * What is wrong with an object's metadata. A name cannot change, so it is looked at when the object is new.
 * Upstream: apimachinery pkg/api/validation/objectmeta.go.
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
    ...checkFinalizers(metadata),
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
    ...(name === '' ? [] : validateString('metadata.name', name, format)),
  ];
}

/** What is wrong with labels, or with a selector that names them. */
export function checkLabels(field: string, labels: StringMap = {}): FieldError[] {
  return Object.entries(labels).flatMap(([key, value]) => [
    ...validateString(field, key, qualifiedName),
    ...validateString(field, value, labelValue),
  ]);
}

/** What is wrong with annotations. Their keys may have capitals. */
export function checkAnnotations(field: string, annotations: StringMap = {}): FieldError[] {
  const entries = Object.entries(annotations);
  const size = entries.reduce((sum, [key, value]) => sum + countBytes(key + value), 0);
  return [
    ...entries.flatMap(([key]) =>
      qualifiedName(key.toLowerCase()).map((why) => invalidValue(field, key, why)),
    ),
    ...checkLength(field, size, mostAnnotationBytes),
  ];
}

function countBytes(text: string): number {
  return /^\p{ASCII}*$/u.test(text) ? text.length : new TextEncoder().encode(text).length;
}

function checkOwners({ ownerReferences: owners = [] }: ObjectMeta): FieldError[] {
  const field = 'metadata.ownerReferences';
  const [first, ...more] = owners.filter(({ controller }) => controller);
  const name = (owner: OwnerReference) => `${owner.kind}/${owner.name}`;
  return [
    ...owners.flatMap((owner) => checkOwner(field, owner)),
    ...more.map((other) =>
      invalidValue(
        field,
        owners,
        `Only one reference can have Controller set to true. Found "true" in references for ${name(first!)} and ${name(other)}`,
      ),
    ),
  ];
}

function checkOwner(field: string, owner: OwnerReference): FieldError[] {
  const { apiVersion = '', kind } = owner;
  return [
    ...(/^([^/]*\/)?[^/]+$/.test(apiVersion)
      ? []
      : [invalidValue(`${field}.apiVersion`, apiVersion, 'version must not be empty')]),
    ...(['kind', 'name', 'uid'] as const)
      .filter((name) => !owner[name])
      .map((name) => invalidValue(`${field}.${name}`, '', 'must not be empty')),
    ...(apiVersion === 'v1' && kind === 'Event'
      ? [invalidValue(field, owner, '/v1, Kind=Event is disallowed from being an owner')]
      : []),
  ];
}

function checkFinalizers({ finalizers = [] }: ObjectMeta): FieldError[] {
  const field = 'metadata.finalizers';
  const both = 'finalizer orphan and foregroundDeletion cannot be both set';
  const hasBoth = finalizers.includes('orphan') && finalizers.includes('foregroundDeletion');
  return [
    ...finalizers.flatMap((finalizer) => validateString(field, finalizer, qualifiedName)),
    ...(hasBoth ? [invalidValue(field, finalizers, both)] : []),
  ];
}

/** The finalizers that have no domain, and are not those of Kubernetes itself. */
export function findShortFinalizers(names: readonly string[]): string[] {
  const standard = ['kubernetes', 'orphan', 'foregroundDeletion'];
  return names.filter((name) => !name.includes('/') && !standard.includes(name));
}

/** Most built-in resources refuse them. Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidateObjectMeta. */
export function checkShortFinalizers({ metadata }: Unstructured): FieldError[] {
  const names = metadata?.finalizers ?? [];
  const why = 'name is neither a standard finalizer name nor is it fully qualified';
  return findShortFinalizers(names).map((name) =>
    invalidValue(`metadata.finalizers[${names.indexOf(name)}]`, name, why),
  );
}
