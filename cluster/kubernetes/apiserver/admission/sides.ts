import type { Stored, Unstructured } from 'course/kit';
import { showScale, withScale } from '../catalog/scale.ts';
import type { ServedResource } from '../catalog/served-resource.ts';

/** What plugins see of an object that is written through a subresource, and what they can change. */
export interface Side {
  show(object: Unstructured): Unstructured;
  /** The object with what plugins have made of what they saw. */
  take(object: Unstructured, changed: Unstructured): Unstructured;
}

/** The subresources through which the status is written. */
export const statusSubresources: readonly string[] = ['status', 'approval'];

const whole: Side = { show: (object) => object, take: (_, changed) => changed };
const ofStatus: Side = { ...whole, take: (object, { status }) => ({ ...object, status }) };

/** The side of a resource that a subresource means; '' is the object itself. */
export function findSide({ definition }: Partial<ServedResource>, subresource = ''): Side {
  if (subresource !== 'scale') return statusSubresources.includes(subresource) ? ofStatus : whole;
  const paths = definition?.subresources?.scale;
  return {
    show: (object) => showScale(object as Stored<Unstructured>, paths),
    take: (object, scale) => withScale(object, scale, paths),
  };
}
