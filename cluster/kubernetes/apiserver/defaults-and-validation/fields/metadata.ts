import type { FieldError, ObjectMeta, OwnerReference, StringMap, Unstructured } from 'course/kit';
import { forbiddenValue, invalidValue, validateString } from '#apimachinery';
import { labelValue, qualifiedName, type TextFormat } from './text-formats.ts';
import { invalidIf, validateMaxLength } from './validators.ts';

const maxAnnotationBytes = 256 * 1024;

/**
 * Validates an object's metadata. The name can't change, so it's only validated on create.
 * Upstream: apimachinery pkg/api/validation/objectmeta.go.
 */
export function validateObjectMeta(
  { metadata = {} }: Unstructured,
  nameFormat: TextFormat,
  isNew: boolean,
): FieldError[] {
  return [
    ...(isNew ? validateNames(metadata, nameFormat) : []),
    ...validateLabels('metadata.labels', metadata.labels),
    ...validateAnnotations('metadata.annotations', metadata.annotations),
    ...validateOwnerReferences(metadata),
    ...validateFinalizers(metadata),
  ];
}

function validateNames({ name = '', generateName = '' }: ObjectMeta, format: TextFormat) {
  // A trailing dash is allowed, because a suffix will be appended.
  const completedName = generateName.replace(/-$/, 'a');
  return [
    ...(generateName === '' ? [] : format(completedName)).map((message) =>
      invalidValue('metadata.generateName', generateName, message),
    ),
    // The registry reports a missing name.
    ...(name === '' ? [] : validateString('metadata.name', name, format)),
  ];
}

/** Validates a label map, either on an object or in a selector. */
export function validateLabels(path: string, labels: StringMap = {}): FieldError[] {
  return Object.entries(labels).flatMap(([key, value]) => [
    ...validateString(path, key, qualifiedName),
    ...validateString(path, value, labelValue),
  ]);
}

/** Validates annotations. Their keys are case-insensitive. */
export function validateAnnotations(path: string, annotations: StringMap = {}): FieldError[] {
  const entries = Object.entries(annotations);
  const size = entries.reduce((sum, [key, value]) => sum + countBytes(key + value), 0);
  return [
    ...entries.flatMap(([key]) =>
      qualifiedName(key.toLowerCase()).map((message) => invalidValue(path, key, message)),
    ),
    ...validateMaxLength(path, size, maxAnnotationBytes),
  ];
}

/** Validates the metadata of a claim's template, which may only have labels and annotations. */
export function validateClaimTemplateMetadata(
  path: string,
  { annotations, labels, ...others }: ObjectMeta = {},
): FieldError[] {
  return [
    ...validateAnnotations(`${path}.annotations`, annotations),
    ...validateLabels(`${path}.labels`, labels),
    ...Object.keys(others).map((name) => forbiddenValue(`${path}.${name}`, 'cannot be set')),
  ];
}

function countBytes(text: string): number {
  return /^\p{ASCII}*$/u.test(text) ? text.length : new TextEncoder().encode(text).length;
}

function validateOwnerReferences({ ownerReferences: owners = [] }: ObjectMeta): FieldError[] {
  const path = 'metadata.ownerReferences';
  const [first, ...extraControllers] = owners.filter(({ controller }) => controller);
  const formatOwner = (owner: OwnerReference) => `${owner.kind}/${owner.name}`;
  return [
    ...owners.flatMap((owner) => validateOwnerReference(path, owner)),
    ...extraControllers.map((other) =>
      invalidValue(
        path,
        owners,
        `Only one reference can have Controller set to true. Found "true" in references for ${formatOwner(first!)} and ${formatOwner(other)}`,
      ),
    ),
  ];
}

function validateOwnerReference(path: string, owner: OwnerReference): FieldError[] {
  const { apiVersion = '', kind } = owner;
  return [
    ...invalidIf(
      !/^([^/]*\/)?[^/]+$/.test(apiVersion),
      `${path}.apiVersion`,
      apiVersion,
      'version must not be empty',
    ),
    ...(['kind', 'name', 'uid'] as const)
      .filter((name) => !owner[name])
      .map((name) => invalidValue(`${path}.${name}`, '', 'must not be empty')),
    ...invalidIf(
      apiVersion === 'v1' && kind === 'Event',
      path,
      owner,
      '/v1, Kind=Event is disallowed from being an owner',
    ),
  ];
}

function validateFinalizers({ finalizers = [] }: ObjectMeta): FieldError[] {
  const path = 'metadata.finalizers';
  const conflictMessage = 'finalizer orphan and foregroundDeletion cannot be both set';
  const hasBoth = finalizers.includes('orphan') && finalizers.includes('foregroundDeletion');
  return [
    ...finalizers.flatMap((finalizer) => validateString(path, finalizer, qualifiedName)),
    ...invalidIf(hasBoth, path, finalizers, conflictMessage),
  ];
}

/** Returns the finalizers that have no domain prefix and aren't standard Kubernetes ones. */
export function findUnqualifiedFinalizers(names: readonly string[]): string[] {
  const standard = ['kubernetes', 'orphan', 'foregroundDeletion'];
  return names.filter((name) => !name.includes('/') && !standard.includes(name));
}

/**
 * Rejects non-standard finalizers without a domain prefix, as most built-in resources do.
 * Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidateObjectMeta.
 */
export function validateQualifiedFinalizers({ metadata }: Unstructured): FieldError[] {
  const names = metadata?.finalizers ?? [];
  const message = 'name is neither a standard finalizer name nor is it fully qualified';
  return findUnqualifiedFinalizers(names).map((name) =>
    invalidValue(`metadata.finalizers[${names.indexOf(name)}]`, name, message),
  );
}
