import type { FieldError, Pod, Stored, Unstructured } from 'course/kit';
import { toScale, withScale } from '../catalog/scale.ts';
import type { ServedResource } from '../catalog/served-resource.ts';
import {
  dropNonResizeUpdates,
  validatePodResize,
} from '../defaults-and-validation/pods/validate-pod-resize.ts';

/**
 * How plugins see an object that's written through a subresource, and which part of it they can
 * change.
 */
export interface SubresourceView {
  project(object: Unstructured): Unstructured;
  /** Returns the object with the plugins' changes to the view applied. */
  merge(object: Unstructured, changed: Unstructured): Unstructured;
  /** Replaces the resource's own validation. */
  validate?(object: Unstructured, old?: Unstructured): FieldError[];
}

/** The subresources that write an object's status. */
export const statusSubresources: readonly string[] = ['status', 'approval'];

const fullView: SubresourceView = { project: (object) => object, merge: (_, changed) => changed };
const statusView: SubresourceView = {
  ...fullView,
  merge: (object, { status }) => ({ ...object, status }),
};
const resizeView: SubresourceView = {
  ...fullView,
  merge: (object, changed) => ({ ...dropNonResizeUpdates(changed as Pod, object as Pod) }),
  validate: (object, old) => validatePodResize(object as Pod, old as Pod),
};

/** Returns the view for a subresource. '' selects the whole object. */
export function getSubresourceView(
  { definition }: Partial<ServedResource>,
  subresource = '',
): SubresourceView {
  if (subresource === 'resize') return resizeView;
  if (subresource !== 'scale')
    return statusSubresources.includes(subresource) ? statusView : fullView;
  const paths = definition?.subresources?.scale;
  return {
    project: (object) => toScale(object as Stored<Unstructured>, paths),
    merge: (object, scale) => withScale(object, scale, paths),
  };
}
