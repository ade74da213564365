import {
  compareQuantities,
  type FieldError,
  type Quantity,
  quantityValue,
  type Unstructured,
} from 'course/kit';
import {
  forbiddenValue,
  invalidValue,
  requiredValue,
  validateEnum,
  validateString,
} from '#apimachinery';
import { enums } from '../../../objects/openapi/enums.ts';
import type { ResourceList } from '../fields/quantities.ts';
import { checkLength, errorIf } from '../fields/rule-lists.ts';
import { dnsSubdomain } from '../fields/text-formats.ts';

/** Whether a Pod gets a folder or a device. */
export const volumeModes = ['Block', 'Filesystem'] as const;

const accessModes = enums['v1.PersistentVolumeAccessMode'];

/** What is wrong with the access modes of a volume or a claim. */
export function checkAccessModes(field: string, modes: readonly string[] = []): FieldError[] {
  const known = new Set(modes.filter((mode) => accessModes.includes(mode)));
  return [
    ...modes.flatMap((mode) => validateEnum(field, mode, accessModes)),
    ...errorIf(
      known.has('ReadWriteOncePod') && known.size > 1,
      forbiddenValue(field, 'may not use ReadWriteOncePod with other access modes'),
    ),
  ];
}

/** Nothing wrong if the size is above 0. */
export function checkPositive(field: string, size: Quantity): FieldError[] {
  const why = 'must be greater than zero';
  return errorIf(compareQuantities(size, '0') <= 0, invalidValue(field, size, why));
}

/** Nothing wrong if the size is missing or not below 0. */
function checkSize(field: string, size: Quantity = '0'): FieldError[] {
  if (compareQuantities(size, '0') >= 0) return [];
  return [invalidValue(field, quantityValue(size), 'must be a valid resource quantity')];
}

/** The same for a list of sizes. */
export function checkSizes(field: string, sizes: ResourceList = {}): FieldError[] {
  return Object.entries(sizes).flatMap(([name, size]) => checkSize(`${field}[${name}]`, size));
}

/** What is wrong with the name of a CSI driver, which may have capitals. */
export function checkDriverName(field: string, name = ''): FieldError[] {
  return [
    ...errorIf(name === '', requiredValue(field)),
    ...checkLength(field, name.length, 63),
    ...validateString(field, name, (text) => dnsSubdomain(text.toLowerCase())),
  ];
}

/**
 * A new volume or claim with the finalizer that keeps it while it is used.
 * Upstream: kubernetes plugin/pkg/admission/storage/storageobjectinuseprotection.
 */
export function protect({ metadata, ...object }: Unstructured, finalizer: string): Unstructured {
  const finalizers = [...new Set([...(metadata?.finalizers ?? []), finalizer])];
  return { ...object, metadata: { ...metadata, finalizers } };
}

/** A volume or claim without `volumeAttributesClassName`, whose feature is off in 1.32. What the stored one has stays. */
export function dropAttributesClass(object: Unstructured, old?: Unstructured): Unstructured {
  const { volumeAttributesClassName: _, ...spec } = object.spec as Record<string, unknown>;
  return 'volumeAttributesClassName' in Object(old?.spec) ? object : { ...object, spec };
}
