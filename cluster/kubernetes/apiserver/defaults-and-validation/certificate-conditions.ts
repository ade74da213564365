import type { CertificateSigningRequestCondition, FieldError } from 'course/kit';
import { forbiddenValue } from '#apimachinery';
import { duplicateIf, invalidIf, requiredIf, validateRequiredEnum } from './fields/validators.ts';

/** Condition types that must be `True` and can never be removed. */
const permanentTypes = ['Approved', 'Denied', 'Failed'];

/** Validates the conditions of a CertificateSigningRequest against the stored ones. */
export function validateCsrConditions(
  conditions: readonly CertificateSigningRequestCondition[] = [],
  oldConditions: readonly CertificateSigningRequestCondition[] = [],
): FieldError[] {
  const [types, oldTypes] = [conditions, oldConditions].map((list) => list.map(({ type }) => type));
  const path = 'status.conditions';
  const lastDecisionIndex = types!.findLastIndex(
    (type) => type === 'Approved' || type === 'Denied',
  );
  const isApprovedAndDenied = types!.includes('Approved') && types!.includes('Denied');
  const removed = permanentTypes.filter(
    (type) => oldTypes!.includes(type) && !types!.includes(type),
  );
  return [
    ...conditions.flatMap((each, i) => validateCondition(`${path}[${i}]`, each)),
    ...types!.flatMap((type, i) =>
      duplicateIf(types!.indexOf(type) < i, `${path}[${i}].type`, type),
    ),
    ...invalidIf(
      isApprovedAndDenied,
      path,
      types![lastDecisionIndex],
      'Approved and Denied conditions are mutually exclusive',
    ),
    ...removed.map((type) =>
      forbiddenValue(path, `updates may not remove a condition of type ${JSON.stringify(type)}`),
    ),
  ];
}

function validateCondition(
  path: string,
  { type, status }: CertificateSigningRequestCondition,
): FieldError[] {
  const choices = permanentTypes.includes(type) ? ['True'] : ['False', 'True', 'Unknown'];
  return [
    ...requiredIf(!type, `${path}.type`),
    ...validateRequiredEnum(`${path}.status`, status, choices),
  ];
}
