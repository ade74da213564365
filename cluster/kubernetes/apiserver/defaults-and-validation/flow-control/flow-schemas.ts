import type { FieldError, ResourceStrategy } from 'course/kit';
import type {
  FlowSchemaSpec,
  PolicyRulesWithSubjects,
  ResourcePolicyRule,
  ServiceAccountSubject,
  Subject,
} from 'kubernetes-types/flowcontrol/v1';
import { invalidValue, requiredValue, validateEnum, validateString } from '#apimachinery';
import { mandatorySchemas } from '../../flow-control/bootstrap.ts';
import { dnsLabel, dnsSubdomain, type TextFormat } from '../fields/text-formats.ts';
import {
  errorIf,
  forbiddenIf,
  invalidIf,
  requiredIf,
  validateEach,
  validateRequiredString,
} from '../fields/validators.ts';
import { validateMandatorySpec } from './mandatory.ts';

const subjectFields = { ServiceAccount: 'serviceAccount', User: 'user', Group: 'group' } as const;

const supportedVerbs = [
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

/**
 * Defaults and validates FlowSchemas, which assign requests to a priority level by their sender and
 * target.
 * Upstream: kubernetes pkg/apis/flowcontrol/v1/defaults.go and validation/validation.go,
 * ValidateFlowSchema.
 */
export const flowSchemaStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const spec = (object.spec ?? {}) as FlowSchemaSpec;
    return { ...object, spec: { ...spec, matchingPrecedence: spec.matchingPrecedence || 1000 } };
  },
  validate({ metadata, spec = {} }) {
    const { matchingPrecedence: precedence = 1000, distinguisherMethod: method } =
      spec as FlowSchemaSpec;
    const { priorityLevelConfiguration: level, rules } = spec as FlowSchemaSpec;
    const invalidPrecedence = (message: string) =>
      invalidValue('spec.matchingPrecedence', precedence, message);
    const methods = ['ByNamespace', 'ByUser'];
    return [
      ...errorIf(precedence < 0, invalidPrecedence('must be a positive value')),
      ...errorIf(precedence > 10_000, invalidPrecedence('must not be greater than 10000')),
      ...errorIf(
        precedence === 1 && metadata?.name !== 'exempt',
        invalidPrecedence("only the schema named 'exempt' may have matchingPrecedence 1"),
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
      ...validateEach('spec.rules', rules, validateRule),
      ...validateMandatorySpec(mandatorySchemas, metadata?.name, spec as FlowSchemaSpec),
    ];
  },
};

function validateRule(path: string, rule: PolicyRulesWithSubjects): FieldError[] {
  const { subjects = [], resourceRules = [], nonResourceRules = [] } = rule;
  return [
    ...requiredIf(
      subjects.length === 0,
      `${path}.subjects`,
      'subjects must contain at least one value',
    ),
    ...validateEach(`${path}.subjects`, subjects, validateSubject),
    ...requiredIf(
      resourceRules.length + nonResourceRules.length === 0,
      path,
      'at least one of resourceRules and nonResourceRules has to be non-empty',
    ),
    ...validateEach(`${path}.resourceRules`, resourceRules, validateResourceRule),
    ...validateEach(`${path}.nonResourceRules`, nonResourceRules, (itemPath, requestRule) => [
      ...validateVerbs(`${itemPath}.verbs`, requestRule.verbs),
      ...validateNonResourceUrls(`${itemPath}.nonResourceURLs`, requestRule.nonResourceURLs),
    ]),
  ];
}

function validateSubject(path: string, subject: Subject): FieldError[] {
  const { kind = '' } = subject;
  const kindErrors = validateEnum(`${path}.kind`, kind, Object.keys(subjectFields).sort());
  if (kindErrors.length > 0) return kindErrors;
  const matchingKindFirst = Object.entries(subjectFields).sort(
    ([a], [b]) => +(b === kind) - +(a === kind),
  );
  return matchingKindFirst.flatMap(([fieldKind, name]) => {
    const itemPath = `${path}.${name}`;
    const describe = (condition: string) => `${name} is ${condition} '${fieldKind}'`;
    const ref: Partial<ServiceAccountSubject> | undefined = subject[name];
    if (fieldKind !== kind)
      return forbiddenIf(ref, itemPath, describe('forbidden when subject kind is not'));
    if (!ref) return [requiredValue(itemPath, describe('required when subject kind is'))];
    if (name !== 'serviceAccount') return validateRequiredString(`${itemPath}.name`, ref.name);
    const message = 'must specify namespace for service account';
    return [
      ...validateRequiredString(`${itemPath}.name`, ref.name, allowWildcard(dnsSubdomain)),
      ...validateRequiredString(`${itemPath}.namespace`, ref.namespace, dnsLabel, message),
    ];
  });
}

function allowWildcard(format: TextFormat): TextFormat {
  return (text) => (text === '*' ? [] : format(text));
}

function validateResourceRule(path: string, requestRule: ResourcePolicyRule): FieldError[] {
  const { apiGroups, resources, namespaces = [], clusterScope } = requestRule;
  const requiredMessage = (noun: string) => `resource rules must supply at least one ${noun}`;
  const noNamespaceMessage =
    'resource rules that are not cluster scoped must supply at least one namespace';
  const prefix = "each member of this list must be '*' or a DNS-1123 label; ";
  return [
    ...validateVerbs(`${path}.verbs`, requestRule.verbs),
    ...validateWildcardList(
      `${path}.apiGroups`,
      apiGroups,
      'api groups',
      requiredMessage('api group'),
    ),
    ...validateWildcardList(
      `${path}.resources`,
      resources,
      'resources',
      requiredMessage('resource'),
    ),
    ...(clusterScope && namespaces.length === 0
      ? []
      : validateWildcardList(`${path}.namespaces`, namespaces, 'namespaces', noNamespaceMessage)),
    ...validateEach(`${path}.namespaces`, unlessWildcard(namespaces), (itemPath, name) =>
      validateString(itemPath, name, (text) => dnsLabel(text).map((message) => prefix + message)),
    ),
  ];
}

/** Returns the entries to validate individually: none if the list contains `*`. */
function unlessWildcard(list: readonly string[]): readonly string[] {
  return list.includes('*') ? [] : list;
}

/** Validates that a list isn't empty, and that `*` isn't combined with other entries. */
function validateWildcardList(
  path: string,
  list: readonly string[] = [],
  noun: string,
  emptyMessage: string,
) {
  const wildcardMessage = `if '*' is present, must not specify other ${noun}`;
  return [
    ...requiredIf(list.length === 0, path, emptyMessage),
    ...invalidIf(list.includes('*') && list.length > 1, path, list, wildcardMessage),
  ];
}

function validateVerbs(path: string, list: readonly string[] = []): FieldError[] {
  const unknownVerb = unlessWildcard(list).find((verb) => !supportedVerbs.includes(verb));
  return [
    ...validateWildcardList(path, list, 'verbs', 'verbs must contain at least one value'),
    ...validateEnum(path, unknownVerb, supportedVerbs).map((error) => ({
      ...error,
      badValue: list,
    })),
  ];
}

const urlRules: readonly (readonly [invalidPattern: RegExp, message: string])[] = [
  [/^$/, 'must not be empty'],
  [/^[^/]/, 'must start with slash'],
  [/ /, 'must not contain white-space'],
  [/\/\//, 'must not contain double slash'],
  [/\*.|[^/]\*/, 'wildcard can only do suffix matching'],
];

const urlPath: TextFormat = (text) =>
  urlRules
    .filter(([invalidPattern]) => invalidPattern.test(text))
    .map(([, message]) => message)
    .slice(0, 1);

function validateNonResourceUrls(path: string, urls: readonly string[] = []): FieldError[] {
  return [
    ...validateWildcardList(
      path,
      urls,
      'non-resource URLs',
      'nonResourceURLs must contain at least one value',
    ),
    ...validateEach(path, unlessWildcard(urls), (itemPath, url) =>
      validateString(itemPath, url, urlPath),
    ),
  ];
}
