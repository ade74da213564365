import type { FieldError } from 'course/kit';
import { invalidValue, requiredValue, validateEnum } from '#apimachinery';
import type { Crd } from '../crd.ts';

const known = ['v1', 'v1beta1'];

/** Upstream: apiextensions-apiserver pkg/apis/apiextensions/validation/validation.go, ValidateCustomResourceConversion. */
export function checkConversion(conversion: Crd['spec']['conversion']): FieldError[] {
  if (!conversion) return [];
  const { strategy, webhook } = conversion;
  const wrong = validateEnum('spec.conversion.strategy', strategy, ['None', 'Webhook']);
  if (wrong.length > 0 || strategy === 'None') return wrong;
  const { clientConfig, conversionReviewVersions: versions = [] } = webhook ?? {};
  const [config, reviews] = [
    'spec.conversion.webhookClientConfig',
    'spec.conversion.conversionReviewVersions',
  ];
  const isUsable = versions.some((version) => known.includes(version));
  return [
    ...(clientConfig ? [] : [requiredValue(config, 'required when strategy is set to Webhook')]),
    ...(clientConfig && Boolean(clientConfig.url) === Boolean(clientConfig.service)
      ? [requiredValue(config, 'exactly one of url or service is required')]
      : []),
    ...(versions.length === 0 ? [requiredValue(reviews)] : []),
    ...(versions.length > 0 && !isUsable
      ? [invalidValue(reviews, versions, `must include at least one of ${known.join(', ')}`)]
      : []),
  ];
}
