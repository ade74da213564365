import { invalid } from 'course/kit';
import { validateNonNegative } from '#apimachinery';
import { toScale, withScale } from '../../apiserver/catalog/scale.ts';
import type { ScalePaths } from '../../apiserver/crd/crd.ts';
import type { ObjectView } from '../api-call.ts';
import { updateManagedFields } from './managed-fields.ts';

/** The `scale` subresource of built-in workloads. */
export const workloadScaleView = createScaleView();

/**
 * Creates a `scale` subresource. For a custom resource, `paths` are the field paths from its CRD.
 */
export function createScaleView(paths?: ScalePaths): ObjectView {
  return {
    show: (object) => toScale(object, paths),
    store(call, changed) {
      const { namespace, name } = call.info;
      const stored = call.registry.get(namespace, name);
      const { replicas } = (changed.spec ?? {}) as { replicas?: number };
      const errors = paths ? [] : validateNonNegative('spec.replicas', replicas);
      if (errors.length > 0) throw invalid({ group: 'autoscaling', kind: 'Scale' }, name, errors);
      const { resourceVersion = stored.metadata.resourceVersion } = changed.metadata ?? {};
      const scaled = withScale(stored, changed, paths);
      const metadata = { ...stored.metadata, resourceVersion };
      return call.registry.update(updateManagedFields(call, stored, { ...scaled, metadata }));
    },
  };
}
