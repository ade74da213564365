import type { ObjectMeta, Unstructured } from '../kubernetes.ts';

/** An object rendered from a chart's templates. */
export interface ReleaseObject extends Unstructured {
  readonly metadata: ObjectMeta;
}

/** The changes that an upgrade makes to a release's objects. */
export interface UpgradePlan {
  readonly created: readonly ReleaseObject[];
  /** The installed and desired versions of each object. */
  readonly changed: readonly { readonly from: ReleaseObject; readonly to: ReleaseObject }[];
  readonly deleted: readonly ReleaseObject[];
}
