import { badRequest, invalid, type Stored, type Unstructured } from 'course/kit';
import { validateNonNegative } from '#apimachinery';
import { missingReplicas, toScale, withScale } from '../../apiserver/catalog/scale.ts';
import type { ScalePaths } from '../../apiserver/crd/crd.ts';
import { readPath } from '../../apiserver/crd/scale-paths.ts';
import { toFieldSet } from '../../objects/apply/fields/field-set.ts';
import { withParentOwners, withScaleOwners } from '../../objects/apply/scale-owners.ts';
import { internalError } from '../../objects/server-errors.ts';
import type { ApiCall } from '../api-call.ts';

/** The form in which a request reads and writes its object: as it is, or as a Scale. */
export interface ObjectView {
  /** Converts a stored object to what the client sees. */
  show(stored: Stored<Unstructured>): Stored<Unstructured>;
  /** Converts a stored object to what a write starts from. */
  open(stored: Stored<Unstructured>): Unstructured;
  /** Converts the result of a write back to a whole object. Throws ApiError 400 or 422. */
  close(changed: Unstructured, stored: Stored<Unstructured>): Unstructured;
}

const wholeView: ObjectView = {
  show: (stored) => stored,
  open: (stored) => stored,
  close: (changed) => changed,
};

/** Returns the view for a request's subresource. */
export function findView({ info, resource }: ApiCall): ObjectView {
  if (info.subresource !== 'scale') return wholeView;
  return createScaleView(resource.definition?.subresources?.scale);
}

/** For a custom resource, `paths` are the field paths from its CRD. */
function createScaleView(paths: ScalePaths | undefined): ObjectView {
  const path = paths?.specReplicasPath ?? '.spec.replicas';
  const field = toFieldSet(path.slice(1));
  return {
    show(stored) {
      if (paths && readPath(stored, path) === undefined)
        throw internalError(`the spec replicas field ${JSON.stringify(path)} does not exist`);
      return toScale(stored, paths);
    },
    open: (stored) => withScaleOwners(toScale(stored, paths), stored, field),
    close(scale, stored) {
      const replicas = readPath(scale, '.spec.replicas') as number | undefined;
      if (paths && replicas === missingReplicas)
        throw badRequest(`the spec replicas field ${JSON.stringify(path)} cannot be empty`);
      const errors = paths ? [] : validateNonNegative('spec.replicas', replicas);
      if (errors.length > 0)
        throw invalid({ group: 'autoscaling', kind: 'Scale' }, stored.metadata.name, errors);
      const resourceVersion = scale.metadata?.resourceVersion ?? stored.metadata.resourceVersion;
      const metadata = { ...stored.metadata, resourceVersion };
      return withParentOwners({ ...withScale(stored, scale, paths), metadata }, scale, field);
    },
  };
}
