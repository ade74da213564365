import type { Mutant } from '../../../author/mutant.ts';

const g1 = 'One toleration, one taint';

/** Mistakes that people make with taints and tolerations. */
export const mutants: Mutant[] = [
  {
    name: 'effect-must-be-given',
    find: 'effect && effect !== taint.effect',
    replace: '(effect ?? "") !== taint.effect',
    fails: [`${g1} > an empty effect fits every effect (rule 1)`],
  },
  {
    name: 'does-not-look-at-the-effect',
    find: 'if (effect && effect !== taint.effect) return false;\n  ',
    replace: '',
    fails: [
      `${g1} > Equal needs the same key, value and effect (rules 1 and 2)`,
      'Score > a toleration with another effect does not help, and one without an effect does (rule 10)',
    ],
  },
  {
    name: 'key-must-be-given',
    find: 'key && key !== taint.key',
    replace: '(key ?? "") !== taint.key',
    fails: [
      `${g1} > an empty key with Exists fits every key, but only with its own effect (rule 1)`,
    ],
  },
  {
    name: 'does-not-look-at-the-key',
    find: 'if (key && key !== taint.key) return false;\n  ',
    replace: '',
    fails: [`${g1} > Equal needs the same key, value and effect (rules 1 and 2)`],
  },
  {
    name: 'empty-key-tolerates-everything',
    find: 'if (key && key !== taint.key) return false;',
    replace: 'if (!key) return true;\n  if (key !== taint.key) return false;',
    fails: [`${g1} > an empty key with Equal still compares the values (rule 2)`],
  },
  {
    name: 'empty-operator-means-exists',
    find: "operator || 'Equal'",
    replace: "operator || 'Exists'",
    fails: [`${g1} > a missing or empty operator means Equal, not Exists (rule 2)`],
  },
  {
    name: 'empty-operator-is-unknown',
    find: "operator || 'Equal'",
    replace: "operator ?? 'Equal'",
    fails: [`${g1} > a missing or empty operator means Equal, not Exists (rule 2)`],
  },
  {
    name: 'unknown-operator-means-equal',
    find: '    default:\n      return false;',
    replace: "    default:\n      return (value ?? '') === (taint.value ?? '');",
    fails: [`${g1} > any other operator tolerates nothing (rule 4)`],
  },
  {
    name: 'operators-in-any-case',
    find: "switch (operator || 'Equal')",
    replace: "switch ((operator || 'Equal').replace(/^./, (c) => c.toUpperCase()))",
    fails: [`${g1} > any other operator tolerates nothing (rule 4)`],
  },
  {
    name: 'exists-compares-the-value',
    find: "    case 'Exists':\n      return true;",
    replace: "    case 'Exists':\n      return !value || value === taint.value;",
    fails: [`${g1} > Exists does not look at the value (rule 3)`],
  },
  {
    name: 'exists-needs-a-value-in-the-taint',
    find: "    case 'Exists':\n      return true;",
    replace: "    case 'Exists':\n      return Boolean(taint.value);",
    fails: [`${g1} > Exists does not look at the value (rule 3)`],
  },
  {
    name: 'missing-value-differs-from-empty',
    find: "(value ?? '') === (taint.value ?? '')",
    replace: 'value === taint.value',
    fails: [`${g1} > a missing value equals an empty one, and no other (rule 2)`],
  },
  {
    name: 'missing-value-equals-every-value',
    find: "(value ?? '') === (taint.value ?? '')",
    replace: "!value || value === (taint.value ?? '')",
    fails: [`${g1} > a missing value equals an empty one, and no other (rule 2)`],
  },
  {
    name: 'toleration-of-no-seconds-tolerates-nothing',
    find: '  if (effect && effect',
    replace: '  if (toleration.tolerationSeconds === 0) return false;\n  if (effect && effect',
    fails: [`${g1} > tolerationSeconds does not matter, not even 0 (rule 5)`],
  },
  {
    name: 'wishes-refuse-too',
    find: "effect === 'NoSchedule' || effect === 'NoExecute'",
    replace: "effect !== ''",
    fails: ['Filter > taints with any other effect refuse no Pod (rule 6)'],
  },
  {
    name: 'unknown-effects-refuse',
    find: "effect === 'NoSchedule' || effect === 'NoExecute'",
    replace: "effect !== 'PreferNoSchedule'",
    fails: ['Filter > taints with any other effect refuse no Pod (rule 6)'],
  },
  {
    name: 'no-execute-does-not-filter',
    find: "effect === 'NoSchedule' || effect === 'NoExecute'",
    replace: "effect === 'NoSchedule'",
    fails: [
      'Filter > a taint with NoSchedule or NoExecute refuses a Pod that does not tolerate it (rule 6)',
    ],
  },
  {
    name: 'one-tolerated-taint-is-enough',
    find: 'taintsOf(node).find((each) => forbids(each) && !tolerated(pod, each))',
    replace:
      'taintsOf(node).some((each) => tolerated(pod, each)) ? undefined : taintsOf(node).find(forbids)',
    fails: ['Filter > every taint needs a toleration (rule 6)'],
  },
  {
    name: 'every-toleration-must-fit',
    find: '(pod.spec?.tolerations ?? []).some(',
    replace: '(pod.spec?.tolerations ?? [{ key: "none" }]).every(',
    fails: ['Filter > one toleration that fits is enough (rule 6)'],
  },
  {
    name: 'names-the-last-taint',
    find: 'taintsOf(node).find(',
    replace: 'taintsOf(node).findLast(',
    fails: [
      'Filter > the reason names the first taint that refuses the Pod, in the order of the node (rule 7)',
    ],
  },
  {
    name: 'names-taints-in-the-order-of-keys',
    find: 'taintsOf(node).find(',
    replace: 'taintsOf(node).toSorted((a, b) => b.effect.localeCompare(a.effect)).find(',
    fails: [
      'Filter > the reason names the first taint that refuses the Pod, in the order of the node (rule 7)',
    ],
  },
  {
    name: 'prints-undefined-for-no-value',
    find: `\${taint.value ?? ''}`,
    replace: `\${taint.value}`,
    fails: ['Filter > the reason has nothing after the space if the taint has no value (rule 7)'],
  },
  {
    name: 'drops-the-blank-for-no-value',
    find: `{\${taint.key}: \${taint.value ?? ''}}`,
    replace: `{\${taint.key}:\${taint.value ? \` \${taint.value}\` : ''}}`,
    fails: ['Filter > the reason has nothing after the space if the taint has no value (rule 7)'],
  },
  {
    name: 'sends-the-pod-into-preemption',
    find: "{ code: 'UnschedulableAndUnresolvable'",
    replace: "{ code: 'Unschedulable'",
    fails: [
      'Filter > a taint with NoSchedule or NoExecute refuses a Pod that does not tolerate it (rule 6)',
      'Cordoned nodes > a cordoned node refuses a Pod, and an ordinary node does not (rule 8)',
    ],
  },
  {
    name: 'taints-filter-refuses-cordoned-nodes',
    find: 'const taint = taintsOf(node).find(',
    replace:
      'const taint = [...taintsOf(node), ...(node.spec?.unschedulable ? [unschedulableTaint] : [])].find(',
    fails: ['Filter > spec.unschedulable does not matter (rule 9)'],
  },
  {
    name: 'nobody-may-come-to-a-cordoned-node',
    find: 'node.spec?.unschedulable && !tolerated(pod, unschedulableTaint)',
    replace: 'node.spec?.unschedulable',
    fails: [
      'Cordoned nodes > a Pod can come if it tolerates the taint for cordoned nodes (rule 8)',
    ],
  },
  {
    name: 'looks-for-the-taint-instead-of-the-field',
    find: 'node.spec?.unschedulable && !tolerated',
    replace: 'taintsOf(node).some(({ key }) => key === unschedulableTaint.key) && !tolerated',
    fails: [
      'Cordoned nodes > a cordoned node refuses a Pod, and an ordinary node does not (rule 8)',
      'Cordoned nodes > the taints of the node do not matter (rule 9)',
    ],
  },
  {
    name: 'cordoned-stands-for-no-execute',
    find: "  effect: 'NoSchedule',\n};",
    replace: "  effect: 'NoExecute',\n};",
    fails: [
      'Cordoned nodes > a Pod can come if it tolerates the taint for cordoned nodes (rule 8)',
      'Cordoned nodes > a toleration for another taint does not help (rule 8)',
    ],
  },
  {
    name: 'counts-all-taints',
    find: "effect === 'PreferNoSchedule'",
    replace: "effect !== ''",
    fails: ['Score > taints with any other effect do not count (rule 10)'],
  },
  {
    name: 'counts-tolerated-wishes',
    find: 'discourages(taint) && !tolerated(pod, taint)',
    replace: 'discourages(taint)',
    fails: ['Score > tolerated taints do not count (rule 10)'],
  },
  {
    name: 'rewards-taints',
    find: 'maxNodeScore - Math.floor((maxNodeScore * count) / highest)',
    replace: 'Math.floor((maxNodeScore * count) / highest)',
    fails: ['Score > a node with more taints has a lower score (rules 10 and 11)'],
  },
  {
    name: 'rounds-the-score-instead-of-the-share',
    find: 'maxNodeScore - Math.floor((maxNodeScore * count) / highest)',
    replace: 'Math.floor(maxNodeScore - (maxNodeScore * count) / highest)',
    fails: ['Score > the share is rounded down before it is subtracted from 100 (rule 11)'],
  },
  {
    name: 'no-wishes-score-nothing',
    find: 'highest === 0 ? maxNodeScore :',
    replace: 'highest === 0 ? 0 :',
    fails: ['Score > if no node has such taints, all score 100 (rule 11)'],
  },
  {
    name: 'scales-by-all-taints-together',
    find: 'Math.max(...counts)',
    replace: 'counts.reduce((a, b) => a + b, 0)',
    fails: ['Score > a node with more taints has a lower score (rules 10 and 11)'],
  },
  {
    name: 'compares-only-the-beginning',
    find: 'key && key !== taint.key',
    replace: 'key && !taint.key.startsWith(key)',
    fails: [`${g1} > keys and values must be equal as a whole (rules 1 and 2)`],
  },
  {
    name: 'values-are-equal-if-one-holds-the-other',
    find: "(value ?? '') === (taint.value ?? '')",
    replace: "(value ? (taint.value ?? '').includes(value) : !taint.value)",
    fails: [`${g1} > keys and values must be equal as a whole (rules 1 and 2)`],
  },
  {
    name: 'sorts-the-taints-of-the-node',
    find: 'taintsOf(node).find(',
    replace:
      '[...((node.spec?.taints as Taint[])?.sort((a, b) => a.effect.localeCompare(b.effect)) ?? [])].find(',
    fails: ['Filter > the filter changes neither the Pod nor the node'],
  },
  {
    name: 'one-toleration-for-each-key',
    find: '(pod.spec?.tolerations ?? []).some(',
    replace:
      '[...new Map((pod.spec?.tolerations ?? []).map((each) => [each.key, each])).values()].some(',
    fails: ['Filter > one toleration that fits is enough (rule 6)'],
  },
  {
    name: 'the-first-node-sets-the-scale',
    find: 'Math.max(...counts)',
    replace: 'counts[0]!',
    fails: ['Score > a node with more taints has a lower score (rules 10 and 11)'],
  },
  {
    name: 'gives-the-scores-from-best-to-worst',
    find: 'maxNodeScore - Math.floor((maxNodeScore * count) / highest),\n  );',
    replace:
      'maxNodeScore - Math.floor((maxNodeScore * count) / highest),\n  ).sort((a, b) => b - a);',
    fails: ['Score > a node with more taints has a lower score (rules 10 and 11)'],
  },
  {
    name: 'rounds-the-share-to-the-nearest',
    find: 'Math.floor((maxNodeScore * count) / highest)',
    replace: 'Math.round((maxNodeScore * count) / highest)',
    fails: ['Score > the share is rounded down before it is subtracted from 100 (rule 11)'],
  },
  {
    name: 'ignores-capital-letters',
    find: "(value ?? '') === (taint.value ?? '')",
    replace: "(value ?? '').toLowerCase() === (taint.value ?? '').toLowerCase()",
    fails: [`${g1} > keys and values must be equal as a whole (rules 1 and 2)`],
  },
  {
    name: 'a-taint-without-an-effect-refuses',
    find: "effect === 'NoSchedule' || effect === 'NoExecute'",
    replace: "!effect || effect === 'NoSchedule' || effect === 'NoExecute'",
    fails: ['Filter > taints with any other effect refuse no Pod (rule 6)'],
  },
  {
    name: 'remembers-the-taints-of-a-node-by-its-name',
    find: '  return node.spec?.taints ?? [];\n}',
    replace:
      "  const name = node.metadata?.name ?? '';\n  const taints = known.get(name) ?? node.spec?.taints ?? [];\n  if (name) known.set(name, taints);\n  return taints;\n}\n\nconst known = new Map<string, readonly Taint[]>();",
    fails: ['Filter > a node that was made again under its name can have other taints (rule 6)'],
  },
  {
    name: 'sorts-counts-as-texts',
    find: 'Math.max(...counts)',
    replace: 'Number([...counts].sort().at(-1))',
    fails: ['Score > there can be many nodes, and a count can have two digits (rules 11 and 12)'],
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
      'Filter > a Pod that was made again under its name can tolerate less (rule 6)',
      'Cordoned nodes > a Pod that was made again under its name can tolerate less (rule 8)',
      'Score > a Pod that was made again under its name can tolerate less (rule 10)',
    ],
  },
  {
    name: 'seconds-are-only-for-running-pods',
    find: "switch (operator || 'Equal') {",
    replace: `if (toleration.tolerationSeconds !== undefined && taint.effect !== 'NoExecute') return false;
  switch (operator || 'Equal') {`,
    fails: ['One toleration, one taint > tolerationSeconds does not matter, not even 0 (rule 5)'],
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
    fails: ['Cordoned nodes > after kubectl uncordon, the node is open again (rule 8)'],
  },
  {
    name: 'no-execute-includes-no-schedule',
    find: 'if (effect && effect !== taint.effect) return false;',
    replace:
      "if (effect && effect !== taint.effect && !(effect === 'NoExecute' && taint.effect === 'NoSchedule')) return false;",
    fails: ['One toleration, one taint > Exists still needs the key and the effect (rule 1)'],
  },
  {
    name: 'the-filter-skips-tolerations-with-seconds',
    find: '.some((toleration) => toleratesTaint',
    replace: '.some((toleration) => toleration.tolerationSeconds === undefined && toleratesTaint',
    fails: ['Filter > the times in a taint and in a toleration do not matter (rules 5 and 6)'],
  },
  {
    name: 'skips-taints-with-a-time',
    find: 'forbids(each) &&',
    replace: 'forbids(each) && !each.timeAdded &&',
    fails: ['Filter > the times in a taint and in a toleration do not matter (rules 5 and 6)'],
  },
  {
    name: 'leaves-the-taint-of-a-cordoned-node-to-the-other-filter',
    find: 'forbids(each) &&',
    replace:
      'forbids(each) && !(node.spec?.unschedulable && each.key === unschedulableTaint.key) &&',
    fails: ['Filter > spec.unschedulable does not matter (rule 9)'],
  },
  {
    name: 'lets-every-pod-of-a-daemonset-in',
    find: 'node.spec?.unschedulable &&',
    replace:
      "node.spec?.unschedulable && !pod.metadata?.ownerReferences?.some((o) => o.kind === 'DaemonSet') &&",
    fails: [
      'Cordoned nodes > even a Pod of a DaemonSet in kube-system needs the toleration (rule 8)',
    ],
  },
  {
    name: 'counts-nothing-on-cordoned-nodes',
    find: '(node) => taintsOf(node).filter',
    replace: '(node) => (node.spec?.unschedulable ? [] : taintsOf(node)).filter',
    fails: ['Score > the taints count even on a node that a filter refuses (rule 10)'],
  },
];
