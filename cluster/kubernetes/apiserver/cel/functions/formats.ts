import { matchesFormat } from '../../crd/validation/formats.ts';
import {
  dns1035Label,
  dnsLabel,
  dnsSubdomain,
  labelValue,
  qualifiedName,
  type TextFormat,
} from '../../defaults-and-validation/fields/text-formats.ts';
import { optional, TypedValue } from '../values.ts';
import { defineEach, type Library } from './overload.ts';
import { parseUrl } from './urls.ts';

const formatTypeName = 'kubernetes.NamedFormat';

/** Adapts a name format for prefixes, which may end with a dash. */
const asPrefix =
  (format: TextFormat): TextFormat =>
  (text) =>
    format(text.replace(/.-$/, 'a'));
const fromSchemaFormat =
  (format: string, problem: string): TextFormat =>
  (text) =>
    matchesFormat(text, format) ? [] : [problem];

const formats: Readonly<Record<string, TextFormat>> = {
  dns1123Label: dnsLabel,
  dns1123Subdomain: dnsSubdomain,
  dns1035Label,
  dns1123LabelPrefix: asPrefix(dnsLabel),
  dns1123SubdomainPrefix: asPrefix(dnsSubdomain),
  dns1035LabelPrefix: asPrefix(dns1035Label),
  qualifiedName,
  labelValue,
  uri: validateUri,
  uuid: fromSchemaFormat('uuid', 'does not match the UUID format'),
  byte: fromSchemaFormat('byte', 'invalid base64'),
  date: fromSchemaFormat('date', 'invalid date'),
  datetime: fromSchemaFormat('datetime', 'invalid datetime'),
};

/**
 * The named formats library. `format.dns1123Label().validate(name)` returns an empty optional for a
 * valid name.
 * Upstream: apiserver pkg/cel/library/format.go.
 */
export const formatFunctions: Library = {
  ...defineEach(Object.keys(formats), (name) => ({
    [`format.${name}() ${formatTypeName}`]: () => new TypedValue(formatTypeName, name),
  })),
  [`format.named(string) optional_type<${formatTypeName}>`]: (name: string) =>
    optional(Object.hasOwn(formats, name) ? new TypedValue(formatTypeName, name) : undefined),
  [`.validate(${formatTypeName}, string) optional_type<list<string>>`]: (
    { value }: TypedValue<string>,
    text: string,
  ) => {
    const problems = formats[value]!(text);
    return optional(problems.length > 0 ? problems : undefined);
  },
};

function validateUri(text: string): string[] {
  try {
    parseUrl(text, '');
    return [];
  } catch (error) {
    return [(error as Error).message];
  }
}
