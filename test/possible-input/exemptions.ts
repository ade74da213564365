/** Input that no cluster has, but that a suite may give: by exercise, how the rules begin that it may break. */
export const exemptions: Readonly<Record<string, { rules: readonly string[]; why: string }>> = {
  'addons/ingress-router': {
    rules: ['Ingress metadata.name: Duplicate'],
    why: '`findRule` gets a list of rules, and each rule holds the Ingress that it is from.',
  },
  'apiserver/patch': {
    rules: ['Pod '],
    why: 'A patch is applied to any JSON. The apiserver validates afterwards.',
  },
  'scheduler/node-affinity': {
    rules: ['Pod spec.affinity.nodeAffinity.'],
    why: 'Step 3 is to find malformed selectors.',
  },
  'scheduler/taints-tolerations': {
    rules: ['Pod spec.tolerations[].operator'],
    why: 'Rules 2 and 4 say what an empty key with `Equal`, and an unknown operator tolerate.',
  },
};
