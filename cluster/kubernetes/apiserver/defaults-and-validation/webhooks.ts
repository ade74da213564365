import type {
  FieldError,
  MutatingWebhookConfiguration,
  ResourceStrategy,
  Webhook,
} from 'course/kit';
import {
  duplicateValue,
  invalidValue,
  requiredValue,
  validateEnum,
  validateString,
} from '#apimachinery';
import type { ExpressionCompiler } from '../admission/cel/expression-compiler.ts';
import { requestVariables } from '../admission/cel/request-values.ts';
import { reviewVersions } from '../admission/webhooks/admission-review.ts';
import { checkSelector } from './fields/selectors.ts';
import { dnsSubdomain, letterDnsLabel } from './fields/text-formats.ts';
import { validateRuleWithOperations } from './policies/match-resources.ts';
import { validateMatchConditions } from './policies/validate-expression.ts';
import { checkClientConfig } from './webhook-address.ts';

/** Upstream: kubernetes pkg/apis/admissionregistration/v1/defaults.go and validation/validation.go. */
export const webhookStrategy = (compiler: ExpressionCompiler): Partial<ResourceStrategy> => ({
  default(object) {
    const { webhooks = [], ...configuration } = object as MutatingWebhookConfiguration;
    const isMutating = object.kind === 'MutatingWebhookConfiguration';
    const filled = webhooks.map((each) => fill(each, isMutating));
    return { ...configuration, webhooks: filled } as typeof object;
  },
  validate(object) {
    const { webhooks = [] } = object as MutatingWebhookConfiguration;
    return webhooks.flatMap((each, i) => {
      const field = `webhooks[${i}]`;
      const { name, matchConditions, admissionReviewVersions } = each;
      const isRepeated = name && webhooks.findIndex((other) => other.name === name) < i;
      return [
        ...checkWebhook(field, each),
        ...validateMatchConditions(
          compiler,
          `${field}.matchConditions`,
          matchConditions,
          requestVariables,
        ),
        ...checkVersions(`${field}.admissionReviewVersions`, admissionReviewVersions),
        ...(isRepeated ? [duplicateValue(`${field}.name`, name)] : []),
      ];
    });
  },
});

function fill(webhook: Webhook, isMutating: boolean): Webhook {
  const { clientConfig, rules = [] } = webhook;
  const { service } = clientConfig ?? {};
  return {
    failurePolicy: 'Fail',
    matchPolicy: 'Equivalent',
    namespaceSelector: {},
    objectSelector: {},
    timeoutSeconds: 10,
    ...(isMutating && { reinvocationPolicy: 'Never' }),
    ...webhook,
    rules: rules.map((rule) => ({ scope: '*', ...rule })),
    clientConfig: { ...clientConfig, ...(service && { service: { port: 443, ...service } }) },
  };
}

function checkWebhook(field: string, webhook: Webhook): FieldError[] {
  const { name, rules = [], sideEffects, timeoutSeconds = 10 } = webhook;
  const range = 'the timeout value must be between 1 and 30 seconds';
  return [
    ...checkName(`${field}.name`, name),
    ...rules.flatMap((rule, i) => validateRuleWithOperations(`${field}.rules[${i}]`, rule)),
    ...validateEnum(`${field}.failurePolicy`, webhook.failurePolicy, ['Fail', 'Ignore']),
    ...validateEnum(`${field}.matchPolicy`, webhook.matchPolicy, ['Equivalent', 'Exact']),
    ...(sideEffects === undefined
      ? [requiredValue(`${field}.sideEffects`, 'must specify one of None, NoneOnDryRun')]
      : validateEnum(`${field}.sideEffects`, sideEffects, ['None', 'NoneOnDryRun'])),
    ...(timeoutSeconds < 1 || timeoutSeconds > 30
      ? [invalidValue(`${field}.timeoutSeconds`, timeoutSeconds, range)]
      : []),
    ...checkSelector(`${field}.namespaceSelector`, webhook.namespaceSelector),
    ...checkSelector(`${field}.objectSelector`, webhook.objectSelector),
    ...validateEnum(`${field}.reinvocationPolicy`, webhook.reinvocationPolicy, [
      'IfNeeded',
      'Never',
    ]),
    ...checkClientConfig(`${field}.clientConfig`, webhook.clientConfig),
  ];
}

function checkName(field: string, name = ''): FieldError[] {
  if (!name) return [requiredValue(field)];
  const tooShort =
    name.split('.').length < 3
      ? 'should be a domain with at least three segments separated by dots'
      : '';
  const problem = dnsSubdomain(name).join(',') || tooShort;
  return problem ? [invalidValue(field, name, problem)] : [];
}

function checkVersions(field: string, versions: readonly string[] = []): FieldError[] {
  const known = reviewVersions.join(', ');
  if (versions.length === 0) return [requiredValue(field, `must specify one of ${known}`)];
  const ofEach = versions.flatMap((each, i) =>
    versions.indexOf(each) < i
      ? invalidValue(`${field}[${i}]`, each, 'duplicate version')
      : validateString(`${field}[${i}]`, each, letterDnsLabel),
  );
  if (versions.some((each) => reviewVersions.includes(each))) return ofEach;
  return [...ofEach, invalidValue(field, versions, `must include at least one of ${known}`)];
}
