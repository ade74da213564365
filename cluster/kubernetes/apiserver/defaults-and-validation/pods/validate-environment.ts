// Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidateEnv and ValidateEnvFrom.
import type {
  ConfigMapKeySelector,
  EnvFromSource,
  EnvVar,
  EnvVarSource,
  FieldError,
} from 'course/kit';
import { invalidValue } from '#apimachinery';
import { dataKey, dnsSubdomain, type TextFormat, variableName } from '../fields/text-formats.ts';
import { each, fields, givenText, invalidIf, required, text } from './rules.ts';
import { checkFieldRef, checkResourceRef } from './validate-downward-api.ts';

const onlyOne = 'may not have more than one field specified at a time';

const keyRef = fields<ConfigMapKeySelector>({
  name: givenText(dnsSubdomain),
  key: required(text(dataKey)),
});

const source = fields<EnvVarSource>({
  fieldRef: (field, selector) => (selector ? checkFieldRef(field, selector, 'variable') : []),
  resourceFieldRef: (field, selector) =>
    selector ? checkResourceRef(field, selector, 'variable') : [],
  configMapKeyRef: keyRef,
  secretKeyRef: keyRef,
});

/** What is wrong with a container's `env`. */
export const checkVariables = each(
  fields<EnvVar>({
    name: required(text(variableName)),
    valueFrom: (field, from, { value }) =>
      from ? [...source(field, from), ...checkSourceCount(field, from, value)] : [],
  }),
);

function checkSourceCount(field: string, from: EnvVarSource, value?: string): FieldError[] {
  const count = Object.keys(from).length;
  const sources = '`fieldRef`, `resourceFieldRef`, `configMapKeyRef` or `secretKeyRef`';
  if (count === 0) return [invalidValue(field, '', `must specify one of: ${sources}`)];
  if (value) return [invalidValue(field, '', 'may not be specified when `value` is not empty')];
  return invalidIf(count > 1, field, '', onlyOne);
}

/** Upstream reads these names as the beginning of a name, which may end with a dash. */
const nameStart: TextFormat = (name) => dnsSubdomain(name.replace(/.-$/, 'a'));
const wholeRef = fields<{ name?: string }>({ name: required(text(nameStart)) });
const wholeSource = fields<EnvFromSource>({
  prefix: text(variableName),
  configMapRef: wholeRef,
  secretRef: wholeRef,
});

/** What is wrong with a container's `envFrom`. */
export function checkVariableSources(
  field: string,
  sources?: readonly EnvFromSource[],
): FieldError[] {
  return each<EnvFromSource>((at, from) => [
    ...wholeSource(at, from),
    ...invalidIf(
      !from.configMapRef && !from.secretRef,
      field,
      '',
      'must specify one of: `configMapRef` or `secretRef`',
    ),
    ...invalidIf(from.configMapRef && from.secretRef, field, '', onlyOne),
  ])(field, sources);
}
