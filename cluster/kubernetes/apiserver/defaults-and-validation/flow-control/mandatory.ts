import { deepEqual, type FieldError } from 'course/kit';
import type { FlowSchema, PriorityLevelConfiguration } from 'kubernetes-types/flowcontrol/v1';
import { invalidIf } from '../fields/validators.ts';

/**
 * Validates that a mandatory object's spec equals its bootstrap value. Only `spec.exempt` of the
 * `exempt` level may differ.
 */
export function validateMandatorySpec(
  mandatory: readonly (FlowSchema | PriorityLevelConfiguration)[],
  name: string | undefined,
  spec: object,
): FieldError[] {
  const requiredSpec = mandatory.find(({ metadata }) => metadata?.name === name)?.spec;
  if (!requiredSpec) return [];
  const mutableFields = 'exempt' in requiredSpec && { exempt: requiredSpec.exempt };
  const message = `spec of '${name}' ${mutableFields ? "except the 'spec.exempt' field " : ''}must equal the fixed value`;
  return invalidIf(!deepEqual({ ...spec, ...mutableFields }, requiredSpec), 'spec', spec, message);
}
