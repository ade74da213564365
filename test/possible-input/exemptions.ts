/**
 * Input that can't occur in a real cluster but that a suite may use anyway. For each exercise,
 * lists the prefixes of the rules that it may violate.
 */
export const exemptions: Readonly<Record<string, { rules: readonly string[]; why: string }>> = {
  'addons/ingress-router': {
    rules: ['Ingress metadata.name: Duplicate'],
    why: '`findRule` receives a list of rules, and each rule includes its Ingress.',
  },
  'apiserver/patch': {
    rules: ['Pod '],
    why: 'A patch is applied to any JSON. The apiserver validates afterwards.',
  },
  'scheduler/node-affinity': {
    rules: ['Pod spec.affinity.nodeAffinity.'],
    why: 'Step 3 is about detecting malformed selectors.',
  },
  'scheduler/taints-tolerations': {
    rules: ['Pod spec.tolerations[].operator'],
    why: 'Rules 2 and 4 cover an empty key with `Equal` and an unknown operator.',
  },
};
