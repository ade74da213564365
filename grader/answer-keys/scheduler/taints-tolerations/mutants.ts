import type { Mutant } from '../../../author/mutant.ts';

const tolerationsGroup = 'One toleration, one taint';

/** Common mistakes with taints and tolerations. */
export const mutants: Mutant[] = [
  {
    name: 'effect-must-be-given',
    find: 'effect && effect !== taint.effect',
    replace: '(effect ?? "") !== taint.effect',
    fails: [
      `${tolerationsGroup} > matches any effect if the toleration's effect is empty (rule 1)`,
    ],
  },
  {
    name: 'does-not-look-at-the-effect',
    find: 'if (effect && effect !== taint.effect) return false;\n  ',
    replace: '',
    fails: [
      `${tolerationsGroup} > requires the same key, value and effect with Equal (rules 1 and 2)`,
      'Score > applies a toleration with no effect, but not one with a different effect (rule 10)',
    ],
  },
  {
    name: 'key-must-be-given',
    find: 'key && key !== taint.key',
    replace: '(key ?? "") !== taint.key',
    fails: [
      `${tolerationsGroup} > matches any key with an empty key and Exists, but still checks the effect (rule 1)`,
    ],
  },
  {
    name: 'does-not-look-at-the-key',
    find: 'if (key && key !== taint.key) return false;\n  ',
    replace: '',
    fails: [
      `${tolerationsGroup} > requires the same key, value and effect with Equal (rules 1 and 2)`,
    ],
  },
  {
    name: 'empty-key-tolerates-everything',
    find: 'if (key && key !== taint.key) return false;',
    replace: 'if (!key) return true;\n  if (key !== taint.key) return false;',
    fails: [`${tolerationsGroup} > still compares values with an empty key and Equal (rule 2)`],
  },
  {
    name: 'empty-operator-means-exists',
    find: "operator || 'Equal'",
    replace: "operator || 'Exists'",
    fails: [
      `${tolerationsGroup} > treats a missing or empty operator as Equal, not Exists (rule 2)`,
    ],
  },
  {
    name: 'empty-operator-is-unknown',
    find: "operator || 'Equal'",
    replace: "operator ?? 'Equal'",
    fails: [
      `${tolerationsGroup} > treats a missing or empty operator as Equal, not Exists (rule 2)`,
    ],
  },
  {
    name: 'unknown-operator-means-equal',
    find: '    default:\n      return false;',
    replace: "    default:\n      return (value ?? '') === (taint.value ?? '');",
    fails: [`${tolerationsGroup} > tolerates nothing with any other operator (rule 4)`],
  },
  {
    name: 'operators-in-any-case',
    find: "switch (operator || 'Equal')",
    replace: "switch ((operator || 'Equal').replace(/^./, (c) => c.toUpperCase()))",
    fails: [`${tolerationsGroup} > tolerates nothing with any other operator (rule 4)`],
  },
  {
    name: 'exists-compares-the-value',
    find: "    case 'Exists':\n      return true;",
    replace: "    case 'Exists':\n      return !value || value === taint.value;",
    fails: [`${tolerationsGroup} > ignores the value with Exists (rule 3)`],
  },
  {
    name: 'exists-needs-a-value-in-the-taint',
    find: "    case 'Exists':\n      return true;",
    replace: "    case 'Exists':\n      return Boolean(taint.value);",
    fails: [`${tolerationsGroup} > ignores the value with Exists (rule 3)`],
  },
  {
    name: 'missing-value-differs-from-empty',
    find: "(value ?? '') === (taint.value ?? '')",
    replace: 'value === taint.value',
    fails: [`${tolerationsGroup} > treats a missing value as equal only to an empty one (rule 2)`],
  },
  {
    name: 'missing-value-equals-every-value',
    find: "(value ?? '') === (taint.value ?? '')",
    replace: "!value || value === (taint.value ?? '')",
    fails: [`${tolerationsGroup} > treats a missing value as equal only to an empty one (rule 2)`],
  },
  {
    name: 'toleration-of-no-seconds-tolerates-nothing',
    find: '  if (effect && effect',
    replace: '  if (toleration.tolerationSeconds === 0) return false;\n  if (effect && effect',
    fails: [`${tolerationsGroup} > ignores tolerationSeconds, even when it is 0 (rule 5)`],
  },
  {
    name: 'wishes-refuse-too',
    find: "effect === 'NoSchedule' || effect === 'NoExecute'",
    replace: "effect !== ''",
    fails: ['Filter > ignores taints with any other effect (rule 6)'],
  },
  {
    name: 'unknown-effects-refuse',
    find: "effect === 'NoSchedule' || effect === 'NoExecute'",
    replace: "effect !== 'PreferNoSchedule'",
    fails: ['Filter > ignores taints with any other effect (rule 6)'],
  },
  {
    name: 'no-execute-does-not-filter',
    find: "effect === 'NoSchedule' || effect === 'NoExecute'",
    replace: "effect === 'NoSchedule'",
    fails: ['Filter > rejects a node with an untolerated NoSchedule or NoExecute taint (rule 6)'],
  },
  {
    name: 'one-tolerated-taint-is-enough',
    find: 'taintsOf(node).find((each) => forbids(each) && !tolerated(pod, each))',
    replace:
      'taintsOf(node).some((each) => tolerated(pod, each)) ? undefined : taintsOf(node).find(forbids)',
    fails: ['Filter > requires a toleration for every taint (rule 6)'],
  },
  {
    name: 'every-toleration-must-fit',
    find: '(pod.spec?.tolerations ?? []).some(',
    replace: '(pod.spec?.tolerations ?? [{ key: "none" }]).every(',
    fails: ['Filter > needs only one matching toleration for a taint (rule 6)'],
  },
  {
    name: 'names-the-last-taint',
    find: 'taintsOf(node).find(',
    replace: 'taintsOf(node).findLast(',
    fails: ["Filter > names the node's first untolerated taint in the reason (rule 7)"],
  },
  {
    name: 'names-taints-in-the-order-of-keys',
    find: 'taintsOf(node).find(',
    replace: 'taintsOf(node).toSorted((a, b) => b.effect.localeCompare(a.effect)).find(',
    fails: ["Filter > names the node's first untolerated taint in the reason (rule 7)"],
  },
  {
    name: 'prints-undefined-for-no-value',
    find: `\${taint.value ?? ''}`,
    replace: `\${taint.value}`,
    fails: ['Filter > puts nothing after the space if the taint has no value (rule 7)'],
  },
  {
    name: 'drops-the-blank-for-no-value',
    find: `{\${taint.key}: \${taint.value ?? ''}}`,
    replace: `{\${taint.key}:\${taint.value ? \` \${taint.value}\` : ''}}`,
    fails: ['Filter > puts nothing after the space if the taint has no value (rule 7)'],
  },
  {
    name: 'sends-the-pod-into-preemption',
    find: "{ code: 'UnschedulableAndUnresolvable'",
    replace: "{ code: 'Unschedulable'",
    fails: [
      'Filter > rejects a node with an untolerated NoSchedule or NoExecute taint (rule 6)',
      'Cordoned nodes > rejects a cordoned node and accepts an ordinary one (rule 8)',
    ],
  },
  {
    name: 'taints-filter-refuses-cordoned-nodes',
    find: 'const taint = taintsOf(node).find(',
    replace:
      'const taint = [...taintsOf(node), ...(node.spec?.unschedulable ? [unschedulableTaint] : [])].find(',
    fails: ['Filter > ignores spec.unschedulable (rule 9)'],
  },
  {
    name: 'nobody-may-come-to-a-cordoned-node',
    find: 'node.spec?.unschedulable && !tolerated(pod, unschedulableTaint)',
    replace: 'node.spec?.unschedulable',
    fails: ['Cordoned nodes > accepts a Pod that tolerates the unschedulable taint (rule 8)'],
  },
  {
    name: 'looks-for-the-taint-instead-of-the-field',
    find: 'node.spec?.unschedulable && !tolerated',
    replace: 'taintsOf(node).some(({ key }) => key === unschedulableTaint.key) && !tolerated',
    fails: [
      'Cordoned nodes > rejects a cordoned node and accepts an ordinary one (rule 8)',
      "Cordoned nodes > ignores the node's taints (rule 9)",
    ],
  },
  {
    name: 'cordoned-stands-for-no-execute',
    find: "  effect: 'NoSchedule',\n};",
    replace: "  effect: 'NoExecute',\n};",
    fails: [
      'Cordoned nodes > accepts a Pod that tolerates the unschedulable taint (rule 8)',
      'Cordoned nodes > rejects a Pod that tolerates only some other taint (rule 8)',
    ],
  },
  {
    name: 'counts-all-taints',
    find: "effect === 'PreferNoSchedule'",
    replace: "effect !== ''",
    fails: ["Score > doesn't count taints with any other effect (rule 10)"],
  },
  {
    name: 'counts-tolerated-wishes',
    find: 'discourages(taint) && !tolerated(pod, taint)',
    replace: 'discourages(taint)',
    fails: ["Score > doesn't count tolerated taints (rule 10)"],
  },
  {
    name: 'rewards-taints',
    find: 'maxNodeScore - Math.floor((maxNodeScore * count) / highest)',
    replace: 'Math.floor((maxNodeScore * count) / highest)',
    fails: ['Score > gives a lower score to a node with more taints (rules 10 and 11)'],
  },
  {
    name: 'rounds-the-score-instead-of-the-share',
    find: 'maxNodeScore - Math.floor((maxNodeScore * count) / highest)',
    replace: 'Math.floor(maxNodeScore - (maxNodeScore * count) / highest)',
    fails: ['Score > rounds the fraction down before subtracting it from 100 (rule 11)'],
  },
  {
    name: 'no-wishes-score-nothing',
    find: 'highest === 0 ? maxNodeScore :',
    replace: 'highest === 0 ? 0 :',
    fails: ['Score > scores every node 100 if none has a PreferNoSchedule taint (rule 11)'],
  },
  {
    name: 'scales-by-all-taints-together',
    find: 'Math.max(...counts)',
    replace: 'counts.reduce((a, b) => a + b, 0)',
    fails: ['Score > gives a lower score to a node with more taints (rules 10 and 11)'],
  },
  {
    name: 'compares-only-the-beginning',
    find: 'key && key !== taint.key',
    replace: 'key && !taint.key.startsWith(key)',
    fails: [`${tolerationsGroup} > requires keys and values to match exactly (rules 1 and 2)`],
  },
  {
    name: 'values-are-equal-if-one-holds-the-other',
    find: "(value ?? '') === (taint.value ?? '')",
    replace: "(value ? (taint.value ?? '').includes(value) : !taint.value)",
    fails: [`${tolerationsGroup} > requires keys and values to match exactly (rules 1 and 2)`],
  },
  {
    name: 'sorts-the-taints-of-the-node',
    find: 'taintsOf(node).find(',
    replace:
      '[...((node.spec?.taints as Taint[])?.sort((a, b) => a.effect.localeCompare(b.effect)) ?? [])].find(',
    fails: ["Filter > doesn't modify the Pod or the node"],
  },
  {
    name: 'one-toleration-for-each-key',
    find: '(pod.spec?.tolerations ?? []).some(',
    replace:
      '[...new Map((pod.spec?.tolerations ?? []).map((each) => [each.key, each])).values()].some(',
    fails: ['Filter > needs only one matching toleration for a taint (rule 6)'],
  },
  {
    name: 'the-first-node-sets-the-scale',
    find: 'Math.max(...counts)',
    replace: 'counts[0]!',
    fails: ['Score > gives a lower score to a node with more taints (rules 10 and 11)'],
  },
  {
    name: 'gives-the-scores-from-best-to-worst',
    find: 'maxNodeScore - Math.floor((maxNodeScore * count) / highest),\n  );',
    replace:
      'maxNodeScore - Math.floor((maxNodeScore * count) / highest),\n  ).sort((a, b) => b - a);',
    fails: ['Score > gives a lower score to a node with more taints (rules 10 and 11)'],
  },
  {
    name: 'rounds-the-share-to-the-nearest',
    find: 'Math.floor((maxNodeScore * count) / highest)',
    replace: 'Math.round((maxNodeScore * count) / highest)',
    fails: ['Score > rounds the fraction down before subtracting it from 100 (rule 11)'],
  },
  {
    name: 'ignores-capital-letters',
    find: "(value ?? '') === (taint.value ?? '')",
    replace: "(value ?? '').toLowerCase() === (taint.value ?? '').toLowerCase()",
    fails: [`${tolerationsGroup} > requires keys and values to match exactly (rules 1 and 2)`],
  },
  {
    name: 'a-taint-without-an-effect-refuses',
    find: "effect === 'NoSchedule' || effect === 'NoExecute'",
    replace: "!effect || effect === 'NoSchedule' || effect === 'NoExecute'",
    fails: ['Filter > ignores taints with any other effect (rule 6)'],
  },
  {
    name: 'remembers-the-taints-of-a-node-by-its-name',
    find: '  return node.spec?.taints ?? [];\n}',
    replace:
      "  const name = node.metadata?.name ?? '';\n  const taints = known.get(name) ?? node.spec?.taints ?? [];\n  if (name) known.set(name, taints);\n  return taints;\n}\n\nconst known = new Map<string, readonly Taint[]>();",
    fails: ['Filter > uses the new taints of a node recreated with the same name (rule 6)'],
  },
  {
    name: 'sorts-counts-as-texts',
    find: 'Math.max(...counts)',
    replace: 'Number([...counts].sort().at(-1))',
    fails: ['Score > handles many nodes and two-digit counts (rules 11 and 12)'],
  },
  {
    name: 'keeps-what-a-pod-of-that-name-tolerates',
    find: 'return (pod.spec?.tolerations ?? []).some((toleration) => toleratesTaint(toleration, taint));\n}',
    replace: `const name = pod.metadata?.name ?? '';
  const tolerations = known.get(name) ?? pod.spec?.tolerations ?? [];
  if (name) known.set(name, tolerations);
  return tolerations.some((toleration) => toleratesTaint(toleration, taint));
}

const known = new Map<string, readonly Toleration[]>();`,
    fails: [
      'Filter > uses the new tolerations of a Pod recreated with the same name (rule 6)',
      'Cordoned nodes > uses the new tolerations of a Pod recreated with the same name (rule 8)',
      'Score > uses the new tolerations of a Pod recreated with the same name (rule 10)',
    ],
  },
  {
    name: 'seconds-are-only-for-running-pods',
    find: "switch (operator || 'Equal') {",
    replace: `if (toleration.tolerationSeconds !== undefined && taint.effect !== 'NoExecute') return false;
  switch (operator || 'Equal') {`,
    fails: ['One toleration, one taint > ignores tolerationSeconds, even when it is 0 (rule 5)'],
  },
  {
    name: 'once-cordoned-always-cordoned',
    find: `export function filterUnschedulable(pod: Pod, node: Node): Status {
  return node.spec?.unschedulable && `,
    replace: `const cordoned = new Set<string>();

export function filterUnschedulable(pod: Pod, node: Node): Status {
  const name = node.metadata?.name ?? '';
  if (name && node.spec?.unschedulable) cordoned.add(name);
  return (node.spec?.unschedulable || cordoned.has(name)) && `,
    fails: ['Cordoned nodes > accepts the node again after kubectl uncordon (rule 8)'],
  },
  {
    name: 'no-execute-includes-no-schedule',
    find: 'if (effect && effect !== taint.effect) return false;',
    replace:
      "if (effect && effect !== taint.effect && !(effect === 'NoExecute' && taint.effect === 'NoSchedule')) return false;",
    fails: [
      'One toleration, one taint > still requires the same key and effect with Exists (rule 1)',
    ],
  },
  {
    name: 'the-filter-skips-tolerations-with-seconds',
    find: '.some((toleration) => toleratesTaint',
    replace: '.some((toleration) => toleration.tolerationSeconds === undefined && toleratesTaint',
    fails: ['Filter > ignores the time fields in taints and tolerations (rules 5 and 6)'],
  },
  {
    name: 'skips-taints-with-a-time',
    find: 'forbids(each) &&',
    replace: 'forbids(each) && !each.timeAdded &&',
    fails: ['Filter > ignores the time fields in taints and tolerations (rules 5 and 6)'],
  },
  {
    name: 'leaves-the-taint-of-a-cordoned-node-to-the-other-filter',
    find: 'forbids(each) &&',
    replace:
      'forbids(each) && !(node.spec?.unschedulable && each.key === unschedulableTaint.key) &&',
    fails: ['Filter > ignores spec.unschedulable (rule 9)'],
  },
  {
    name: 'lets-every-pod-of-a-daemonset-in',
    find: 'node.spec?.unschedulable &&',
    replace:
      "node.spec?.unschedulable && !pod.metadata?.ownerReferences?.some((o) => o.kind === 'DaemonSet') &&",
    fails: [
      'Cordoned nodes > requires the toleration even for a DaemonSet Pod in kube-system (rule 8)',
    ],
  },
  {
    name: 'counts-nothing-on-cordoned-nodes',
    find: '(node) => taintsOf(node).filter',
    replace: '(node) => (node.spec?.unschedulable ? [] : taintsOf(node)).filter',
    fails: ['Score > counts taints even on a node that a filter would reject (rule 10)'],
  },
];
