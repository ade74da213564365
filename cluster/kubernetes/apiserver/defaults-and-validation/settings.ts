import {
  base64,
  type ConfigMap,
  deepEqual,
  type FieldError,
  type ResourceStrategy,
  type Secret,
} from 'course/kit';
import { checkText, forbiddenValue, immutable, invalidValue, requiredValue } from '#apimachinery';
import { dataKey } from './fields/text-formats.ts';

const mostBytes = 1024 * 1024;

/** Settled by upstream ValidateConfigMap and ValidateConfigMapUpdate. */
export const configMapStrategy: Partial<ResourceStrategy> = {
  validate(object, old) {
    const { data = {}, binaryData = {}, immutable: isFixed } = object as ConfigMap;
    const both = Object.keys(data).filter((key) => Object.hasOwn(binaryData, key));
    return [
      ...both.map((key) =>
        invalidValue(`data[${key}]`, key, 'duplicate of key present in binaryData'),
      ),
      ...checkData('data', data),
      ...checkData('binaryData', binaryData),
      ...checkFixed({ data, binaryData }, isFixed, old as ConfigMap | undefined),
    ];
  },
};

/** What a Secret of a type cannot do without. */
const needs: Readonly<Record<string, readonly string[]>> = {
  'kubernetes.io/tls': ['tls.crt', 'tls.key'],
  'kubernetes.io/ssh-auth': ['ssh-privatekey'],
  'kubernetes.io/dockerconfigjson': ['.dockerconfigjson'],
};

/** Settled by upstream SetDefaults_Secret, ValidateSecret and pkg/apis/core/v1/conversion.go, which mixes in `stringData`. */
export const secretStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { stringData, data, type = 'Opaque', ...secret } = object as Secret;
    const written = Object.entries(stringData ?? {}).map(([key, text]) => [key, base64(text)]);
    const all = { ...data, ...Object.fromEntries(written) };
    return { ...secret, ...((data || stringData) && { data: all }), type };
  },
  validate(object, old) {
    const { data = {}, type = '', immutable: isFixed } = object as Secret;
    const before = old as Secret | undefined;
    return [
      ...checkData('data', data),
      ...(needs[type] ?? [])
        .filter((key) => !Object.hasOwn(data, key))
        .map((key) => requiredValue(`data[${key}]`)),
      ...(before && before.type !== type ? [invalidValue('type', type, immutable)] : []),
      ...checkFixed({ data }, isFixed, before),
    ];
  },
};

function checkData(field: string, data: Readonly<Record<string, string>>): FieldError[] {
  const size = Object.values(data).reduce((sum, text) => sum + text.length, 0);
  const detail = `may not be more than ${mostBytes} bytes`;
  return [
    ...Object.keys(data).flatMap((key) => checkText(`${field}[${key}]`, key, dataKey)),
    ...(size > mostBytes ? [{ type: 'FieldValueTooLong', field, detail } as const] : []),
  ];
}

type Settings = Pick<ConfigMap, 'data' | 'binaryData' | 'immutable'>;

/** Settings that were fixed once stay as they are. */
function checkFixed(
  now: Settings,
  isFixed: boolean | undefined,
  old: Settings | undefined,
): FieldError[] {
  if (!old?.immutable) return [];
  const why = 'field is immutable when `immutable` is set';
  return [
    ...(isFixed ? [] : [forbiddenValue('immutable', why)]),
    ...(['data', 'binaryData'] as const)
      .filter((name) => name in now && !deepEqual({ data: now[name] }, { data: old[name] }))
      .map((name) => forbiddenValue(name, why)),
  ];
}
