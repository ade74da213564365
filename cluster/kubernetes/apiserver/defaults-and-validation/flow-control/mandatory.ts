import { deepEqual, type FieldError } from 'course/kit';
import type { FlowSchema, PriorityLevelConfiguration } from 'kubernetes-types/flowcontrol/v1';
import { invalidValue } from '#apimachinery';
import { errorIf } from '../fields/validators.ts';

/** The spec of a mandatory object is fixed, except for the numbers of the level `exempt`. */
export function checkMandatory(
  mandatory: readonly (FlowSchema | PriorityLevelConfiguration)[],
  name: string | undefined,
  spec: object,
): FieldError[] {
  const fixed = mandatory.find(({ metadata }) => metadata?.name === name)?.spec;
  if (!fixed) return [];
  const free = 'exempt' in fixed && { exempt: fixed.exempt };
  const why = `spec of '${name}' ${free ? "except the 'spec.exempt' field " : ''}must equal the fixed value`;
  return errorIf(!deepEqual({ ...spec, ...free }, fixed), invalidValue('spec', spec, why));
}
