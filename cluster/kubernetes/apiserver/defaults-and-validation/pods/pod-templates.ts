import type { FieldError, PodTemplate, PodTemplateSpec, ResourceStrategy } from 'course/kit';
import { validateAnnotations, validateLabels } from '../fields/metadata.ts';
import { forbiddenIf } from '../fields/validators.ts';
import { defaultPodTemplate } from './default-pod-spec.ts';
import { validateAppArmorMatch, validatePodSpecificAnnotations } from './validate-annotations.ts';
import { validatePodSpec } from './validate-pod-spec.ts';

/**
 * The strategy for PodTemplates.
 * Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidatePodTemplate.
 */
export const podTemplateStrategy: Partial<ResourceStrategy> = {
  default: (object) => ({
    ...object,
    template: defaultPodTemplate((object as PodTemplate).template),
  }),
  validate: (object) =>
    validatePodTemplateSpec((object as PodTemplate).template ?? {}, {}, 'template'),
};

/**
 * Validates a Pod template with the rules that all workloads share.
 * Upstream: ValidatePodTemplateSpec.
 */
export function validatePodTemplateSpec(
  template: PodTemplateSpec,
  options?: Parameters<typeof validatePodSpec>[2],
  path = 'spec.template',
): FieldError[] {
  const { metadata = {}, spec = { containers: [] } } = template;
  const ephemeralMessage = 'ephemeral containers not allowed in pod template';
  return [
    ...validateLabels(`${path}.labels`, metadata.labels),
    ...validateAnnotations(`${path}.annotations`, metadata.annotations),
    ...validatePodSpecificAnnotations(`${path}.annotations`, template),
    ...validatePodSpec(`${path}.spec`, spec, options),
    ...validateAppArmorMatch(`${path}.spec`, template),
    ...forbiddenIf(
      spec.ephemeralContainers?.length,
      `${path}.spec.ephemeralContainers`,
      ephemeralMessage,
    ),
  ];
}
