import type {
  FieldError,
  MutatingWebhookConfiguration,
  ResourceStrategy,
  Webhook,
} from 'course/kit';
import { checkChoice, invalidValue, requiredValue } from '#apimachinery';
import type { ExpressionBook } from '../admission/cel/expression-book.ts';
import { requestVariables } from '../admission/cel/request-values.ts';
import { checkRule } from './policies/match-resources.ts';
import { checkConditions } from './policies/validate-expression.ts';

/** Settled by kubernetes pkg/apis/admissionregistration/v1/defaults.go and validation/validation.go. */
export const webhookStrategy = (book: ExpressionBook): Partial<ResourceStrategy> => ({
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
      const { rules = [], matchConditions } = each;
      return [
        ...checkWebhook(field, each),
        ...rules.flatMap((rule, j) => checkRule(`${field}.rules[${j}]`, rule)),
        ...checkConditions(book, `${field}.matchConditions`, matchConditions, requestVariables),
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
  const { name = '', clientConfig, sideEffects, failurePolicy, admissionReviewVersions } = webhook;
  const { url, service } = clientConfig;
  const { timeoutSeconds = 10, reinvocationPolicy } = webhook;
  const isOutOfRange = timeoutSeconds < 1 || timeoutSeconds > 30;
  return [
    ...(name.split('.').length < 3
      ? [
          invalidValue(
            `${field}.name`,
            name,
            'should be a domain with at least three segments separated by dots',
          ),
        ]
      : []),
    ...((url === undefined) === (service === undefined)
      ? [requiredValue(`${field}.clientConfig`, 'exactly one of url or service is required')]
      : []),
    ...(url !== undefined && !url.startsWith('https://')
      ? [invalidValue(`${field}.clientConfig.url`, url, "'https' is the only allowed URL scheme")]
      : []),
    ...(admissionReviewVersions?.length
      ? []
      : [requiredValue(`${field}.admissionReviewVersions`, 'must specify one of v1, v1beta1')]),
    ...(sideEffects === undefined
      ? [requiredValue(`${field}.sideEffects`, 'must specify one of None, NoneOnDryRun')]
      : checkChoice(`${field}.sideEffects`, sideEffects, ['None', 'NoneOnDryRun'])),
    ...checkChoice(`${field}.failurePolicy`, failurePolicy, ['Fail', 'Ignore']),
    ...checkChoice(`${field}.reinvocationPolicy`, reinvocationPolicy, ['IfNeeded', 'Never']),
    ...(isOutOfRange
      ? [
          invalidValue(
            `${field}.timeoutSeconds`,
            timeoutSeconds,
            'the timeout value must be between 1 and 30 seconds',
          ),
        ]
      : []),
  ];
}
