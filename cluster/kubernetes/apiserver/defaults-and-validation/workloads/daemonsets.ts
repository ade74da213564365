import { type DaemonSet, deepEqual, type Unstructured } from 'course/kit';
import type { ClusterStrategy } from '../cluster-strategy.ts';
import { validateNonNegativeFields } from '../fields/counts.ts';
import { defaultPodTemplate } from '../pods/default-pod-spec.ts';
import { validatePodTemplateSpec } from '../pods/pod-templates.ts';
import { defaultUpdateStrategy, validateDaemonSetUpdateStrategy } from './update-strategies.ts';
import {
  validateLongRunningTemplate,
  validateSelectorMatchesTemplate,
  validateSelectorUnchanged,
  validateWorkloadSelector,
} from './validate-template.ts';

/** This annotation is incremented whenever a DaemonSet's template changes. */
const templateGenerationAnnotation = 'deprecated.daemonset.template.generation';

/**
 * Upstream: SetDefaults_DaemonSet, ValidateDaemonSet and pkg/registry/apps/daemonset/strategy.go.
 */
export const daemonSetStrategy: Partial<ClusterStrategy> = {
  default: defaultDaemonSet,
  // Upstream's conversion between versions adds this annotation, so the writer owns it.
  defaultDecoded({ metadata, ...object }) {
    const annotations = { [templateGenerationAnnotation]: '0', ...metadata?.annotations };
    return defaultDaemonSet({ ...object, metadata: { ...metadata, annotations } });
  },
  admit(object, old) {
    const { metadata, spec } = object as DaemonSet;
    const previous = (old ?? object) as DaemonSet;
    const generation = Number(previous.metadata?.annotations?.[templateGenerationAnnotation]) || 1;
    const nextGeneration = deepEqual(spec?.template, previous.spec?.template)
      ? generation
      : generation + 1;
    const annotations = {
      ...metadata?.annotations,
      [templateGenerationAnnotation]: String(nextGeneration),
    };
    return { ...object, metadata: { ...metadata, annotations } };
  },
  validate(object, old) {
    const spec = (object as DaemonSet).spec!;
    const { selector, template } = spec;
    return [
      ...validateSelectorUnchanged(spec, old as DaemonSet | undefined),
      ...(selector ? validateWorkloadSelector(selector, 'daemonset') : []),
      ...validateSelectorMatchesTemplate(spec),
      ...validatePodTemplateSpec(template),
      ...validateLongRunningTemplate(template, 'DaemonSet'),
      ...validateNonNegativeFields('spec', spec, ['minReadySeconds']),
      ...validateDaemonSetUpdateStrategy(spec.updateStrategy),
      ...validateNonNegativeFields('spec', spec, ['revisionHistoryLimit']),
    ];
  },
};

function defaultDaemonSet(object: Unstructured): Unstructured {
  const { spec } = object as DaemonSet;
  const updateStrategy = defaultUpdateStrategy(spec?.updateStrategy, {
    maxSurge: 0,
    maxUnavailable: 1,
  });
  const template = defaultPodTemplate(spec?.template);
  return { ...object, spec: { revisionHistoryLimit: 10, ...spec, template, updateStrategy } };
}
