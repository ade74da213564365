import {
  compareQuantities,
  type FieldError,
  type Quantity,
  quantityValue,
  type Unstructured,
} from 'course/kit';
import { invalidValue, validateEnum, validateString } from '#apimachinery';
import { enums } from '../../../objects/openapi/enums.ts';
import type { ResourceList } from '../fields/quantities.ts';
import { dnsSubdomain } from '../fields/text-formats.ts';
import { forbiddenIf, invalidIf, requiredIf, validateMaxLength } from '../fields/validators.ts';

/** A Pod sees a volume either as a block device or as a directory. */
export const volumeModes = ['Block', 'Filesystem'] as const;

const accessModes = enums['v1.PersistentVolumeAccessMode'];

/** Validates the access modes of a volume or claim. */
export function validateAccessModes(field: string, modes: readonly string[] = []): FieldError[] {
  const supportedModes = new Set(modes.filter((mode) => accessModes.includes(mode)));
  return [
    ...modes.flatMap((mode) => validateEnum(field, mode, accessModes)),
    ...forbiddenIf(
      supportedModes.has('ReadWriteOncePod') && supportedModes.size > 1,
      field,
      'may not use ReadWriteOncePod with other access modes',
    ),
  ];
}

/** Validates that a size is greater than 0. */
export function validatePositiveQuantity(field: string, size: Quantity): FieldError[] {
  const detail = 'must be greater than zero';
  return invalidIf(compareQuantities(size, '0') <= 0, field, size, detail);
}

/** Validates that a size, if set, isn't negative. */
function validateSize(field: string, size: Quantity = '0'): FieldError[] {
  if (compareQuantities(size, '0') >= 0) return [];
  return [invalidValue(field, quantityValue(size), 'must be a valid resource quantity')];
}

/** Validates that no size in a resource list is negative. */
export function validateSizes(field: string, sizes: ResourceList = {}): FieldError[] {
  return Object.entries(sizes).flatMap(([name, size]) => validateSize(`${field}[${name}]`, size));
}

/** Validates a CSI driver name, which may contain uppercase letters. */
export function validateDriverName(field: string, name = ''): FieldError[] {
  return [
    ...requiredIf(name === '', field),
    ...validateMaxLength(field, name.length, 63),
    ...validateString(field, name, (text) => dnsSubdomain(text.toLowerCase())),
  ];
}

/**
 * Adds the finalizer that prevents a new volume or claim from being deleted while it's in use.
 * Upstream: kubernetes plugin/pkg/admission/storage/storageobjectinuseprotection.
 */
export function addProtectionFinalizer(
  { metadata, ...object }: Unstructured,
  finalizer: string,
): Unstructured {
  const finalizers = [...new Set([...(metadata?.finalizers ?? []), finalizer])];
  return { ...object, metadata: { ...metadata, finalizers } };
}
