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
import { dataKey } from './fields/text-formats.ts';
import { forbiddenIf, invalidIf, requiredIf, validateMaxLength } from './fields/validators.ts';

const maxDataBytes = 1024 * 1024;

/**
 * The strategy for ConfigMaps.
 * Upstream: ValidateConfigMap and ValidateConfigMapUpdate.
 */
export const configMapStrategy: Partial<ResourceStrategy> = {
  validate(object, old) {
    const { data = {}, binaryData = {}, immutable } = object as ConfigMap;
    const duplicateKeys = Object.keys(data).filter((key) => Object.hasOwn(binaryData, key));
    return [
      ...duplicateKeys.map((key) =>
        invalidValue(`data[${key}]`, key, 'duplicate of key present in binaryData'),
      ),
      ...validateKeys('data', data),
      ...validateKeys('binaryData', binaryData),
      ...validateSize('[]', binaryData, data),
      ...validateImmutableData({ data, binaryData }, immutable, old as ConfigMap | undefined),
    ];
  },
};

type Data = Readonly<Record<string, string>>;

const accountNameAnnotation = 'kubernetes.io/service-account.name';

/** Validates the keys that each type of Secret requires. */
const validatorsBySecretType = new Map<string, (data: Data, secret: Secret) => FieldError[]>([
  ['kubernetes.io/tls', (data) => requireKeys(data, 'tls.crt', 'tls.key')],
  ['kubernetes.io/ssh-auth', (data) => requiredIf(!data['ssh-privatekey'], 'data[ssh-privatekey]')],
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
      requiredIf(
        !metadata?.annotations?.[accountNameAnnotation],
        `metadata.annotations[${accountNameAnnotation}]`,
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
  const message = findJsonProblem(data[key]);
  return message ? [invalidValue(`data[${key}]`, '<secret contents redacted>', message)] : [];
}

/**
 * Returns why the value isn't a JSON object. The message never reveals more than the secret's first
 * character.
 */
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

/**
 * The strategy for Secrets.
 * Upstream: SetDefaults_Secret, ValidateSecret, and pkg/apis/core/v1/conversion.go, which merges in
 * `stringData`.
 */
export const secretStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { stringData, data, type = 'Opaque', ...secret } = object as Secret;
    const encodedEntries = Object.entries(stringData ?? {}).map(([key, text]) => [
      key,
      base64(text),
    ]);
    const merged = { ...data, ...Object.fromEntries(encodedEntries) };
    return { ...secret, ...((data || stringData) && { data: merged }), type };
  },
  validate(object, old) {
    const { data = {}, type = '', immutable } = object as Secret;
    const oldSecret = old as Secret | undefined;
    return [
      ...invalidIf(oldSecret && oldSecret.type !== type, 'type', type, immutableFieldMessage),
      ...validateImmutableData({ data }, immutable, oldSecret),
      ...validateKeys('data', data),
      ...validateSize('data', data),
      ...(validatorsBySecretType.get(type)?.(data, object as Secret) ?? []),
    ];
  },
};

function validateKeys(path: string, data: Data): FieldError[] {
  return Object.keys(data).flatMap((key) => validateString(`${path}[${key}]`, key, dataKey));
}

/** Validates the total size. Values in `encoded` are base64 and count with their decoded size. */
function validateSize(path: string, encoded: Data, plain: Data = {}): FieldError[] {
  const sizes = [
    ...Object.values(plain).map(({ length }) => length),
    ...Object.values(encoded).map((text) => Math.floor((text.replace(/==?$/, '').length * 3) / 4)),
  ];
  const size = sizes.reduce((sum, each) => sum + each, 0);
  return validateMaxLength(path, size, maxDataBytes);
}

type DataFields = Pick<ConfigMap, 'data' | 'binaryData' | 'immutable'>;

/** Rejects changes to a ConfigMap or Secret that's marked `immutable`. */
function validateImmutableData(
  updated: DataFields,
  immutable: boolean | undefined,
  old: DataFields | undefined,
): FieldError[] {
  if (!old?.immutable) return [];
  const message = 'field is immutable when `immutable` is set';
  return [
    ...forbiddenIf(!immutable, 'immutable', message),
    ...(['data', 'binaryData'] as const)
      .filter((name) => name in updated && !deepEqual({ data: updated[name] }, { data: old[name] }))
      .map((name) => forbiddenValue(name, message)),
  ];
}
