import type { FieldError, NodeSelectorRequirement, VolumeNodeAffinity } from 'course/kit';
import { checkText, forbiddenValue, invalidValue, requiredValue } from '#apimachinery';
import { checkEach, errorIf } from '../fields/rule-lists.ts';
import { qualifiedName } from '../fields/text-formats.ts';

/** What is wrong with the nodes on which a volume can be used. Settled by upstream validateVolumeNodeAffinity. */
export function checkVolumeAffinity(field: string, { required }: VolumeNodeAffinity): FieldError[] {
  if (!required) return [requiredValue(field, 'must specify required node constraints')];
  const at = `${field}.nodeSelectorTerms`;
  const terms = required.nodeSelectorTerms ?? [];
  return [
    ...errorIf(terms.length === 0, requiredValue(at, 'must have at least one node selector term')),
    ...checkEach(at, terms, (term, { matchExpressions }) =>
      checkEach(`${term}.matchExpressions`, matchExpressions, (place, each) => [
        ...checkOperator(place, each),
        ...checkText(`${place}.key`, each.key ?? '', qualifiedName),
      ]),
    ),
  ];
}

function checkOperator(field: string, { operator = '', values = [] }: NodeSelectorRequirement) {
  const at = `${field}.values`;
  const count = values.length;
  const rules = [
    [['In', 'NotIn'], count === 0, requiredValue, 'must be specified'],
    [['Exists', 'DoesNotExist'], count > 0, forbiddenValue, 'may not be specified'],
    [['Lt', 'Gt'], count !== 1, requiredValue, 'must be specified single value'],
  ] as const;
  const rule = rules.find(([names]) => names.some((name) => name === operator));
  if (!rule) return [invalidValue(`${field}.operator`, operator, 'not a valid selector operator')];
  const [[one, other], isBroken, refuse, why] = rule;
  return errorIf(isBroken, refuse(at, `${why} when \`operator\` is '${one}' or '${other}'`));
}
