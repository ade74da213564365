import type { APIService, ResourceStrategy } from 'course/kit';
import { invalidValue } from '#apimachinery';

const local = {
  type: 'Available',
  status: 'True',
  reason: 'Local',
  message: 'Local APIServices are always available',
};

/**
 * What the apiserver serves itself is available at once. Settled by kube-aggregator pkg/apis/apiregistration/validation/validation.go
 * and helpers.go.
 */
export const apiServiceStrategy: Partial<ResourceStrategy> = {
  admit(object) {
    const { spec } = object as unknown as APIService;
    return spec?.service ? object : { ...object, status: { conditions: [local] } };
  },
  validate(object) {
    const { metadata, spec } = object as unknown as APIService;
    const { group = '', version = '' } = spec ?? {};
    const name = metadata?.name ?? '';
    const correct = `${version}.${group}`;
    const detail = `must be \`spec.version+"."+spec.group\`: ${JSON.stringify(correct)}`;
    return name === correct ? [] : [invalidValue('metadata.name', name, detail)];
  },
};
