import { type DaemonSet, deepEqual, type ResourceStrategy } from 'course/kit';
import { checkCounts } from '../fields/counts.ts';
import { fillTemplate } from '../pods/default-pod-spec.ts';
import { checkTemplate } from '../pods/pod-templates.ts';
import { checkDaemonSetStrategy, fillStrategy } from './update-strategies.ts';
import {
  checkEndless,
  checkOwnSelector,
  checkSameSelector,
  checkSelected,
} from './validate-template.ts';

/** The annotation that counts the templates which a DaemonSet has had. */
const templateGeneration = 'deprecated.daemonset.template.generation';

/** Upstream: upstream SetDefaults_DaemonSet, ValidateDaemonSet and pkg/registry/apps/daemonset/strategy.go. */
export const daemonSetStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec } = object as DaemonSet;
    const updateStrategy = fillStrategy(spec?.updateStrategy, { maxSurge: 0, maxUnavailable: 1 });
    const template = fillTemplate(spec?.template);
    return { ...object, spec: { revisionHistoryLimit: 10, ...spec, template, updateStrategy } };
  },
  admit(object, old) {
    const { metadata, spec } = object as DaemonSet;
    const before = (old ?? object) as DaemonSet;
    const count = Number(before.metadata?.annotations?.[templateGeneration]) || 1;
    const next = deepEqual(spec?.template, before.spec?.template) ? count : count + 1;
    const annotations = { ...metadata?.annotations, [templateGeneration]: String(next) };
    return { ...object, metadata: { ...metadata, annotations } };
  },
  validate(object, old) {
    const spec = (object as DaemonSet).spec!;
    const { selector, template } = spec;
    return [
      ...checkSameSelector(spec, old as DaemonSet | undefined),
      ...(selector ? checkOwnSelector(selector, 'daemonset') : []),
      ...checkSelected(spec),
      ...checkTemplate(template),
      ...checkEndless(template, 'DaemonSet'),
      ...checkCounts('spec', spec, ['minReadySeconds']),
      ...checkDaemonSetStrategy(spec.updateStrategy),
      ...checkCounts('spec', spec, ['revisionHistoryLimit']),
    ];
  },
};
