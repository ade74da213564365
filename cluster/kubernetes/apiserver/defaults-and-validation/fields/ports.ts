import type { FieldError } from 'course/kit';
import { invalidValue, validateString } from '#apimachinery';
import { portName } from './text-formats.ts';

/** The supported port protocols, in the order that upstream's messages list them. */
export const protocols = ['SCTP', 'TCP', 'UDP'] as const;

export function validatePortNumber(path: string, port: number | undefined): FieldError[] {
  if (port !== undefined && port >= 1 && port <= 65535) return [];
  return [invalidValue(path, port ?? 0, 'must be between 1 and 65535, inclusive')];
}

/** Validates a port that's specified by number or by name. */
export function validatePortNumberOrName(path: string, port: number | string = 0): FieldError[] {
  return typeof port === 'string'
    ? validateString(path, port, portName)
    : validatePortNumber(path, port);
}
