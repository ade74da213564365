// Validation of a container's environment variables.
// Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidateEnv and ValidateEnvFrom.

import type {
  ConfigMapKeySelector,
  EnvFromSource,
  EnvVar,
  EnvVarSource,
  FieldError,
} from 'course/kit';
import { invalidValue } from '#apimachinery';
import { each, fields, optionalString, required, validString } from '../fields/rules.ts';
import { dataKey, dnsSubdomain, type TextFormat, variableName } from '../fields/text-formats.ts';
import { invalidIf, validateEach } from '../fields/validators.ts';
import { validateFieldRef, validateResourceFieldRef } from './validate-downward-api.ts';

const multipleSourcesMessage = 'may not have more than one field specified at a time';

const keyRef = fields<ConfigMapKeySelector>({
  name: validString(dnsSubdomain),
  key: required(optionalString(dataKey)),
});

const envVarSource = fields<EnvVarSource>({
  fieldRef: (path, selector) => (selector ? validateFieldRef(path, selector, 'variable') : []),
  resourceFieldRef: (path, selector) =>
    selector ? validateResourceFieldRef(path, selector, 'variable') : [],
  configMapKeyRef: keyRef,
  secretKeyRef: keyRef,
});

/** Validates a container's `env`. */
export const validateEnv = each(
  fields<EnvVar>({
    name: required(optionalString(variableName)),
    valueFrom: (path, from, { value }) =>
      from ? [...envVarSource(path, from), ...validateSourceCount(path, from, value)] : [],
  }),
);

function validateSourceCount(path: string, from: EnvVarSource, value?: string): FieldError[] {
  const count = Object.keys(from).length;
  const sources = '`fieldRef`, `resourceFieldRef`, `configMapKeyRef` or `secretKeyRef`';
  if (count === 0) return [invalidValue(path, '', `must specify one of: ${sources}`)];
  if (value) return [invalidValue(path, '', 'may not be specified when `value` is not empty')];
  return invalidIf(count > 1, path, '', multipleSourcesMessage);
}

/** Upstream validates these names as prefixes, so they may end with a dash. */
const namePrefix: TextFormat = (name) => dnsSubdomain(name.replace(/.-$/, 'a'));
const objectRef = fields<{ name?: string }>({ name: required(optionalString(namePrefix)) });
const envFromSource = fields<EnvFromSource>({
  prefix: optionalString(variableName),
  configMapRef: objectRef,
  secretRef: objectRef,
});

/** Validates a container's `envFrom`. */
export function validateEnvFrom(path: string, sources?: readonly EnvFromSource[]): FieldError[] {
  return validateEach(path, sources, (itemPath, from) => [
    ...envFromSource(itemPath, from),
    ...invalidIf(
      !from.configMapRef && !from.secretRef,
      path,
      '',
      'must specify one of: `configMapRef` or `secretRef`',
    ),
    ...invalidIf(from.configMapRef && from.secretRef, path, '', multipleSourcesMessage),
  ]);
}
