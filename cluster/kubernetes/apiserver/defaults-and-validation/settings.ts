import {
  base64,
  type ConfigMap,
  deepEqual,
  type FieldError,
  fromBase64,
  isObject,
  type ResourceStrategy,
  type Secret,
  utf8,
} from 'course/kit';
import {
  forbiddenValue,
  immutableFieldMessage,
  invalidValue,
  requiredValue,
  validateString,
} from '#apimachinery';
import { checkLength, errorIf } from './fields/rule-lists.ts';
import { dataKey } from './fields/text-formats.ts';

const mostBytes = 1024 * 1024;

/** Upstream: upstream ValidateConfigMap and ValidateConfigMapUpdate. */
export const configMapStrategy: Partial<ResourceStrategy> = {
  validate(object, old) {
    const { data = {}, binaryData = {}, immutable: isFixed } = object as ConfigMap;
    const both = Object.keys(data).filter((key) => Object.hasOwn(binaryData, key));
    return [
      ...both.map((key) =>
        invalidValue(`data[${key}]`, key, 'duplicate of key present in binaryData'),
      ),
      ...checkKeys('data', data),
      ...checkKeys('binaryData', binaryData),
      ...checkSize('[]', binaryData, data),
      ...checkFixed({ data, binaryData }, isFixed, old as ConfigMap | undefined),
    ];
  },
};

type Data = Readonly<Record<string, string>>;

const accountName = 'kubernetes.io/service-account.name';

/** What a Secret of a type cannot do without. */
const needs = new Map<string, (data: Data, secret: Secret) => FieldError[]>([
  ['kubernetes.io/tls', (data) => requireKeys(data, 'tls.crt', 'tls.key')],
  [
    'kubernetes.io/ssh-auth',
    (data) => errorIf(!data['ssh-privatekey'], requiredValue('data[ssh-privatekey]')),
  ],
  ['kubernetes.io/dockercfg', (data) => requireJson(data, '.dockercfg')],
  ['kubernetes.io/dockerconfigjson', (data) => requireJson(data, '.dockerconfigjson')],
  [
    'kubernetes.io/basic-auth',
    (data) =>
      'username' in data || 'password' in data ? [] : requireKeys(data, 'username', 'password'),
  ],
  [
    'kubernetes.io/service-account-token',
    (_, { metadata }) =>
      errorIf(
        !metadata?.annotations?.[accountName],
        requiredValue(`metadata.annotations[${accountName}]`),
      ),
  ],
]);

function requireKeys(data: Data, ...keys: string[]): FieldError[] {
  return keys
    .filter((key) => !Object.hasOwn(data, key))
    .map((key) => requiredValue(`data[${key}]`));
}

function requireJson(data: Data, key: string): FieldError[] {
  if (data[key] === undefined) return requireKeys(data, key);
  const why = findJsonProblem(data[key]);
  return why ? [invalidValue(`data[${key}]`, '<secret contents redacted>', why)] : [];
}

/** The text does not quote more of a secret than its first letter. */
function findJsonProblem(encoded: string): string | undefined {
  let text = '';
  try {
    text = utf8(fromBase64(encoded)).trim();
    const value: unknown = JSON.parse(text);
    return value === null || isObject(value) ? undefined : 'must be a JSON object';
  } catch {
    if (text === '') return 'unexpected end of JSON input';
    if (/^[-{["\dtfn]/.test(text)) return 'must be a JSON object';
    return `invalid character '${text[0]}' looking for beginning of value`;
  }
}

/** Upstream: upstream SetDefaults_Secret, ValidateSecret and pkg/apis/core/v1/conversion.go, which mixes in `stringData`. */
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
      ...(before && before.type !== type
        ? [invalidValue('type', type, immutableFieldMessage)]
        : []),
      ...checkFixed({ data }, isFixed, before),
      ...checkKeys('data', data),
      ...checkSize('data', data),
      ...(needs.get(type)?.(data, object as Secret) ?? []),
    ];
  },
};

function checkKeys(field: string, data: Data): FieldError[] {
  return Object.keys(data).flatMap((key) => validateString(`${field}[${key}]`, key, dataKey));
}

/** `encoded` is in base64, which is longer than what it stands for. */
function checkSize(field: string, encoded: Data, plain: Data = {}): FieldError[] {
  const sizes = [
    ...Object.values(plain).map(({ length }) => length),
    ...Object.values(encoded).map((text) => Math.floor((text.replace(/==?$/, '').length * 3) / 4)),
  ];
  const size = sizes.reduce((sum, each) => sum + each, 0);
  return checkLength(field, size, mostBytes);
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
