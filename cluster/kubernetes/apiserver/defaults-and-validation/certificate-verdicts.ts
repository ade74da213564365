import type { CertificateSigningRequestCondition, FieldError } from 'course/kit';
import { duplicateValue, forbiddenValue, invalidValue, requiredValue } from '#apimachinery';
import { checkRequiredChoice } from './fields/rule-lists.ts';

/** What is said once, for ever. */
const verdicts = ['Approved', 'Denied', 'Failed'];

/** What is wrong with the conditions of a request for a certificate. `before` are those that are stored. */
export function checkVerdicts(
  conditions: readonly CertificateSigningRequestCondition[] = [],
  before: readonly CertificateSigningRequestCondition[] = [],
): FieldError[] {
  const [now, then] = [conditions, before].map((list) => list.map(({ type }) => type));
  const field = 'status.conditions';
  const both = now!.findLastIndex((type) => type === 'Approved' || type === 'Denied');
  const areMixed = now!.includes('Approved') && now!.includes('Denied');
  const gone = verdicts.filter((type) => then!.includes(type) && !now!.includes(type));
  return [
    ...conditions.flatMap((each, i) => checkCondition(`${field}[${i}]`, each)),
    ...now!.flatMap((type, i) =>
      now!.indexOf(type) < i ? [duplicateValue(`${field}[${i}].type`, type)] : [],
    ),
    ...(areMixed
      ? [invalidValue(field, now![both], 'Approved and Denied conditions are mutually exclusive')]
      : []),
    ...gone.map((type) =>
      forbiddenValue(field, `updates may not remove a condition of type ${JSON.stringify(type)}`),
    ),
  ];
}

function checkCondition(
  field: string,
  { type, status }: CertificateSigningRequestCondition,
): FieldError[] {
  const choices = verdicts.includes(type) ? ['True'] : ['False', 'True', 'Unknown'];
  return [
    ...(type ? [] : [requiredValue(`${field}.type`)]),
    ...checkRequiredChoice(`${field}.status`, status, choices),
  ];
}
