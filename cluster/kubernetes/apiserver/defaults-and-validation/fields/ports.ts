import type { FieldError } from 'course/kit';
import { invalidValue, validateString } from '#apimachinery';
import { portName } from './text-formats.ts';

/** All that travel over a port, in the order of the real texts. */
export const protocols = ['SCTP', 'TCP', 'UDP'] as const;

/** What is wrong with a port's number. */
export function checkPortNumber(field: string, port: number | undefined): FieldError[] {
  if (port !== undefined && port >= 1 && port <= 65535) return [];
  return [invalidValue(field, port ?? 0, 'must be between 1 and 65535, inclusive')];
}

/** What is wrong with a port that is named by its number or by its name. */
export function checkPortReference(field: string, port: number | string = 0): FieldError[] {
  return typeof port === 'string'
    ? validateString(field, port, portName)
    : checkPortNumber(field, port);
}
