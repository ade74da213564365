import type { PodTemplate, ResourceStrategy } from 'course/kit';
import { checkTemplate } from '../workloads/validate-template.ts';
import { fillTemplate } from './default-pod-spec.ts';

/** Settled by kubernetes pkg/apis/core/validation/validation.go, ValidatePodTemplate. */
export const podTemplateStrategy: Partial<ResourceStrategy> = {
  default: (object) => ({ ...object, template: fillTemplate((object as PodTemplate).template) }),
  validate: (object) => checkTemplate((object as PodTemplate).template ?? {}, {}, 'template'),
};
