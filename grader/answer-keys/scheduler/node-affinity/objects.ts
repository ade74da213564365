import type {
  Node,
  NodeSelector,
  NodeSelectorRequirement,
  NodeSelectorTerm,
  Pod,
  PreferredSchedulingTerm,
} from 'course/kit';

export function node(name: string, labels: Record<string, string> = {}): Node {
  return { metadata: { name, labels } };
}

/** Creates a `matchExpressions` requirement: `expression('zone', 'In', 'eu-1', 'eu-2')`. */
export function expression(
  key: string,
  operator: string,
  ...values: string[]
): NodeSelectorRequirement {
  return { key, operator, values };
}

/** Creates a `matchFields` requirement on the node's name. */
export function nodeName(operator: string, ...values: string[]): NodeSelectorRequirement {
  return { key: 'metadata.name', operator, values };
}

/** Creates a term that has only expressions. */
export function term(...matchExpressions: NodeSelectorRequirement[]): NodeSelectorTerm {
  return { matchExpressions };
}

/** Creates a selector that matches if any of the terms does. */
export function anyOf(...nodeSelectorTerms: NodeSelectorTerm[]): NodeSelector {
  return { nodeSelectorTerms };
}

/** Creates a selector with a single term, so that all the expressions must match. */
export function allOf(...expressions: NodeSelectorRequirement[]): NodeSelector {
  return anyOf(term(...expressions));
}

/** Creates a Pod with a nodeSelector, a required node affinity, or both. */
export function podRequiring(nodeSelector?: Record<string, string>, required?: NodeSelector): Pod {
  const nodeAffinity = required && { requiredDuringSchedulingIgnoredDuringExecution: required };
  return {
    spec: {
      containers: [],
      ...(nodeSelector && { nodeSelector }),
      ...(nodeAffinity && { affinity: { nodeAffinity } }),
    },
  };
}

/** Creates a preferred scheduling term. */
export function prefer(weight: number, preference: NodeSelectorTerm): PreferredSchedulingTerm {
  return { weight, preference };
}

/** Creates a Pod that has only preferred node affinity. */
export function podPreferring(...preferences: PreferredSchedulingTerm[]): Pod {
  const nodeAffinity = { preferredDuringSchedulingIgnoredDuringExecution: preferences };
  return { spec: { containers: [], affinity: { nodeAffinity } } };
}

/** Gives a Pod a fixed name, to check that solutions go by the spec and don't cache by name. */
export function withReusedName(pod: Pod): Pod {
  return { ...pod, metadata: { namespace: 'shop', name: 'web-0' } };
}
