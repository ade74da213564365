import type { FieldError, PodTemplate, PodTemplateSpec, ResourceStrategy } from 'course/kit';
import { validateAnnotations, validateLabels } from '../fields/metadata.ts';
import { defaultPodTemplate } from './default-pod-spec.ts';
import { forbiddenIf } from './rules.ts';
import { checkPodAnnotations, checkSameAppArmor } from './validate-annotations.ts';
import { checkPodSpec } from './validate-pod-spec.ts';

/** Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidatePodTemplate. */
export const podTemplateStrategy: Partial<ResourceStrategy> = {
  default: (object) => ({
    ...object,
    template: defaultPodTemplate((object as PodTemplate).template),
  }),
  validate: (object) => checkTemplate((object as PodTemplate).template ?? {}, {}, 'template'),
};

/** What is wrong with a template, whoever makes Pods of it. Upstream: ValidatePodTemplateSpec. */
export function checkTemplate(
  template: PodTemplateSpec,
  more?: Parameters<typeof checkPodSpec>[2],
  field = 'spec.template',
): FieldError[] {
  const { metadata = {}, spec = { containers: [] } } = template;
  const noGuests = 'ephemeral containers not allowed in pod template';
  return [
    ...validateLabels(`${field}.labels`, metadata.labels),
    ...validateAnnotations(`${field}.annotations`, metadata.annotations),
    ...checkPodAnnotations(`${field}.annotations`, template),
    ...checkPodSpec(`${field}.spec`, spec, more),
    ...checkSameAppArmor(`${field}.spec`, template),
    ...forbiddenIf(spec.ephemeralContainers?.length, `${field}.spec.ephemeralContainers`, noGuests),
  ];
}
