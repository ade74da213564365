import { fitsFormat } from '../../crd/validation/formats.ts';
import {
  dnsLabel,
  dnsSubdomain,
  labelValue,
  letterDnsLabel,
  qualifiedName,
  type TextFormat,
} from '../../defaults-and-validation/fields/text-formats.ts';
import { optional, Typed } from '../values.ts';
import { forEach, type Library } from './overload.ts';
import { readUrl } from './urls.ts';

const type = 'kubernetes.NamedFormat';

/** The beginning of a name can end with a dash. */
const prefix =
  (format: TextFormat): TextFormat =>
  (text) =>
    format(text.replace(/.-$/, 'a'));
const ofSchemas =
  (format: string, problem: string): TextFormat =>
  (text) =>
    fitsFormat(text, format) ? [] : [problem];

const formats: Readonly<Record<string, TextFormat>> = {
  dns1123Label: dnsLabel,
  dns1123Subdomain: dnsSubdomain,
  dns1035Label: letterDnsLabel,
  dns1123LabelPrefix: prefix(dnsLabel),
  dns1123SubdomainPrefix: prefix(dnsSubdomain),
  dns1035LabelPrefix: prefix(letterDnsLabel),
  qualifiedName,
  labelValue,
  uri: findUriProblems,
  uuid: ofSchemas('uuid', 'does not match the UUID format'),
  byte: ofSchemas('byte', 'invalid base64'),
  date: ofSchemas('date', 'invalid date'),
  datetime: ofSchemas('datetime', 'invalid datetime'),
};

/** `format.dns1123Label().validate(name)` has no value for a good name. Upstream: apiserver pkg/cel/library/format.go. */
export const formatFunctions: Library = {
  ...forEach(Object.keys(formats), (name) => ({
    [`format.${name}() ${type}`]: () => new Typed(type, name),
  })),
  [`format.named(string) optional_type<${type}>`]: (name: string) =>
    optional(Object.hasOwn(formats, name) ? new Typed(type, name) : undefined),
  [`.validate(${type}, string) optional_type<list<string>>`]: (
    { value }: Typed<string>,
    text: string,
  ) => {
    const problems = formats[value]!(text);
    return optional(problems.length > 0 ? problems : undefined);
  },
};

function findUriProblems(text: string): string[] {
  try {
    readUrl(text, '');
    return [];
  } catch (error) {
    return [(error as Error).message];
  }
}
