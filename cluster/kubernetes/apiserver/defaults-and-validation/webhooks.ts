import type {
  FieldError,
  MutatingWebhookConfiguration,
  ResourceStrategy,
  Webhook,
} from 'course/kit';
import { invalidValue, requiredValue, validateEnum, validateString } from '#apimachinery';
import type { ExpressionCompiler } from '../admission/cel/expression-compiler.ts';
import { requestVariables } from '../admission/cel/request-values.ts';
import { reviewVersions } from '../admission/webhooks/admission-review.ts';
import { validateLabelSelector } from './fields/selectors.ts';
import { dns1035Label, dnsSubdomain } from './fields/text-formats.ts';
import { duplicateIf, invalidIf } from './fields/validators.ts';
import { validateRuleWithOperations } from './policies/match-resources.ts';
import { validateMatchConditions } from './policies/validate-expression.ts';
import { validateClientConfig } from './webhook-client-config.ts';

/**
 * Creates the strategy for mutating and validating webhook configurations.
 * Upstream: kubernetes pkg/apis/admissionregistration/v1/defaults.go and validation/validation.go.
 */
export const webhookStrategy = (compiler: ExpressionCompiler): Partial<ResourceStrategy> => ({
  default(object) {
    const { webhooks = [], ...configuration } = object as MutatingWebhookConfiguration;
    const isMutating = object.kind === 'MutatingWebhookConfiguration';
    const defaulted = webhooks.map((webhook) => defaultWebhook(webhook, isMutating));
    return { ...configuration, webhooks: defaulted } as typeof object;
  },
  validate(object) {
    const { webhooks = [] } = object as MutatingWebhookConfiguration;
    return webhooks.flatMap((webhook, i) => {
      const path = `webhooks[${i}]`;
      const { name, matchConditions, admissionReviewVersions } = webhook;
      const isDuplicate = name && webhooks.findIndex((other) => other.name === name) < i;
      return [
        ...validateWebhook(path, webhook),
        ...validateMatchConditions(
          compiler,
          `${path}.matchConditions`,
          matchConditions,
          requestVariables,
        ),
        ...validateReviewVersions(`${path}.admissionReviewVersions`, admissionReviewVersions),
        ...duplicateIf(isDuplicate, `${path}.name`, name),
      ];
    });
  },
});

function defaultWebhook(webhook: Webhook, isMutating: boolean): Webhook {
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

function validateWebhook(path: string, webhook: Webhook): FieldError[] {
  const { name, rules = [], sideEffects, timeoutSeconds = 10 } = webhook;
  const timeoutMessage = 'the timeout value must be between 1 and 30 seconds';
  return [
    ...validateWebhookName(`${path}.name`, name),
    ...rules.flatMap((rule, i) => validateRuleWithOperations(`${path}.rules[${i}]`, rule)),
    ...validateEnum(`${path}.failurePolicy`, webhook.failurePolicy, ['Fail', 'Ignore']),
    ...validateEnum(`${path}.matchPolicy`, webhook.matchPolicy, ['Equivalent', 'Exact']),
    ...(sideEffects === undefined
      ? [requiredValue(`${path}.sideEffects`, 'must specify one of None, NoneOnDryRun')]
      : validateEnum(`${path}.sideEffects`, sideEffects, ['None', 'NoneOnDryRun'])),
    ...invalidIf(
      timeoutSeconds < 1 || timeoutSeconds > 30,
      `${path}.timeoutSeconds`,
      timeoutSeconds,
      timeoutMessage,
    ),
    ...validateLabelSelector(`${path}.namespaceSelector`, webhook.namespaceSelector),
    ...validateLabelSelector(`${path}.objectSelector`, webhook.objectSelector),
    ...validateEnum(`${path}.reinvocationPolicy`, webhook.reinvocationPolicy, [
      'IfNeeded',
      'Never',
    ]),
    ...validateClientConfig(`${path}.clientConfig`, webhook.clientConfig),
  ];
}

function validateWebhookName(path: string, name = ''): FieldError[] {
  if (!name) return [requiredValue(path)];
  const tooShort =
    name.split('.').length < 3
      ? 'should be a domain with at least three segments separated by dots'
      : '';
  const problem = dnsSubdomain(name).join(',') || tooShort;
  return invalidIf(problem, path, name, problem);
}

function validateReviewVersions(path: string, versions: readonly string[] = []): FieldError[] {
  const supported = reviewVersions.join(', ');
  if (versions.length === 0) return [requiredValue(path, `must specify one of ${supported}`)];
  const errors = versions.flatMap((each, i) =>
    versions.indexOf(each) < i
      ? invalidValue(`${path}[${i}]`, each, 'duplicate version')
      : validateString(`${path}[${i}]`, each, dns1035Label),
  );
  if (versions.some((each) => reviewVersions.includes(each))) return errors;
  return [...errors, invalidValue(path, versions, `must include at least one of ${supported}`)];
}
