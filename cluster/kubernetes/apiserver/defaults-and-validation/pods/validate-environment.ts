import type { Container, EnvVar, FieldError } from 'course/kit';
import { checkText, invalidValue, requiredValue } from '#apimachinery';
import { dataKey, variableName } from '../fields/text-formats.ts';

/** What is wrong with a container's environment variables. Settled by ValidateEnv and ValidateEnvFrom. */
export function checkEnvironment(field: string, { env = [], envFrom = [] }: Container) {
  return [
    ...env.flatMap((variable, i) => checkVariable(`${field}.env[${i}]`, variable)),
    ...envFrom.flatMap(({ configMapRef, secretRef }, i): FieldError[] => {
      if (!configMapRef && !secretRef)
        return [
          invalidValue(
            `${field}.envFrom`,
            '',
            'must specify one of: `configMapRef` or `secretRef`',
          ),
        ];
      const way = configMapRef ? 'configMapRef' : 'secretRef';
      const isNamed = (configMapRef ?? secretRef)?.name;
      return isNamed ? [] : [requiredValue(`${field}.envFrom[${i}].${way}.name`)];
    }),
  ];
}

function checkVariable(field: string, { name, value, valueFrom }: EnvVar): FieldError[] {
  return [
    ...(name ? checkText(`${field}.name`, name, variableName) : [requiredValue(`${field}.name`)]),
    ...(valueFrom ? checkSource(`${field}.valueFrom`, value, valueFrom) : []),
  ];
}

function checkSource(
  field: string,
  value: string | undefined,
  source: NonNullable<EnvVar['valueFrom']>,
): FieldError[] {
  const { configMapKeyRef, secretKeyRef } = source;
  const count = Object.keys(source).length;
  const sources = '`fieldRef`, `resourceFieldRef`, `configMapKeyRef` or `secretKeyRef`';
  if (count === 0) return [invalidValue(field, '', `must specify one of: ${sources}`)];
  if (value) return [invalidValue(field, '', 'may not be specified when `value` is not empty')];
  if (count > 1)
    return [invalidValue(field, '', 'may not have more than one field specified at a time')];
  const reference = configMapKeyRef ?? secretKeyRef;
  if (!reference) return [];
  const at = `${field}.${configMapKeyRef ? 'configMapKeyRef' : 'secretKeyRef'}.key`;
  return reference.key ? checkText(at, reference.key, dataKey) : [requiredValue(at)];
}
