import type { Mutant } from '../../../author/mutant.ts';

const present = 'const present = pods.filter(({ metadata }) => !metadata.deletionTimestamp);';

/** Common mistakes in handling nodes, taints and existing Pods. */
export const mutants: Mutant[] = [
  {
    name: 'no-schedule-ends-running-pods',
    find: "const shouldContinue = isChosen && !hasEffect('NoExecute');",
    replace:
      "const shouldContinue = isChosen && !hasEffect('NoExecute') && !hasEffect('NoSchedule');",
    fails: [
      'Node eligibility > keeps new Pods off a NoSchedule node, but lets an existing one stay (rule 2)',
    ],
  },
  {
    name: 'no-execute-lets-new-pods-come',
    find: "shouldRun: shouldContinue && !hasEffect('NoSchedule')",
    replace: "shouldRun: isChosen && !hasEffect('NoSchedule')",
    fails: [
      'Node eligibility > keeps new Pods off a NoExecute node, and removes an existing one (rule 3)',
    ],
  },
  {
    name: 'every-taint-refuses',
    find: "shouldRun: shouldContinue && !hasEffect('NoSchedule')",
    replace: 'shouldRun: shouldContinue && taints.length === 0',
    fails: ['Node eligibility > ignores taints with other effects (rule 3)'],
  },
  {
    name: 'looks-at-the-first-taint',
    find: 'taints.some(({ effect }) => effect === wanted)',
    replace: 'taints[0]?.effect === wanted',
    fails: [
      'Node eligibility > finds the relevant taint among several, in any position (rules 2 and 3)',
    ],
  },
  {
    name: 'pods-stay-where-they-are-not-chosen',
    find: "const shouldContinue = isChosen && !hasEffect('NoExecute');\n  return { shouldRun: shouldContinue &&",
    replace:
      "const shouldContinue = !hasEffect('NoExecute');\n  return { shouldRun: isChosen && shouldContinue &&",
    fails: [
      'Node eligibility > runs a Pod on a chosen node with no taints, but not on an unchosen one (rule 1)',
    ],
  },
  {
    name: 'deletes-again-what-is-being-deleted',
    find: 'if (!canStay) return present;',
    replace: 'if (!canStay) return [...pods];',
    fails: ['Surplus Pods > never returns a Pod that is being deleted (rule 7)'],
  },
  {
    name: 'a-leaving-pod-takes-the-place',
    find: present,
    replace: 'const present = [...pods];',
    fails: ["Surplus Pods > doesn't pick a Pod that is being deleted as the one to keep (rule 7)"],
  },
  {
    name: 'keeps-failed-pods',
    find: "return status?.phase === 'Failed' || status?.phase === 'Succeeded';",
    replace: "return status?.phase === 'Succeeded';",
    fails: ['Surplus Pods > returns a finished Pod as surplus (rule 5)'],
  },
  {
    name: 'only-running-pods-stay',
    find: "return status?.phase === 'Failed' || status?.phase === 'Succeeded';",
    replace: "return status?.phase !== 'Running';",
    fails: ['Surplus Pods > keeps a Pod in any unfinished phase (rule 5)'],
  },
  {
    name: 'the-youngest-stays',
    find: '|| byAge(a, b);',
    replace: '|| byAge(b, a);',
    fails: ['Surplus Pods > keeps the oldest of several Pods (rule 6)'],
  },
  {
    name: 'the-first-of-the-list-stays',
    find: 'present.filter((pod) => !hasEnded(pod)).sort(placedThenOldest);',
    replace: 'present.filter((pod) => !hasEnded(pod));',
    fails: ['Surplus Pods > keeps the oldest of several Pods (rule 6)'],
  },
  {
    name: 'a-running-pod-stays-before-an-older-one',
    find: '|| byAge(a, b);',
    replace:
      "|| Number(a.status?.phase !== 'Running') - Number(b.status?.phase !== 'Running') || byAge(a, b);",
    fails: ['Surplus Pods > keeps the oldest of several Pods (rule 6)'],
  },
  {
    name: 'keeps-a-pod-that-has-no-node-yet',
    find: 'return Number(!a.spec?.nodeName) - Number(!b.spec?.nodeName) || byAge(a, b);',
    replace: 'return byAge(a, b);',
    fails: ['Surplus Pods > prefers a scheduled Pod to an older unscheduled one (rule 6)'],
  },
  {
    name: 'sorts-the-list-that-it-is-given',
    find: present,
    replace: `pods = (pods as Stored<Pod>[]).sort(placedThenOldest);\n  ${present}`,
    fails: ["Surplus Pods > doesn't modify the input array (rule 7)"],
  },
  {
    name: 'a-failed-pod-is-replaced-at-once',
    find: 'if (shouldRun && onNode.length === 0) missing.push(node.name);',
    replace: 'if (shouldRun && onNode.every(hasEnded)) missing.push(node.name);',
    fails: ['All nodes > waits until the old Pod is gone before replacing it (rule 8)'],
  },
  {
    name: 'does-not-wait-for-the-old-pod',
    find: 'if (shouldRun && onNode.length === 0) missing.push(node.name);',
    replace:
      'if (shouldRun && onNode.every(({ metadata }) => metadata.deletionTimestamp)) missing.push(node.name);',
    fails: ['All nodes > waits until the old Pod is gone before replacing it (rule 8)'],
  },
  {
    name: 'forgets-pods-without-a-node',
    find: 'const onNode = pods.filter((pod) => targetNode(pod) === node.name);',
    replace: 'const onNode = pods.filter((pod) => pod.spec?.nodeName === node.name);',
    fails: ['All nodes > counts an unscheduled Pod toward its target node (rule 8)'],
  },
  {
    name: 'a-plain-object-is-the-table',
    find: 'const onNode = pods.filter((pod) => targetNode(pod) === node.name);',
    replace:
      'const table: Record<string, Stored<Pod>[]> = {};\n    for (const pod of pods) if (targetNode(pod) === node.name) table[node.name] = [...(table[node.name] ?? []), pod];\n    const onNode = table[node.name] ?? [];',
    fails: ['All nodes > accepts any node name (rules 8 to 10)'],
  },
  {
    name: 'creates-where-a-pod-can-only-stay',
    find: 'if (shouldRun && onNode.length === 0)',
    replace: 'if (shouldContinue && onNode.length === 0)',
    fails: ["All nodes > skips nodes that shouldn't run a Pod (rule 8)"],
  },
  {
    name: 'ends-pods-where-no-new-one-would-come',
    find: 'findSurplus(onNode, shouldContinue)',
    replace: 'findSurplus(onNode, shouldRun)',
    fails: ["All nodes > keeps a Pod on a node where a new one wouldn't start (rule 9)"],
  },
  {
    name: 'leaves-the-pods-of-lost-nodes',
    find: '(pod) => !known.has(targetNode(pod))',
    replace: '() => false',
    fails: ['All nodes > returns the Pods of a deleted node as surplus (rule 10)'],
  },
  {
    name: 'one-pod-stays-on-a-lost-node',
    find: 'known.has(targetNode(pod))),\n    false,',
    replace: 'known.has(targetNode(pod))),\n    true,',
    fails: ['All nodes > returns the Pods of a deleted node as surplus (rule 10)'],
  },
  {
    name: 'adds-its-term-to-the-others',
    find: 'const required = { nodeSelectorTerms: [{ matchFields }] };',
    replace:
      'const before = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;\n  const required = { nodeSelectorTerms: [...(before?.nodeSelectorTerms ?? []), { matchFields }] };',
    fails: [
      "Pinning to a node > replaces the template's terms, since any matching term is enough (rule 11)",
    ],
  },
  {
    name: 'forgets-the-other-affinities',
    find: '    ...affinity,\n',
    replace: '',
    fails: ['Pinning to a node > keeps everything else in the affinity (rule 12)'],
  },
  {
    name: 'forgets-the-preferences',
    find: '      ...affinity?.nodeAffinity,\n',
    replace: '',
    fails: ['Pinning to a node > keeps everything else in the affinity (rule 12)'],
  },
  {
    name: 'changes-the-template',
    find: '  return {\n    ...affinity,\n    nodeAffinity: {\n      ...affinity?.nodeAffinity,\n      requiredDuringSchedulingIgnoredDuringExecution: required,\n    },\n  };',
    replace:
      '  const changed = affinity ?? {};\n  changed.nodeAffinity ??= {};\n  changed.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution = required;\n  return changed;',
    fails: ["Pinning to a node > doesn't modify the template's affinity (rule 12)"],
  },
  {
    name: 'copies-only-the-outside',
    find: '  return {\n    ...affinity,\n    nodeAffinity: {\n      ...affinity?.nodeAffinity,\n      requiredDuringSchedulingIgnoredDuringExecution: required,\n    },\n  };',
    replace:
      '  const copy = { ...affinity };\n  copy.nodeAffinity ??= {};\n  copy.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution = required;\n  return copy;',
    fails: ["Pinning to a node > doesn't modify the template's affinity (rule 12)"],
  },
  {
    name: 'new-pods-that-fail-do-not-stop-the-update',
    find: 'const unavailable = pods.filter(',
    replace: 'const unavailable = old.filter(',
    fails: ["Rolling updates > waits for a new Pod that isn't available yet (rule 14)"],
  },
  {
    name: 'old-pods-that-fail-do-not-count',
    find: 'const unavailable = pods.filter(({ isAvailable }) => !isAvailable).length;',
    replace:
      'const unavailable = pods.filter(({ isOld, isAvailable }) => !isOld && !isAvailable).length;',
    fails: ['Rolling updates > counts unavailable old Pods toward the limit (rule 14)'],
  },
  {
    name: 'bad-old-pods-wait-for-their-turn',
    find: '    ...old.filter(({ isAvailable }) => !isAvailable),\n',
    replace: '    ...old.filter(({ isAvailable }) => !isAvailable).slice(0, maxUnavailable),\n',
    fails: ['Rolling updates > deletes unavailable old Pods immediately (rule 13)'],
  },
  {
    name: 'counts-below-zero',
    find: 'Math.max(0, maxUnavailable - unavailable)',
    replace: 'maxUnavailable - unavailable',
    fails: [
      'Rolling updates > deletes no available Pod if too many are already unavailable (rule 14)',
    ],
  },
  {
    name: 'replaces-new-pods-too',
    find: 'const old = pods.filter(({ isOld }) => isOld);',
    replace: 'const old = [...pods];',
    fails: ['Rolling updates > never deletes new Pods (rules 13 and 14)'],
  },
  {
    name: 'removes-only-the-first-pod-that-has-ended',
    find: '[...present.filter(hasEnded), ...others]',
    replace: '[...present.filter(hasEnded).slice(0, 1), ...others]',
    fails: ['Surplus Pods > returns a finished Pod as surplus (rule 5)'],
  },
  {
    name: 'leaves-old-pods-alone-that-never-started',
    find: 'const old = pods.filter(({ isOld }) => isOld);',
    replace:
      "const old = pods.filter(({ isOld, pod }) => isOld && pod.status?.phase !== 'Pending');",
    fails: ['Rolling updates > deletes unavailable old Pods immediately (rule 13)'],
  },
  {
    name: 'goes-on-while-a-pod-is-leaving',
    find: 'const unavailable = pods.filter(({ isAvailable }) => !isAvailable).length;',
    replace:
      'const unavailable = pods.filter(\n    ({ isAvailable, pod }) => !isAvailable && !pod.metadata.deletionTimestamp,\n  ).length;',
    fails: [
      'Rolling updates > counts a terminating Pod as unavailable and waits for it (rule 14)',
      'Rolling updates > replaces the right Pods in random updates (rules 13 and 14)',
    ],
  },
  {
    name: 'ignores-the-taints-of-kubernetes-itself',
    find: '({ effect }) => effect === wanted',
    replace: "({ effect, key }) => effect === wanted && !key.startsWith('node.kubernetes.io/')",
    fails: ["Node eligibility > looks only at a taint's effect, not its key (rules 2 and 3)"],
  },
  {
    name: 'keeps-the-pod-that-is-ready',
    find: '|| byAge(a, b)',
    replace:
      "|| Number(!a.status?.conditions?.some((c) => c.type === 'Ready' && c.status === 'True')) - Number(!b.status?.conditions?.some((c) => c.type === 'Ready' && c.status === 'True')) || byAge(a, b)",
    fails: [
      'Surplus Pods > keeps the oldest Pod, even if a newer one started first and is ready (rule 6)',
    ],
  },
  {
    name: 'keeps-the-pod-that-started-first',
    find: '|| byAge(a, b)',
    replace:
      '|| (a.status?.startTime && b.status?.startTime ? a.status.startTime.localeCompare(b.status.startTime) : 0) || byAge(a, b)',
    fails: [
      'Surplus Pods > keeps the oldest Pod, even if a newer one started first and is ready (rule 6)',
    ],
  },
  {
    name: 'loses-the-pod-affinity',
    find: '    ...affinity,\n',
    replace:
      '    ...(affinity?.podAntiAffinity && { podAntiAffinity: affinity.podAntiAffinity }),\n',
    fails: ['Pinning to a node > keeps everything else in the affinity (rule 12)'],
  },
  {
    name: 'cuts-the-name-of-the-node-at-a-dot',
    find: 'values: [node]',
    replace: "values: [node.split('.')[0]!]",
    fails: ['Pinning to a node > accepts a node name with dots (rule 11)'],
  },
  {
    name: 'takes-zero-for-one',
    find: 'maxUnavailable - unavailable',
    replace: '(maxUnavailable || 1) - unavailable',
    fails: ['Rolling updates > deletes up to maxUnavailable old Pods, in array order (rule 14)'],
  },
];
