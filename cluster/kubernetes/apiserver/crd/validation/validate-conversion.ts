import type { FieldError } from 'course/kit';
import { validateEnum } from '#apimachinery';
import { invalidIf, requiredIf } from '../../defaults-and-validation/fields/validators.ts';
import type { Crd } from '../crd.ts';

const supportedReviewVersions = ['v1', 'v1beta1'];

/**
 * Validates a CRD's `spec.conversion`.
 * Upstream: apiextensions-apiserver pkg/apis/apiextensions/validation/validation.go,
 * ValidateCustomResourceConversion.
 */
export function validateConversion(conversion: Crd['spec']['conversion']): FieldError[] {
  if (!conversion) return [];
  const { strategy, webhook } = conversion;
  const errors = validateEnum('spec.conversion.strategy', strategy, ['None', 'Webhook']);
  if (errors.length > 0 || strategy === 'None') return errors;
  const { clientConfig, conversionReviewVersions: versions = [] } = webhook ?? {};
  const configPath = 'spec.conversion.webhookClientConfig';
  const versionsPath = 'spec.conversion.conversionReviewVersions';
  const hasSupportedVersion = versions.some((version) => supportedReviewVersions.includes(version));
  return [
    ...requiredIf(!clientConfig, configPath, 'required when strategy is set to Webhook'),
    ...requiredIf(
      clientConfig && Boolean(clientConfig.url) === Boolean(clientConfig.service),
      configPath,
      'exactly one of url or service is required',
    ),
    ...requiredIf(versions.length === 0, versionsPath),
    ...invalidIf(
      versions.length > 0 && !hasSupportedVersion,
      versionsPath,
      versions,
      `must include at least one of ${supportedReviewVersions.join(', ')}`,
    ),
  ];
}
