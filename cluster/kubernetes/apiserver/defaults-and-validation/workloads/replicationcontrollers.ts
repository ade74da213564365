import type { FieldError, ReplicationController, ResourceStrategy, StringMap } from 'course/kit';
import { requiredValue } from '#apimachinery';
import { validateNonNegativeFields } from '../fields/counts.ts';
import { requiredIf } from '../fields/validators.ts';
import { defaultPodTemplate } from '../pods/default-pod-spec.ts';
import { validatePodTemplateSpec } from '../pods/pod-templates.ts';
import {
  validateLongRunningTemplate,
  validateSelectorMatchesTemplate,
} from './validate-template.ts';

type Spec = NonNullable<ReplicationController['spec']>;

/** Upstream: SetDefaults_ReplicationController and ValidateReplicationControllerSpec. */
export const replicationControllerStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec, metadata } = object as ReplicationController;
    const labels = spec?.template?.metadata?.labels;
    return {
      ...object,
      metadata: { ...metadata, ...(labels && isEmpty(metadata?.labels) && { labels }) },
      spec: {
        replicas: 1,
        ...spec,
        ...(labels && isEmpty(spec?.selector) && { selector: labels }),
        ...(spec?.template && { template: defaultPodTemplate(spec.template) }),
      },
    };
  },
  validate(object) {
    const spec = (object as ReplicationController).spec!;
    return [
      ...validateNonNegativeFields('spec', spec, ['minReadySeconds']),
      ...requiredIf(isEmpty(spec.selector), 'spec.selector'),
      ...validateNonNegativeFields('spec', spec, ['replicas']),
      ...validateSelectedTemplate(spec),
    ];
  },
};

function validateSelectedTemplate({ selector = {}, template }: Spec): FieldError[] {
  if (!template) return [requiredValue('spec.template')];
  const labels = template.metadata?.labels ?? {};
  const matchesSelector = Object.entries(selector).every(([key, value]) => labels[key] === value);
  return [
    ...(matchesSelector ? [] : validateSelectorMatchesTemplate({ template })),
    ...validatePodTemplateSpec(template),
    ...validateLongRunningTemplate(template, 'ReplicationController'),
  ];
}

function isEmpty(labels: StringMap = {}): boolean {
  return Object.keys(labels).length === 0;
}
