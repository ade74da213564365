import type { FieldError, Node, ResourceStrategy, Taint } from 'course/kit';
import { checkChoice, checkText, requiredValue } from '#apimachinery';
import { labelValue, qualifiedName } from './fields/text-formats.ts';
import { taintEffects } from './pods/validate-tolerations.ts';

/** Settled by the admission plugin TaintNodesByCondition: no Pod comes before the node is ready. */
export const nodeStrategy: Partial<ResourceStrategy> = {
  admit(object, old) {
    if (old) return object;
    const node = object as Node;
    const taint = { key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' } as const;
    return { ...node, spec: { ...node.spec, taints: [...(node.spec?.taints ?? []), taint] } };
  },
  validate: (object) =>
    ((object as Node).spec?.taints ?? []).flatMap((taint, i) =>
      checkTaint(`metadata.taints[${i}]`, taint),
    ),
};

/** The real server says `metadata.taints`, too (ValidateNode). */
function checkTaint(field: string, { key, value = '', effect }: Taint): FieldError[] {
  return [
    ...checkText(`${field}.key`, key ?? '', qualifiedName),
    ...checkText(`${field}.value`, value, labelValue),
    ...(effect
      ? checkChoice(`${field}.effect`, effect, taintEffects)
      : [requiredValue(`${field}.effect`)]),
  ];
}
