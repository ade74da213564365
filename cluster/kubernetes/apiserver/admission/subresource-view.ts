import type { Stored, Unstructured } from 'course/kit';
import { toScale, withScale } from '../catalog/scale.ts';
import type { ServedResource } from '../catalog/served-resource.ts';

/**
 * How plugins see an object that's written through a subresource, and which part of it they can
 * change.
 */
export interface SubresourceView {
  project(object: Unstructured): Unstructured;
  /** Returns the object with the plugins' changes to the view applied. */
  merge(object: Unstructured, changed: Unstructured): Unstructured;
}

/** The subresources that write an object's status. */
export const statusSubresources: readonly string[] = ['status', 'approval'];

const fullView: SubresourceView = { project: (object) => object, merge: (_, changed) => changed };
const statusView: SubresourceView = {
  ...fullView,
  merge: (object, { status }) => ({ ...object, status }),
};

/** Returns the view for a subresource. '' selects the whole object. */
export function getSubresourceView(
  { definition }: Partial<ServedResource>,
  subresource = '',
): SubresourceView {
  if (subresource !== 'scale')
    return statusSubresources.includes(subresource) ? statusView : fullView;
  const paths = definition?.subresources?.scale;
  return {
    project: (object) => toScale(object as Stored<Unstructured>, paths),
    merge: (object, scale) => withScale(object, scale, paths),
  };
}
