import type { ResourceClaimObject, ResourceClaimTemplate, ResourceStrategy } from 'course/kit';
import { defaultClaimSpec } from './default-claim.ts';

export const resourceClaimStrategy: Partial<ResourceStrategy> = {
  default: (object) => ({
    ...object,
    spec: defaultClaimSpec((object as unknown as ResourceClaimObject).spec),
  }),
};

export const claimTemplateStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec } = object as Partial<ResourceClaimTemplate>;
    return { ...object, spec: { ...spec, spec: defaultClaimSpec(spec?.spec) } };
  },
};
