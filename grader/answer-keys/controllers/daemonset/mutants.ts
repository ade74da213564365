import type { Mutant } from '../../../author/mutant.ts';

const present = 'const present = pods.filter(({ metadata }) => !metadata.deletionTimestamp);';

/** Mistakes that people make with nodes, taints and the Pods that are already there. */
export const mutants: Mutant[] = [
  {
    name: 'no-schedule-ends-running-pods',
    find: "const shouldContinue = isChosen && !refuses('NoExecute');",
    replace: "const shouldContinue = isChosen && !refuses('NoExecute') && !refuses('NoSchedule');",
    fails: [
      'Two questions > NoSchedule keeps new Pods away, but a Pod that is there stays (rule 2)',
    ],
  },
  {
    name: 'no-execute-lets-new-pods-come',
    find: "shouldRun: shouldContinue && !refuses('NoSchedule')",
    replace: "shouldRun: isChosen && !refuses('NoSchedule')",
    fails: [
      'Two questions > NoExecute keeps new Pods away, and a Pod that is there must leave (rule 3)',
    ],
  },
  {
    name: 'every-taint-refuses',
    find: "shouldRun: shouldContinue && !refuses('NoSchedule')",
    replace: 'shouldRun: shouldContinue && taints.length === 0',
    fails: ['Two questions > taints with other effects do not matter (rule 3)'],
  },
  {
    name: 'looks-at-the-first-taint',
    find: 'taints.some(({ effect }) => effect === wanted)',
    replace: 'taints[0]?.effect === wanted',
    fails: ['Two questions > one of several taints is enough, wherever it stands (rules 2 and 3)'],
  },
  {
    name: 'pods-stay-where-they-are-not-chosen',
    find: "const shouldContinue = isChosen && !refuses('NoExecute');\n  return { shouldRun: shouldContinue &&",
    replace:
      "const shouldContinue = !refuses('NoExecute');\n  return { shouldRun: isChosen && shouldContinue &&",
    fails: [
      'Two questions > a node that is chosen and has no taints gets a Pod, another node does not (rule 1)',
    ],
  },
  {
    name: 'deletes-again-what-is-being-deleted',
    find: 'if (!canStay) return present;',
    replace: 'if (!canStay) return [...pods];',
    fails: ['One too many > a Pod that is being deleted is never in the answer (rule 7)'],
  },
  {
    name: 'a-leaving-pod-takes-the-place',
    find: present,
    replace: 'const present = [...pods];',
    fails: ['One too many > a Pod that is being deleted is not the one that stays (rule 7)'],
  },
  {
    name: 'keeps-failed-pods',
    find: "return status?.phase === 'Failed' || status?.phase === 'Succeeded';",
    replace: "return status?.phase === 'Succeeded';",
    fails: ['One too many > a Pod that has ended must leave (rule 5)'],
  },
  {
    name: 'only-running-pods-stay',
    find: "return status?.phase === 'Failed' || status?.phase === 'Succeeded';",
    replace: "return status?.phase !== 'Running';",
    fails: ['One too many > Pods in any other phase can stay (rule 5)'],
  },
  {
    name: 'the-youngest-stays',
    find: '|| byAge(a, b);',
    replace: '|| byAge(b, a);',
    fails: ['One too many > of several Pods, the oldest stays (rule 6)'],
  },
  {
    name: 'the-first-of-the-list-stays',
    find: 'present.filter((pod) => !hasEnded(pod)).sort(placedThenOldest);',
    replace: 'present.filter((pod) => !hasEnded(pod));',
    fails: ['One too many > of several Pods, the oldest stays (rule 6)'],
  },
  {
    name: 'a-running-pod-stays-before-an-older-one',
    find: '|| byAge(a, b);',
    replace:
      "|| Number(a.status?.phase !== 'Running') - Number(b.status?.phase !== 'Running') || byAge(a, b);",
    fails: ['One too many > of several Pods, the oldest stays (rule 6)'],
  },
  {
    name: 'keeps-a-pod-that-has-no-node-yet',
    find: 'return Number(!a.spec?.nodeName) - Number(!b.spec?.nodeName) || byAge(a, b);',
    replace: 'return byAge(a, b);',
    fails: ['One too many > a Pod with a node stays before an older one without (rule 6)'],
  },
  {
    name: 'sorts-the-list-that-it-is-given',
    find: present,
    replace: `pods = (pods as Stored<Pod>[]).sort(placedThenOldest);\n  ${present}`,
    fails: ['One too many > the list of Pods is not changed (rule 7)'],
  },
  {
    name: 'a-failed-pod-is-replaced-at-once',
    find: 'if (shouldRun && there.length === 0) missing.push(node.name);',
    replace: 'if (shouldRun && there.every(hasEnded)) missing.push(node.name);',
    fails: ['All nodes > a node gets a new Pod only when the old one is gone (rule 8)'],
  },
  {
    name: 'does-not-wait-for-the-old-pod',
    find: 'if (shouldRun && there.length === 0) missing.push(node.name);',
    replace:
      'if (shouldRun && there.every(({ metadata }) => metadata.deletionTimestamp)) missing.push(node.name);',
    fails: ['All nodes > a node gets a new Pod only when the old one is gone (rule 8)'],
  },
  {
    name: 'forgets-pods-without-a-node',
    find: 'const there = pods.filter((pod) => targetNode(pod) === node.name);',
    replace: 'const there = pods.filter((pod) => pod.spec?.nodeName === node.name);',
    fails: ['All nodes > a Pod that the scheduler has not placed yet counts for its node (rule 8)'],
  },
  {
    name: 'a-plain-object-is-the-table',
    find: 'const there = pods.filter((pod) => targetNode(pod) === node.name);',
    replace:
      'const table: Record<string, Stored<Pod>[]> = {};\n    for (const pod of pods) if (targetNode(pod) === node.name) table[node.name] = [...(table[node.name] ?? []), pod];\n    const there = table[node.name] ?? [];',
    fails: ['All nodes > a node can have any name (rules 8 to 10)'],
  },
  {
    name: 'creates-where-a-pod-can-only-stay',
    find: 'if (shouldRun && there.length === 0)',
    replace: 'if (shouldContinue && there.length === 0)',
    fails: ['All nodes > nodes that should not run a Pod get none (rule 8)'],
  },
  {
    name: 'ends-pods-where-no-new-one-would-come',
    find: 'findSurplus(there, shouldContinue)',
    replace: 'findSurplus(there, shouldRun)',
    fails: ['All nodes > a Pod stays where a new one would not come (rule 9)'],
  },
  {
    name: 'leaves-the-pods-of-lost-nodes',
    find: '(pod) => !known.has(targetNode(pod))',
    replace: '() => false',
    fails: ['All nodes > the Pods of a node that is gone leave (rule 10)'],
  },
  {
    name: 'one-pod-stays-on-a-lost-node',
    find: 'known.has(targetNode(pod))),\n    false,',
    replace: 'known.has(targetNode(pod))),\n    true,',
    fails: ['All nodes > the Pods of a node that is gone leave (rule 10)'],
  },
  {
    name: 'adds-its-term-to-the-others',
    find: 'const required = { nodeSelectorTerms: [{ matchFields }] };',
    replace:
      'const before = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;\n  const required = { nodeSelectorTerms: [...(before?.nodeSelectorTerms ?? []), { matchFields }] };',
    fails: [
      'The way to the node > the terms of the template are replaced, because one that matches is enough (rule 11)',
    ],
  },
  {
    name: 'forgets-the-other-affinities',
    find: '    ...affinity,\n',
    replace: '',
    fails: ['The way to the node > everything else in the affinity stays (rule 12)'],
  },
  {
    name: 'forgets-the-preferences',
    find: '      ...affinity?.nodeAffinity,\n',
    replace: '',
    fails: ['The way to the node > everything else in the affinity stays (rule 12)'],
  },
  {
    name: 'changes-the-template',
    find: '  return {\n    ...affinity,\n    nodeAffinity: {\n      ...affinity?.nodeAffinity,\n      requiredDuringSchedulingIgnoredDuringExecution: required,\n    },\n  };',
    replace:
      '  const changed = affinity ?? {};\n  changed.nodeAffinity ??= {};\n  changed.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution = required;\n  return changed;',
    fails: ['The way to the node > the affinity of the template is not changed (rule 12)'],
  },
  {
    name: 'copies-only-the-outside',
    find: '  return {\n    ...affinity,\n    nodeAffinity: {\n      ...affinity?.nodeAffinity,\n      requiredDuringSchedulingIgnoredDuringExecution: required,\n    },\n  };',
    replace:
      '  const copy = { ...affinity };\n  copy.nodeAffinity ??= {};\n  copy.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution = required;\n  return copy;',
    fails: ['The way to the node > the affinity of the template is not changed (rule 12)'],
  },
  {
    name: 'new-pods-that-fail-do-not-stop-the-update',
    find: 'const unavailable = pods.filter(',
    replace: 'const unavailable = old.filter(',
    fails: [
      'A new version > a new Pod that is not available yet counts, so the update waits for it (rule 14)',
    ],
  },
  {
    name: 'old-pods-that-fail-do-not-count',
    find: 'const unavailable = pods.filter(({ isAvailable }) => !isAvailable).length;',
    replace:
      'const unavailable = pods.filter(({ isOld, isAvailable }) => !isOld && !isAvailable).length;',
    fails: ['A new version > old Pods that are not available count, too (rule 14)'],
  },
  {
    name: 'bad-old-pods-wait-for-their-turn',
    find: '    ...old.filter(({ isAvailable }) => !isAvailable),\n',
    replace: '    ...old.filter(({ isAvailable }) => !isAvailable).slice(0, maxUnavailable),\n',
    fails: ['A new version > old Pods that are not available are deleted at once (rule 13)'],
  },
  {
    name: 'counts-below-zero',
    find: 'Math.max(0, maxUnavailable - unavailable)',
    replace: 'maxUnavailable - unavailable',
    fails: [
      'A new version > more Pods than allowed are not available: no available one is deleted (rule 14)',
    ],
  },
  {
    name: 'replaces-new-pods-too',
    find: 'const old = pods.filter(({ isOld }) => isOld);',
    replace: 'const old = [...pods];',
    fails: ['A new version > new Pods are not deleted (rules 13 and 14)'],
  },
  {
    name: 'removes-only-the-first-pod-that-has-ended',
    find: '[...present.filter(hasEnded), ...others]',
    replace: '[...present.filter(hasEnded).slice(0, 1), ...others]',
    fails: ['One too many > a Pod that has ended must leave (rule 5)'],
  },
  {
    name: 'leaves-old-pods-alone-that-never-started',
    find: 'const old = pods.filter(({ isOld }) => isOld);',
    replace:
      "const old = pods.filter(({ isOld, pod }) => isOld && pod.status?.phase !== 'Pending');",
    fails: ['A new version > old Pods that are not available are deleted at once (rule 13)'],
  },
  {
    name: 'goes-on-while-a-pod-is-leaving',
    find: 'const unavailable = pods.filter(({ isAvailable }) => !isAvailable).length;',
    replace:
      'const unavailable = pods.filter(\n    ({ isAvailable, pod }) => !isAvailable && !pod.metadata.deletionTimestamp,\n  ).length;',
    fails: [
      'A new version > a Pod that is leaving is not available, so the update waits for it (rule 14)',
      'A new version > whatever the Pods: the right ones are replaced (rules 13 and 14)',
    ],
  },
  {
    name: 'ignores-the-taints-of-kubernetes-itself',
    find: '({ effect }) => effect === wanted',
    replace: "({ effect, key }) => effect === wanted && !key.startsWith('node.kubernetes.io/')",
    fails: ['Two questions > only the effect of a taint matters, not its key (rules 2 and 3)'],
  },
  {
    name: 'keeps-the-pod-that-is-ready',
    find: '|| byAge(a, b)',
    replace:
      "|| Number(!a.status?.conditions?.some((c) => c.type === 'Ready' && c.status === 'True')) - Number(!b.status?.conditions?.some((c) => c.type === 'Ready' && c.status === 'True')) || byAge(a, b)",
    fails: [
      'One too many > the oldest stays, even if a younger one started first and is ready (rule 6)',
    ],
  },
  {
    name: 'keeps-the-pod-that-started-first',
    find: '|| byAge(a, b)',
    replace:
      '|| (a.status?.startTime && b.status?.startTime ? a.status.startTime.localeCompare(b.status.startTime) : 0) || byAge(a, b)',
    fails: [
      'One too many > the oldest stays, even if a younger one started first and is ready (rule 6)',
    ],
  },
  {
    name: 'loses-the-pod-affinity',
    find: '    ...affinity,\n',
    replace:
      '    ...(affinity?.podAntiAffinity && { podAntiAffinity: affinity.podAntiAffinity }),\n',
    fails: ['The way to the node > everything else in the affinity stays (rule 12)'],
  },
  {
    name: 'cuts-the-name-of-the-node-at-a-dot',
    find: 'values: [node]',
    replace: "values: [node.split('.')[0]!]",
    fails: ['The way to the node > the name of the node can have dots (rule 11)'],
  },
  {
    name: 'takes-zero-for-one',
    find: 'maxUnavailable - unavailable',
    replace: '(maxUnavailable || 1) - unavailable',
    fails: [
      'A new version > as many old Pods as can be unavailable are deleted, the first ones of the list (rule 14)',
    ],
  },
];
