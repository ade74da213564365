import type { Mutant } from '../../../author/mutant.ts';

const permission = 'May it preempt?';
const protection = 'Protected Pods';
const victims = 'Victims';
const choice = 'The node where it hurts least';

/** Mistakes that people make when they decide who must go. */
export const mutants: Mutant[] = [
  {
    name: 'never-means-nothing',
    find: "  if (pod.spec?.preemptionPolicy === 'Never') return false;\n",
    replace: '',
    fails: [`${permission} > a Pod may preempt, unless its policy is Never (rules 1 and 3)`],
  },
  {
    name: 'only-a-written-policy-allows-it',
    find: "pod.spec?.preemptionPolicy === 'Never'",
    replace: "pod.spec?.preemptionPolicy !== 'PreemptLowerPriority'",
    fails: [`${permission} > a Pod may preempt, unless its policy is Never (rules 1 and 3)`],
  },
  {
    name: 'does-not-wait-for-its-victims',
    find: 'return !nominated?.pods.some((each) => isPreempted(each) && priorityOf(each) < priorityOf(pod));',
    replace: 'return true;',
    fails: [`${permission} > while a victim on the nominated node stops, the Pod waits (rule 2)`],
  },
  {
    name: 'waits-for-victims-anywhere',
    find: '!nominated?.pods.some(',
    replace: '!nodeInfos.flatMap(({ pods }) => pods).some(',
    fails: [`${permission} > a victim on another node does not matter (rule 2)`],
  },
  {
    name: 'waits-for-every-deleted-pod',
    find: 'isPreempted(each) && priorityOf',
    replace: 'each.metadata?.deletionTimestamp && priorityOf',
    fails: [`${permission} > a Pod that is deleted for another reason does not matter (rule 2)`],
  },
  {
    name: 'waits-for-victims-of-others',
    find: 'isPreempted(each) && priorityOf(each) < priorityOf(pod)',
    replace: 'isPreempted(each)',
    fails: [`${permission} > only a victim with a lower priority makes room for this Pod (rule 2)`],
  },
  {
    name: 'one-more-may-go',
    find: 'left[i]! < 0',
    replace: 'left[i]! < -1',
    fails: [`${protection} > a budget protects all Pods after those that may go (rules 4 to 6)`],
  },
  {
    name: 'an-unwritten-budget-allows-all',
    find: 'status?.disruptionsAllowed ?? 0',
    replace: 'status?.disruptionsAllowed ?? Number.POSITIVE_INFINITY',
    fails: [`${protection} > a budget whose status is not written yet allows nothing (rule 4)`],
  },
  {
    name: 'all-budgets-cover-all-pods',
    find: '      if (!covers(budget, pod)) continue;\n',
    replace: '      if (!budget) continue;\n',
    fails: [`${protection} > only Pods that a budget covers take from it (rule 5)`],
  },
  {
    name: 'stops-at-the-first-empty-budget',
    find: 'if (left[i]! < 0) isProtected = true;',
    replace: 'if (left[i]! < 0) return true;',
    fails: [
      `${protection} > a Pod takes from all budgets that cover it, even from the last one (rules 5 and 6)`,
    ],
  },
  {
    name: 'the-last-budget-decides',
    find: 'if (left[i]! < 0) isProtected = true;',
    replace: 'isProtected = left[i]! < 0;',
    fails: [
      `${protection} > a Pod takes from all budgets that cover it, even from the last one (rules 5 and 6)`,
    ],
  },
  {
    name: 'evicts-equals',
    find: 'priorityOf(each) < priorityOf(pod));\n  let staying',
    replace: 'priorityOf(each) <= priorityOf(pod));\n  let staying',
    fails: [`${victims} > a Pod with the same or a higher priority cannot go (rule 7)`],
  },
  {
    name: 'does-not-ask-whether-it-helps',
    find: 'lower.length === 0 || !fits(staying)',
    replace: 'lower.length === 0',
    fails: [`${victims} > if the new Pod does not fit without them, nobody goes (rule 8)`],
  },
  {
    name: 'evicts-all-that-may-go',
    find: 'if (fits([...staying, each])) staying = [...staying, each];\n    else victims.push(each);',
    replace: 'victims.push(each);',
    fails: [`${victims} > the Pods that must go are victims, and all others stay (rules 7 to 10)`],
  },
  {
    name: 'forgets-who-was-put-back',
    find: 'if (fits([...staying, each])) staying = [...staying, each];\n    else',
    replace: 'if (!fits([...staying, each]))',
    fails: [`${victims} > the Pods that must go are victims, and all others stay (rules 7 to 10)`],
  },
  {
    name: 'puts-back-in-the-order-of-the-node',
    find: '  lower.sort(byImportance);\n',
    replace: '',
    fails: [`${victims} > the most important Pod is put back first (rule 9)`],
  },
  {
    name: 'stops-at-the-first-victim',
    find: 'if (fits([...staying, each])) staying',
    replace: 'if (victims.length === 0 && fits([...staying, each])) staying',
    fails: [`${victims} > a smaller Pod can stay after a larger one had to go (rule 9)`],
  },
  {
    name: 'knows-no-start-times',
    find: 'priorityOf(b) - priorityOf(a) || startOf(a) - startOf(b)',
    replace: 'priorityOf(b) - priorityOf(a)',
    fails: [
      `${victims} > of equal priorities, the Pod that has run longer is put back first (rule 9)`,
    ],
  },
  {
    name: 'puts-protected-pods-back-last',
    find: 'of [...safe, ...lower.filter((one) => !safe.includes(one))]',
    replace: 'of [...lower.filter((one) => !safe.includes(one)), ...safe]',
    fails: [`${victims} > protected Pods are put back before more important ones (rule 9)`],
  },
  {
    name: 'budgets-in-the-order-of-the-node',
    find: 'findProtected(lower, budgets)',
    replace: 'findProtected(nodeInfo.pods.filter((each) => lower.includes(each)), budgets)',
    fails: [`${victims} > the most important Pods use up the budget (rule 9)`],
  },
  {
    name: 'victims-as-they-were-found',
    find: 'victims: victims.sort(byImportance),',
    replace: 'victims,',
    fails: [`${victims} > the victims are in order, and the protected ones are counted (rule 10)`],
  },
  {
    name: 'counts-all-protected-pods',
    find: 'victims.filter((each) => safe.includes(each)).length',
    replace: 'safe.length',
    fails: [`${victims} > protected Pods are put back before more important ones (rule 9)`],
  },
  {
    name: 'sorts-the-pods-of-the-node',
    find: '  const lower = nodeInfo.pods.filter(',
    replace: '  const lower = (nodeInfo.pods as Pod[]).sort(byImportance).filter(',
    fails: [`${victims} > neither the node nor the budgets are changed`],
  },
  {
    name: 'does-not-care-about-budgets',
    find: '    a.violations - b.violations ||\n',
    replace: '',
    fails: [`${choice} > the fewest violations win (rule 11)`],
  },
  {
    name: 'prefers-few-victims',
    find: '    priorityOf(first) - priorityOf(second) ||\n',
    replace: '',
    fails: [`${choice} > the lowest priority of the most important victim wins (rule 12)`],
  },
  {
    name: 'does-not-add-up',
    find: '    sumPriorities(a) - sumPriorities(b) ||\n',
    replace: '',
    fails: [`${choice} > then the smallest sum of the priorities wins (rule 13)`],
  },
  {
    name: 'negative-priorities-make-it-cheaper',
    find: 'sum + priorityOf(each) + 2 ** 31',
    replace: 'sum + priorityOf(each)',
    fails: [`${choice} > a victim with a negative priority adds to the sum, too (rule 13)`],
  },
  {
    name: 'the-oldest-must-go',
    find: 'startOf(second) - startOf(first)',
    replace: 'startOf(first) - startOf(second)',
    fails: [`${choice} > then the victim that was started last goes (rule 14)`],
  },
  {
    name: 'the-last-of-equals-wins',
    find: 'comparePain(candidate, best) < 0',
    replace: 'comparePain(candidate, best) <= 0',
    fails: [`${choice} > if all are equal, the first one wins (rule 15)`],
  },
  {
    name: 'puts-protected-pods-back-twice',
    find: '...lower.filter((one) => !safe.includes(one))',
    replace: '...lower',
    fails: ['Victims > a protected Pod is put back once, and takes its room once (rule 9)'],
  },
  {
    name: 'finds-the-node-by-the-beginning-of-its-name',
    find: 'keyOf(node) === pod.status?.nominatedNodeName',
    replace: "keyOf(node).startsWith(pod.status?.nominatedNodeName || '\\0')",
    fails: ['May it preempt? > a victim on another node does not matter (rule 2)'],
  },
  {
    name: 'waits-only-for-victims-of-its-namespace',
    find: 'isPreempted(each) && priorityOf(each) < priorityOf(pod)',
    replace:
      'isPreempted(each) && priorityOf(each) < priorityOf(pod) && each.metadata?.namespace === pod.metadata?.namespace',
    fails: [
      'May it preempt? > one victim with a lower priority is enough, of whatever kind it is (rule 2)',
    ],
  },
  {
    name: 'looks-only-at-the-first-victim',
    find: 'nominated?.pods.some((each) => isPreempted(each) && priorityOf(each) < priorityOf(pod))',
    replace:
      'nominated?.pods.filter(isPreempted).slice(0, 1).some((each) => priorityOf(each) < priorityOf(pod))',
    fails: [
      'May it preempt? > one victim with a lower priority is enough, of whatever kind it is (rule 2)',
    ],
  },
  {
    name: 'a-critical-pod-never-waits',
    find: "if (pod.spec?.preemptionPolicy === 'Never') return false;",
    replace:
      "if (pod.spec?.preemptionPolicy === 'Never') return false; if (priorityOf(pod) >= 2e9) return true;",
    fails: ['May it preempt? > a Pod of the highest priority waits for its victims, too (rule 2)'],
  },
  {
    name: 'waits-only-for-victims-that-have-started',
    find: 'isPreempted(each) && priorityOf(each) < priorityOf(pod)',
    replace:
      "isPreempted(each) && priorityOf(each) < priorityOf(pod) && each.status?.phase !== 'Pending'",
    fails: [
      'May it preempt? > one victim with a lower priority is enough, of whatever kind it is (rule 2)',
    ],
  },
  {
    name: 'no-budget-covers-a-pod-that-is-being-deleted',
    find: 'if (!covers(budget, pod)) continue;',
    replace: 'if (!covers(budget, pod) || pod.metadata?.deletionTimestamp) continue;',
    fails: [
      'Protected Pods > every kind of Pod takes from a budget that covers it (rules 5 and 6)',
    ],
  },
  {
    name: 'no-budget-covers-a-pod-that-is-not-ready',
    find: 'if (!covers(budget, pod)) continue;',
    replace:
      "if (!covers(budget, pod) || pod.status?.conditions?.some((c) => c.type === 'Ready' && c.status === 'False')) continue;",
    fails: [
      'Protected Pods > every kind of Pod takes from a budget that covers it (rules 5 and 6)',
    ],
  },
  {
    name: 'no-budget-covers-a-pod-that-has-not-started',
    find: 'if (!covers(budget, pod)) continue;',
    replace: "if (!covers(budget, pod) || pod.status?.phase === 'Pending') continue;",
    fails: [
      'Protected Pods > every kind of Pod takes from a budget that covers it (rules 5 and 6)',
    ],
  },
  {
    name: 'without-a-status-the-spec-counts',
    find: '({ status }) => status?.disruptionsAllowed ?? 0',
    replace:
      '({ spec, status }) => status?.disruptionsAllowed ?? Number(spec?.maxUnavailable ?? 0)',
    fails: ['Protected Pods > only disruptionsAllowed says how many may go (rule 4)'],
  },
  {
    name: 'subtracts-disrupted-pods-again',
    find: 'status?.disruptionsAllowed ?? 0',
    replace: '(status?.disruptionsAllowed ?? 0) - Object.keys(status?.disruptedPods ?? {}).length',
    fails: ['Protected Pods > only disruptionsAllowed says how many may go (rule 4)'],
  },
  {
    name: 'skips-a-budget-with-an-old-status',
    find: 'if (!covers(budget, pod)) continue;',
    replace:
      'if (!covers(budget, pod) || (budget.status?.observedGeneration ?? 0) < (budget.metadata?.generation ?? 0)) continue;',
    fails: ['Protected Pods > only disruptionsAllowed says how many may go (rule 4)'],
  },
  {
    name: 'victims-must-be-of-the-same-namespace',
    find: 'const lower = nodeInfo.pods.filter((each) => priorityOf(each) < priorityOf(pod));',
    replace:
      'const lower = nodeInfo.pods.filter((each) => priorityOf(each) < priorityOf(pod) && each.metadata?.namespace === pod.metadata?.namespace);',
    fails: ['Victims > only its priority says whether a Pod can go (rules 7 and 8)'],
  },
  {
    name: 'spares-kube-system',
    find: 'const lower = nodeInfo.pods.filter((each) => priorityOf(each) < priorityOf(pod));',
    replace:
      "const lower = nodeInfo.pods.filter((each) => priorityOf(each) < priorityOf(pod) && each.metadata?.namespace !== 'kube-system');",
    fails: ['Victims > only its priority says whether a Pod can go (rules 7 and 8)'],
  },
  {
    name: 'spares-pods-of-daemon-sets',
    find: 'const lower = nodeInfo.pods.filter((each) => priorityOf(each) < priorityOf(pod));',
    replace:
      "const lower = nodeInfo.pods.filter((each) => priorityOf(each) < priorityOf(pod) && each.metadata?.ownerReferences?.[0]?.kind !== 'DaemonSet');",
    fails: ['Victims > only its priority says whether a Pod can go (rules 7 and 8)'],
  },
  {
    name: 'spares-pods-that-never-preempt',
    find: 'const lower = nodeInfo.pods.filter((each) => priorityOf(each) < priorityOf(pod));',
    replace:
      "const lower = nodeInfo.pods.filter((each) => priorityOf(each) < priorityOf(pod) && each.spec?.preemptionPolicy !== 'Never');",
    fails: ['Victims > only its priority says whether a Pod can go (rules 7 and 8)'],
  },
  {
    name: 'spares-critical-pods',
    find: 'const lower = nodeInfo.pods.filter((each) => priorityOf(each) < priorityOf(pod));',
    replace:
      'const lower = nodeInfo.pods.filter((each) => priorityOf(each) < priorityOf(pod) && priorityOf(each) < 2e9);',
    fails: ['Victims > only its priority says whether a Pod can go (rules 7 and 8)'],
  },
  {
    name: 'a-pod-that-is-being-deleted-takes-no-room',
    find: 'let staying = nodeInfo.pods.filter((each) => !lower.includes(each));',
    replace:
      'let staying = nodeInfo.pods.filter((each) => !lower.includes(each) && !each.metadata?.deletionTimestamp);',
    fails: ['Victims > only its priority says whether a Pod can go (rules 7 and 8)'],
  },
  {
    name: 'takes-away-all-pods-of-a-name',
    find: '!lower.includes(each));',
    replace: '!lower.some((o) => o.metadata?.name === each.metadata?.name));',
    fails: ['Victims > Pods of the same name in two namespaces are two Pods (rules 7 to 10)'],
  },
  {
    name: 'counts-violations-by-name',
    find: 'victims.filter((each) => safe.includes(each))',
    replace: 'victims.filter((each) => safe.some((o) => o.metadata?.name === each.metadata?.name))',
    fails: ['Victims > Pods of the same name in two namespaces are two Pods (rules 7 to 10)'],
  },
  {
    name: 'puts-back-one-pod-of-each-name',
    find: '!safe.includes(one)',
    replace: '!safe.some((o) => o.metadata?.name === one.metadata?.name)',
    fails: ['Victims > Pods of the same name in two namespaces are two Pods (rules 7 to 10)'],
  },
  {
    name: 'puts-back-only-10-pods',
    find: '  lower.sort(byImportance);',
    replace: 'lower.sort(byImportance); lower.splice(10);',
    fails: ['Victims > a large Pod can have many victims (rule 9)'],
  },
  {
    name: 'gives-up-at-more-than-10-victims',
    find: '  return {\n    nodeName',
    replace: 'if (victims.length > 10) return undefined; return {\n    nodeName',
    fails: ['Victims > a large Pod can have many victims (rule 9)'],
  },
  {
    name: 'counts-the-victims-before-the-sum',
    find: 'sumPriorities(a) - sumPriorities(b) ||',
    replace: 'a.victims.length - b.victims.length || sumPriorities(a) - sumPriorities(b) ||',
    fails: [
      'The node where it hurts least > every difference counts, however small or large it is (rules 11 to 14)',
    ],
  },
  {
    name: 'compares-priorities-in-32-bits',
    find: 'priorityOf(first) - priorityOf(second) ||',
    replace: '((priorityOf(first) - priorityOf(second)) | 0) ||',
    fails: [
      'The node where it hurts least > every difference counts, however small or large it is (rules 11 to 14)',
    ],
  },
  {
    name: 'compares-times-in-32-bits',
    find: 'startOf(second) - startOf(first)',
    replace:
      '(startOf(first) > 9e15 || startOf(second) > 9e15 ? startOf(second) - startOf(first) : (startOf(second) - startOf(first)) | 0)',
    fails: [
      'The node where it hurts least > every difference counts, however small or large it is (rules 11 to 14)',
    ],
  },
  {
    name: 'asks-only-whether-there-are-violations',
    find: 'a.violations - b.violations',
    replace: 'Math.sign(a.violations) - Math.sign(b.violations)',
    fails: [
      'The node where it hurts least > every difference counts, however small or large it is (rules 11 to 14)',
    ],
  },
  {
    name: 'compares-only-100-candidates',
    find: 'for (const candidate of candidates)',
    replace: 'for (const candidate of candidates.slice(0, 100))',
    fails: ['The node where it hurts least > the best candidate can be the last of many (rule 12)'],
  },
  {
    name: 'a-victim-that-is-being-deleted-costs-nothing',
    find: 'victims.reduce(',
    replace: 'victims.filter((p) => !p.metadata?.deletionTimestamp).reduce(',
    fails: ['The node where it hurts least > every kind of victim adds to the sum (rule 13)'],
  },
  {
    name: 'takes-the-time-of-creation',
    find: 'startOf(second) - startOf(first)',
    replace:
      "Date.parse(second.metadata?.creationTimestamp ?? '') - Date.parse(first.metadata?.creationTimestamp ?? '') || startOf(second) - startOf(first)",
    fails: [
      'The node where it hurts least > every difference counts, however small or large it is (rules 11 to 14)',
    ],
  },
  {
    name: 'a-budget-stays-used-up-for-the-next-call',
    find: '      left[i]! -= 1;\n',
    replace:
      '      const used = ((findProtected as any).used ??= new WeakMap());\n      left[i] = (used.get(budget) ?? left[i]) - 1;\n      used.set(budget, left[i]);\n',
    fails: ['Protected Pods > each call begins with the whole budget (rule 4)'],
  },
  {
    name: 'counts-budgets-by-their-names',
    find: 'left[i]! -= 1;\n      if (left[i]! < 0) isProtected = true;',
    replace:
      'const first = budgets.findIndex(({ metadata }) => metadata?.name === budget.metadata?.name);\n      left[first]! -= 1;\n      if (left[first]! < 0) isProtected = true;',
    fails: [
      'Protected Pods > budgets of the same name in two namespaces are two budgets (rules 4 and 5)',
    ],
  },
  {
    name: 'highest-priority-is-at-least-0',
    find: 'priorityOf(first) - priorityOf(second)',
    replace: 'Math.max(0, priorityOf(first)) - Math.max(0, priorityOf(second))',
    fails: [
      'The node where it hurts least > priorities can be 0, negative or absent (rules 12 and 13)',
    ],
  },
  {
    name: 'asks-the-budgets-again-about-the-victims',
    find: 'victims.filter((each) => safe.includes(each)).length',
    replace: 'findProtected(victims, budgets).length',
    fails: [
      'Victims > a victim stays protected, even if the Pod that used up the budget can stay (rule 10)',
    ],
  },
];
