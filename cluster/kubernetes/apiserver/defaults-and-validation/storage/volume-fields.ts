import { compareQuantities, type FieldError, type Quantity, quantityValue } from 'course/kit';
import { checkChoice, forbiddenValue, invalidValue } from '#apimachinery';
import type { ResourceList } from '../fields/quantities.ts';
import { errorIf } from '../fields/rule-lists.ts';
import { dnsSubdomain, type TextFormat } from '../fields/text-formats.ts';

/** Whether a Pod gets a folder or a device. */
export const volumeModes = ['Block', 'Filesystem'] as const;

const accessModes = ['ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod'];

/** What is wrong with the access modes of a volume or a claim. */
export function checkAccessModes(field: string, modes: readonly string[] = []): FieldError[] {
  const known = new Set(modes.filter((mode) => accessModes.includes(mode)));
  return [
    ...modes.flatMap((mode) => checkChoice(field, mode, accessModes)),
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
export function checkSize(field: string, size: Quantity = '0'): FieldError[] {
  if (compareQuantities(size, '0') >= 0) return [];
  return [invalidValue(field, quantityValue(size), 'must be a valid resource quantity')];
}

/** The same for a list of sizes. */
export function checkSizes(field: string, sizes: ResourceList = {}): FieldError[] {
  return Object.entries(sizes).flatMap(([name, size]) => checkSize(`${field}[${name}]`, size));
}

/** The name of a CSI driver, which may have capitals. */
export const driverName: TextFormat = (text) => dnsSubdomain(text.toLowerCase());
