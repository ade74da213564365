import { invalid } from 'course/kit';
import { validateNonNegative } from '#apimachinery';
import { showScale, withScale } from '../../apiserver/catalog/scale.ts';
import type { ScalePaths } from '../../apiserver/crd/definition.ts';
import type { View } from '../api-call.ts';
import { track } from './track-fields.ts';

/** The size of a workload. */
export const workloadScale = customScale();

/** The size stands where the definition says. */
export function customScale(paths?: ScalePaths): View {
  return {
    show: (object) => showScale(object, paths),
    store(call, changed) {
      const { namespace, name } = call.info;
      const stored = call.registry.get(namespace, name);
      const { replicas } = (changed.spec ?? {}) as { replicas?: number };
      const errors = paths ? [] : validateNonNegative('spec.replicas', replicas);
      if (errors.length > 0) throw invalid({ group: 'autoscaling', kind: 'Scale' }, name, errors);
      const { resourceVersion = stored.metadata.resourceVersion } = changed.metadata ?? {};
      const scaled = withScale(stored, changed, paths);
      const metadata = { ...stored.metadata, resourceVersion };
      return call.registry.update(track(call, stored, { ...scaled, metadata }));
    },
  };
}
