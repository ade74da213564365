import type { FieldError, ResourceStrategy } from 'course/kit';
import {
  forbiddenValue,
  invalidValue,
  requiredValue,
  validateEnum,
  validateString,
} from '#apimachinery';
import { mandatorySchemas } from '../../flow-control/bootstrap.ts';
import { dnsLabel, dnsSubdomain, type TextFormat } from '../fields/text-formats.ts';
import { errorIf, validateEach, validateRequiredString } from '../fields/validators.ts';
import { checkMandatory } from './mandatory.ts';

type Names = { readonly name?: string; readonly namespace?: string };
type Subject = { readonly kind?: string } & Partial<Record<SubjectField, Names>>;
type SubjectField = (typeof subjectFields)[keyof typeof subjectFields];
type List = 'verbs' | 'apiGroups' | 'resources' | 'namespaces' | 'nonResourceURLs';
type Requests = { readonly clusterScope?: boolean } & Partial<Record<List, readonly string[]>>;

interface Rule {
  readonly subjects?: readonly Subject[];
  readonly resourceRules?: readonly Requests[];
  readonly nonResourceRules?: readonly Requests[];
}

interface SchemaSpec {
  readonly matchingPrecedence?: number;
  readonly distinguisherMethod?: { readonly type?: string };
  readonly priorityLevelConfiguration?: Names;
  readonly rules?: readonly Rule[];
}

const subjectFields = { ServiceAccount: 'serviceAccount', User: 'user', Group: 'group' } as const;

const verbs = [
  'create',
  'delete',
  'deletecollection',
  'get',
  'list',
  'patch',
  'proxy',
  'update',
  'watch',
];

/** Upstream: kubernetes pkg/apis/flowcontrol/v1/defaults.go and validation/validation.go, ValidateFlowSchema. */
export const flowSchemaStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const spec = (object.spec ?? {}) as SchemaSpec;
    return { ...object, spec: { ...spec, matchingPrecedence: spec.matchingPrecedence || 1000 } };
  },
  validate({ metadata, spec = {} }) {
    const { matchingPrecedence: rank = 1000, distinguisherMethod: method } = spec as SchemaSpec;
    const { priorityLevelConfiguration: level, rules } = spec as SchemaSpec;
    const refuse = (why: string) => invalidValue('spec.matchingPrecedence', rank, why);
    const methods = ['ByNamespace', 'ByUser'];
    return [
      ...errorIf(rank < 0, refuse('must be a positive value')),
      ...errorIf(rank > 10_000, refuse('must not be greater than 10000')),
      ...errorIf(
        rank === 1 && metadata?.name !== 'exempt',
        refuse("only the schema named 'exempt' may have matchingPrecedence 1"),
      ),
      ...validateEnum('spec.distinguisherMethod.type', method && (method.type ?? ''), methods).map(
        (error) => ({ ...error, badValue: { Type: error.badValue } }),
      ),
      ...validateRequiredString(
        'spec.priorityLevelConfiguration.name',
        level?.name,
        dnsSubdomain,
        'must reference a priority level',
      ),
      ...validateEach('spec.rules', rules, checkRule),
      ...checkMandatory(mandatorySchemas, metadata?.name, spec as SchemaSpec),
    ];
  },
};

function checkRule(field: string, rule: Rule): FieldError[] {
  const { subjects = [], resourceRules = [], nonResourceRules = [] } = rule;
  return [
    ...errorIf(
      subjects.length === 0,
      requiredValue(`${field}.subjects`, 'subjects must contain at least one value'),
    ),
    ...validateEach(`${field}.subjects`, subjects, checkSubject),
    ...errorIf(
      resourceRules.length + nonResourceRules.length === 0,
      requiredValue(
        field,
        'at least one of resourceRules and nonResourceRules has to be non-empty',
      ),
    ),
    ...validateEach(`${field}.resourceRules`, resourceRules, checkResourceRule),
    ...validateEach(`${field}.nonResourceRules`, nonResourceRules, (at, requests) => [
      ...checkVerbs(`${at}.verbs`, requests.verbs),
      ...checkUrls(`${at}.nonResourceURLs`, requests.nonResourceURLs),
    ]),
  ];
}

function checkSubject(field: string, subject: Subject): FieldError[] {
  const { kind = '' } = subject;
  const unknown = validateEnum(`${field}.kind`, kind, Object.keys(subjectFields).sort());
  if (unknown.length > 0) return unknown;
  const ownFirst = Object.entries(subjectFields).sort(([a], [b]) => +(b === kind) - +(a === kind));
  return ownFirst.flatMap(([own, name]) => {
    const at = `${field}.${name}`;
    const says = (how: string) => `${name} is ${how} '${own}'`;
    const names = subject[name];
    if (own !== kind)
      return errorIf(names, forbiddenValue(at, says('forbidden when subject kind is not')));
    if (!names) return [requiredValue(at, says('required when subject kind is'))];
    if (name !== 'serviceAccount') return validateRequiredString(`${at}.name`, names.name);
    const why = 'must specify namespace for service account';
    return [
      ...validateRequiredString(`${at}.name`, names.name, orAll(dnsSubdomain)),
      ...validateRequiredString(`${at}.namespace`, names.namespace, dnsLabel, why),
    ];
  });
}

function orAll(format: TextFormat): TextFormat {
  return (text) => (text === '*' ? [] : format(text));
}

function checkResourceRule(field: string, requests: Requests): FieldError[] {
  const { apiGroups, resources, namespaces = [], clusterScope } = requests;
  const supply = (what: string) => `resource rules must supply at least one ${what}`;
  const noPlace = 'resource rules that are not cluster scoped must supply at least one namespace';
  const start = "each member of this list must be '*' or a DNS-1123 label; ";
  return [
    ...checkVerbs(`${field}.verbs`, requests.verbs),
    ...checkList(`${field}.apiGroups`, apiGroups, 'api groups', supply('api group')),
    ...checkList(`${field}.resources`, resources, 'resources', supply('resource')),
    ...(clusterScope && namespaces.length === 0
      ? []
      : checkList(`${field}.namespaces`, namespaces, 'namespaces', noPlace)),
    ...validateEach(`${field}.namespaces`, unlessAll(namespaces), (at, name) =>
      validateString(at, name, (text) => dnsLabel(text).map((why) => start + why)),
    ),
  ];
}

/** Beside `*`, the other entries are not looked at. */
function unlessAll(list: readonly string[]): readonly string[] {
  return list.includes('*') ? [] : list;
}

/** A list has an entry, and `*` stands alone. */
function checkList(field: string, list: readonly string[] = [], what: string, whyNeeded: string) {
  const alone = `if '*' is present, must not specify other ${what}`;
  return [
    ...errorIf(list.length === 0, requiredValue(field, whyNeeded)),
    ...errorIf(list.includes('*') && list.length > 1, invalidValue(field, list, alone)),
  ];
}

function checkVerbs(field: string, list: readonly string[] = []): FieldError[] {
  const unknown = unlessAll(list).find((verb) => !verbs.includes(verb));
  return [
    ...checkList(field, list, 'verbs', 'verbs must contain at least one value'),
    ...validateEnum(field, unknown, verbs).map((error) => ({ ...error, badValue: list })),
  ];
}

const urlRules: readonly (readonly [broken: RegExp, why: string])[] = [
  [/^$/, 'must not be empty'],
  [/^[^/]/, 'must start with slash'],
  [/ /, 'must not contain white-space'],
  [/\/\//, 'must not contain double slash'],
  [/\*.|[^/]\*/, 'wildcard can only do suffix matching'],
];

const urlPath: TextFormat = (text) =>
  urlRules
    .filter(([broken]) => broken.test(text))
    .map(([, why]) => why)
    .slice(0, 1);

function checkUrls(field: string, urls: readonly string[] = []): FieldError[] {
  return [
    ...checkList(
      field,
      urls,
      'non-resource URLs',
      'nonResourceURLs must contain at least one value',
    ),
    ...validateEach(field, unlessAll(urls), (at, url) => validateString(at, url, urlPath)),
  ];
}
