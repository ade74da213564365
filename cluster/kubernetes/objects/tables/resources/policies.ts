import type { ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding } from 'course/kit';
import { ageColumn, type Column, countColumn, nameColumn, textColumn } from '../column.ts';

const unset = '<unset>';

export const policyColumns: readonly Column<ValidatingAdmissionPolicy>[] = [
  nameColumn,
  countColumn('Validations', ({ spec }) => spec?.validations?.length),
  textColumn('ParamKind', ({ spec }) => {
    const { apiVersion, kind } = spec?.paramKind ?? {};
    return kind ? `${apiVersion}/${kind}` : unset;
  }),
  ageColumn,
];

export const policyBindingColumns: readonly Column<ValidatingAdmissionPolicyBinding>[] = [
  nameColumn,
  textColumn('PolicyName', ({ spec }) => spec?.policyName),
  textColumn('ParamRef', ({ spec }) => {
    const { name, namespace = '*' } = spec?.paramRef ?? {};
    return name ? `${namespace}/${name}` : unset;
  }),
  ageColumn,
];
