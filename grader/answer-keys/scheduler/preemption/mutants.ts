import type { Mutant } from '../../../author/mutant.ts';

const eligibilityGroup = 'Eligibility';
const protectionGroup = 'Protected Pods';
const victimsGroup = 'Victims';
const nodeChoiceGroup = 'Choosing the node';

/** Common mistakes in choosing preemption victims. */
export const mutants: Mutant[] = [
  {
    name: 'never-means-nothing',
    find: "  if (pod.spec?.preemptionPolicy === 'Never') return false;\n",
    replace: '',
    fails: [`${eligibilityGroup} > lets a Pod preempt unless its policy is Never (rules 1 and 3)`],
  },
  {
    name: 'only-a-written-policy-allows-it',
    find: "pod.spec?.preemptionPolicy === 'Never'",
    replace: "pod.spec?.preemptionPolicy !== 'PreemptLowerPriority'",
    fails: [`${eligibilityGroup} > lets a Pod preempt unless its policy is Never (rules 1 and 3)`],
  },
  {
    name: 'does-not-wait-for-its-victims',
    find: 'return !nominated?.pods.some((each) => isPreempted(each) && priorityOf(each) < priorityOf(pod));',
    replace: 'return true;',
    fails: [
      `${eligibilityGroup} > waits while a victim on the nominated node is terminating (rule 2)`,
    ],
  },
  {
    name: 'waits-for-victims-anywhere',
    find: '!nominated?.pods.some(',
    replace: '!nodeInfos.flatMap(({ pods }) => pods).some(',
    fails: [`${eligibilityGroup} > ignores victims on other nodes (rule 2)`],
  },
  {
    name: 'waits-for-every-deleted-pod',
    find: 'isPreempted(each) && priorityOf',
    replace: 'each.metadata?.deletionTimestamp && priorityOf',
    fails: [
      `${eligibilityGroup} > ignores a Pod that is being deleted for another reason (rule 2)`,
    ],
  },
  {
    name: 'waits-for-victims-of-others',
    find: 'isPreempted(each) && priorityOf(each) < priorityOf(pod)',
    replace: 'isPreempted(each)',
    fails: [`${eligibilityGroup} > waits only for victims with a lower priority (rule 2)`],
  },
  {
    name: 'one-more-may-go',
    find: 'left[i]! < 0',
    replace: 'left[i]! < -1',
    fails: [
      `${protectionGroup} > protects every Pod once the allowed disruptions are used up (rules 4 to 6)`,
    ],
  },
  {
    name: 'an-unwritten-budget-allows-all',
    find: 'status?.disruptionsAllowed ?? 0',
    replace: 'status?.disruptionsAllowed ?? Number.POSITIVE_INFINITY',
    fails: [
      `${protectionGroup} > allows no disruptions if the budget's status isn't set yet (rule 4)`,
    ],
  },
  {
    name: 'all-budgets-cover-all-pods',
    find: '      if (!covers(budget, pod)) continue;\n',
    replace: '      if (!budget) continue;\n',
    fails: [`${protectionGroup} > counts a Pod only against budgets that cover it (rule 5)`],
  },
  {
    name: 'stops-at-the-first-empty-budget',
    find: 'if (left[i]! < 0) isProtected = true;',
    replace: 'if (left[i]! < 0) return true;',
    fails: [
      `${protectionGroup} > counts a Pod against every budget that covers it, including the last (rules 5 and 6)`,
    ],
  },
  {
    name: 'the-last-budget-decides',
    find: 'if (left[i]! < 0) isProtected = true;',
    replace: 'isProtected = left[i]! < 0;',
    fails: [
      `${protectionGroup} > counts a Pod against every budget that covers it, including the last (rules 5 and 6)`,
    ],
  },
  {
    name: 'evicts-equals',
    find: 'priorityOf(each) < priorityOf(pod));\n  let staying',
    replace: 'priorityOf(each) <= priorityOf(pod));\n  let staying',
    fails: [`${victimsGroup} > never picks a Pod with the same or a higher priority (rule 7)`],
  },
  {
    name: 'does-not-ask-whether-it-helps',
    find: 'lower.length === 0 || !fits(staying)',
    replace: 'lower.length === 0',
    fails: [
      `${victimsGroup} > returns undefined if removing every lower-priority Pod isn't enough (rule 8)`,
    ],
  },
  {
    name: 'evicts-all-that-may-go',
    find: 'if (fits([...staying, each])) staying = [...staying, each];\n    else victims.push(each);',
    replace: 'victims.push(each);',
    fails: [`${victimsGroup} > picks only the Pods that have to go as victims (rules 7 to 10)`],
  },
  {
    name: 'forgets-who-was-put-back',
    find: 'if (fits([...staying, each])) staying = [...staying, each];\n    else',
    replace: 'if (!fits([...staying, each]))',
    fails: [`${victimsGroup} > picks only the Pods that have to go as victims (rules 7 to 10)`],
  },
  {
    name: 'puts-back-in-the-order-of-the-node',
    find: '  lower.sort(byImportance);\n',
    replace: '',
    fails: [`${victimsGroup} > reprieves the most important Pod first (rule 9)`],
  },
  {
    name: 'stops-at-the-first-victim',
    find: 'if (fits([...staying, each])) staying',
    replace: 'if (victims.length === 0 && fits([...staying, each])) staying',
    fails: [
      `${victimsGroup} > reprieves a smaller Pod after a larger one has become a victim (rule 9)`,
    ],
  },
  {
    name: 'knows-no-start-times',
    find: 'priorityOf(b) - priorityOf(a) || startOf(a) - startOf(b)',
    replace: 'priorityOf(b) - priorityOf(a)',
    fails: [
      `${victimsGroup} > reprieves the longer-running Pod first if priorities are equal (rule 9)`,
    ],
  },
  {
    name: 'puts-protected-pods-back-last',
    find: 'of [...safe, ...lower.filter((one) => !safe.includes(one))]',
    replace: 'of [...lower.filter((one) => !safe.includes(one)), ...safe]',
    fails: [`${victimsGroup} > reprieves protected Pods before more important ones (rule 9)`],
  },
  {
    name: 'budgets-in-the-order-of-the-node',
    find: 'findProtected(lower, budgets)',
    replace: 'findProtected(nodeInfo.pods.filter((each) => lower.includes(each)), budgets)',
    fails: [`${victimsGroup} > uses up the budget on the most important Pods (rule 9)`],
  },
  {
    name: 'victims-as-they-were-found',
    find: 'victims: victims.sort(byImportance),',
    replace: 'victims,',
    fails: [`${victimsGroup} > sorts the victims and counts the protected ones (rule 10)`],
  },
  {
    name: 'counts-all-protected-pods',
    find: 'victims.filter((each) => safe.includes(each)).length',
    replace: 'safe.length',
    fails: [`${victimsGroup} > reprieves protected Pods before more important ones (rule 9)`],
  },
  {
    name: 'sorts-the-pods-of-the-node',
    find: '  const lower = nodeInfo.pods.filter(',
    replace: '  const lower = (nodeInfo.pods as Pod[]).sort(byImportance).filter(',
    fails: [`${victimsGroup} > doesn't modify the node or the budgets`],
  },
  {
    name: 'does-not-care-about-budgets',
    find: '    a.violations - b.violations ||\n',
    replace: '',
    fails: [`${nodeChoiceGroup} > picks the candidate with the fewest violations (rule 11)`],
  },
  {
    name: 'prefers-few-victims',
    find: '    priorityOf(first) - priorityOf(second) ||\n',
    replace: '',
    fails: [
      `${nodeChoiceGroup} > picks the candidate whose most important victim has the lowest priority (rule 12)`,
    ],
  },
  {
    name: 'does-not-add-up',
    find: '    sumPriorities(a) - sumPriorities(b) ||\n',
    replace: '',
    fails: [`${nodeChoiceGroup} > breaks a tie by the smallest sum of priorities (rule 13)`],
  },
  {
    name: 'negative-priorities-make-it-cheaper',
    find: 'sum + priorityOf(each) + 2 ** 31',
    replace: 'sum + priorityOf(each)',
    fails: [
      `${nodeChoiceGroup} > increases the sum even for a victim with a negative priority (rule 13)`,
    ],
  },
  {
    name: 'the-oldest-must-go',
    find: 'startOf(second) - startOf(first)',
    replace: 'startOf(first) - startOf(second)',
    fails: [
      `${nodeChoiceGroup} > breaks a remaining tie by the most recently started victim (rule 14)`,
    ],
  },
  {
    name: 'the-last-of-equals-wins',
    find: 'compareCost(candidate, best) < 0',
    replace: 'compareCost(candidate, best) <= 0',
    fails: [`${nodeChoiceGroup} > picks the first candidate if they all tie (rule 15)`],
  },
  {
    name: 'puts-protected-pods-back-twice',
    find: '...lower.filter((one) => !safe.includes(one))',
    replace: '...lower',
    fails: [
      "Victims > reprieves a protected Pod only once, so that it isn't counted twice (rule 9)",
    ],
  },
  {
    name: 'finds-the-node-by-the-beginning-of-its-name',
    find: 'keyOf(node) === pod.status?.nominatedNodeName',
    replace: "keyOf(node).startsWith(pod.status?.nominatedNodeName || '\\0')",
    fails: ['Eligibility > ignores victims on other nodes (rule 2)'],
  },
  {
    name: 'waits-only-for-victims-of-its-namespace',
    find: 'isPreempted(each) && priorityOf(each) < priorityOf(pod)',
    replace:
      'isPreempted(each) && priorityOf(each) < priorityOf(pod) && each.metadata?.namespace === pod.metadata?.namespace',
    fails: ['Eligibility > waits for even one lower-priority victim, of any kind (rule 2)'],
  },
  {
    name: 'looks-only-at-the-first-victim',
    find: 'nominated?.pods.some((each) => isPreempted(each) && priorityOf(each) < priorityOf(pod))',
    replace:
      'nominated?.pods.filter(isPreempted).slice(0, 1).some((each) => priorityOf(each) < priorityOf(pod))',
    fails: ['Eligibility > waits for even one lower-priority victim, of any kind (rule 2)'],
  },
  {
    name: 'a-critical-pod-never-waits',
    find: "if (pod.spec?.preemptionPolicy === 'Never') return false;",
    replace:
      "if (pod.spec?.preemptionPolicy === 'Never') return false; if (priorityOf(pod) >= 2e9) return true;",
    fails: [
      'Eligibility > makes even a Pod with the highest priority wait for its victims (rule 2)',
    ],
  },
  {
    name: 'waits-only-for-victims-that-have-started',
    find: 'isPreempted(each) && priorityOf(each) < priorityOf(pod)',
    replace:
      "isPreempted(each) && priorityOf(each) < priorityOf(pod) && each.status?.phase !== 'Pending'",
    fails: ['Eligibility > waits for even one lower-priority victim, of any kind (rule 2)'],
  },
  {
    name: 'no-budget-covers-a-pod-that-is-being-deleted',
    find: 'if (!covers(budget, pod)) continue;',
    replace: 'if (!covers(budget, pod) || pod.metadata?.deletionTimestamp) continue;',
    fails: [
      'Protected Pods > counts every kind of Pod against a budget that covers it (rules 5 and 6)',
    ],
  },
  {
    name: 'no-budget-covers-a-pod-that-is-not-ready',
    find: 'if (!covers(budget, pod)) continue;',
    replace:
      "if (!covers(budget, pod) || pod.status?.conditions?.some((c) => c.type === 'Ready' && c.status === 'False')) continue;",
    fails: [
      'Protected Pods > counts every kind of Pod against a budget that covers it (rules 5 and 6)',
    ],
  },
  {
    name: 'no-budget-covers-a-pod-that-has-not-started',
    find: 'if (!covers(budget, pod)) continue;',
    replace: "if (!covers(budget, pod) || pod.status?.phase === 'Pending') continue;",
    fails: [
      'Protected Pods > counts every kind of Pod against a budget that covers it (rules 5 and 6)',
    ],
  },
  {
    name: 'without-a-status-the-spec-counts',
    find: '({ status }) => status?.disruptionsAllowed ?? 0',
    replace:
      '({ spec, status }) => status?.disruptionsAllowed ?? Number(spec?.maxUnavailable ?? 0)',
    fails: ['Protected Pods > reads the allowance only from disruptionsAllowed (rule 4)'],
  },
  {
    name: 'subtracts-disrupted-pods-again',
    find: 'status?.disruptionsAllowed ?? 0',
    replace: '(status?.disruptionsAllowed ?? 0) - Object.keys(status?.disruptedPods ?? {}).length',
    fails: ['Protected Pods > reads the allowance only from disruptionsAllowed (rule 4)'],
  },
  {
    name: 'skips-a-budget-with-an-old-status',
    find: 'if (!covers(budget, pod)) continue;',
    replace:
      'if (!covers(budget, pod) || (budget.status?.observedGeneration ?? 0) < (budget.metadata?.generation ?? 0)) continue;',
    fails: ['Protected Pods > reads the allowance only from disruptionsAllowed (rule 4)'],
  },
  {
    name: 'victims-must-be-of-the-same-namespace',
    find: 'const lower = nodeInfo.pods.filter((each) => priorityOf(each) < priorityOf(pod));',
    replace:
      'const lower = nodeInfo.pods.filter((each) => priorityOf(each) < priorityOf(pod) && each.metadata?.namespace === pod.metadata?.namespace);',
    fails: [
      'Victims > decides whether a Pod can be a victim by its priority alone (rules 7 and 8)',
    ],
  },
  {
    name: 'spares-kube-system',
    find: 'const lower = nodeInfo.pods.filter((each) => priorityOf(each) < priorityOf(pod));',
    replace:
      "const lower = nodeInfo.pods.filter((each) => priorityOf(each) < priorityOf(pod) && each.metadata?.namespace !== 'kube-system');",
    fails: [
      'Victims > decides whether a Pod can be a victim by its priority alone (rules 7 and 8)',
    ],
  },
  {
    name: 'spares-pods-of-daemon-sets',
    find: 'const lower = nodeInfo.pods.filter((each) => priorityOf(each) < priorityOf(pod));',
    replace:
      "const lower = nodeInfo.pods.filter((each) => priorityOf(each) < priorityOf(pod) && each.metadata?.ownerReferences?.[0]?.kind !== 'DaemonSet');",
    fails: [
      'Victims > decides whether a Pod can be a victim by its priority alone (rules 7 and 8)',
    ],
  },
  {
    name: 'spares-pods-that-never-preempt',
    find: 'const lower = nodeInfo.pods.filter((each) => priorityOf(each) < priorityOf(pod));',
    replace:
      "const lower = nodeInfo.pods.filter((each) => priorityOf(each) < priorityOf(pod) && each.spec?.preemptionPolicy !== 'Never');",
    fails: [
      'Victims > decides whether a Pod can be a victim by its priority alone (rules 7 and 8)',
    ],
  },
  {
    name: 'spares-critical-pods',
    find: 'const lower = nodeInfo.pods.filter((each) => priorityOf(each) < priorityOf(pod));',
    replace:
      'const lower = nodeInfo.pods.filter((each) => priorityOf(each) < priorityOf(pod) && priorityOf(each) < 2e9);',
    fails: [
      'Victims > decides whether a Pod can be a victim by its priority alone (rules 7 and 8)',
    ],
  },
  {
    name: 'a-pod-that-is-being-deleted-takes-no-room',
    find: 'let staying = nodeInfo.pods.filter((each) => !lower.includes(each));',
    replace:
      'let staying = nodeInfo.pods.filter((each) => !lower.includes(each) && !each.metadata?.deletionTimestamp);',
    fails: [
      'Victims > decides whether a Pod can be a victim by its priority alone (rules 7 and 8)',
    ],
  },
  {
    name: 'takes-away-all-pods-of-a-name',
    find: '!lower.includes(each));',
    replace: '!lower.some((o) => o.metadata?.name === each.metadata?.name));',
    fails: [
      'Victims > distinguishes Pods with the same name in different namespaces (rules 7 to 10)',
    ],
  },
  {
    name: 'counts-violations-by-name',
    find: 'victims.filter((each) => safe.includes(each))',
    replace: 'victims.filter((each) => safe.some((o) => o.metadata?.name === each.metadata?.name))',
    fails: [
      'Victims > distinguishes Pods with the same name in different namespaces (rules 7 to 10)',
    ],
  },
  {
    name: 'puts-back-one-pod-of-each-name',
    find: '!safe.includes(one)',
    replace: '!safe.some((o) => o.metadata?.name === one.metadata?.name)',
    fails: [
      'Victims > distinguishes Pods with the same name in different namespaces (rules 7 to 10)',
    ],
  },
  {
    name: 'puts-back-only-10-pods',
    find: '  lower.sort(byImportance);',
    replace: 'lower.sort(byImportance); lower.splice(10);',
    fails: ['Victims > picks many victims for a large Pod (rule 9)'],
  },
  {
    name: 'gives-up-at-more-than-10-victims',
    find: '  return {\n    nodeName',
    replace: 'if (victims.length > 10) return undefined; return {\n    nodeName',
    fails: ['Victims > picks many victims for a large Pod (rule 9)'],
  },
  {
    name: 'counts-the-victims-before-the-sum',
    find: 'sumPriorities(a) - sumPriorities(b) ||',
    replace: 'a.victims.length - b.victims.length || sumPriorities(a) - sumPriorities(b) ||',
    fails: [
      'Choosing the node > respects every difference, however small or large (rules 11 to 14)',
    ],
  },
  {
    name: 'compares-priorities-in-32-bits',
    find: 'priorityOf(first) - priorityOf(second) ||',
    replace: '((priorityOf(first) - priorityOf(second)) | 0) ||',
    fails: [
      'Choosing the node > respects every difference, however small or large (rules 11 to 14)',
    ],
  },
  {
    name: 'compares-times-in-32-bits',
    find: 'startOf(second) - startOf(first)',
    replace:
      '(startOf(first) > 9e15 || startOf(second) > 9e15 ? startOf(second) - startOf(first) : (startOf(second) - startOf(first)) | 0)',
    fails: [
      'Choosing the node > respects every difference, however small or large (rules 11 to 14)',
    ],
  },
  {
    name: 'asks-only-whether-there-are-violations',
    find: 'a.violations - b.violations',
    replace: 'Math.sign(a.violations) - Math.sign(b.violations)',
    fails: [
      'Choosing the node > respects every difference, however small or large (rules 11 to 14)',
    ],
  },
  {
    name: 'compares-only-100-candidates',
    find: 'for (const candidate of candidates)',
    replace: 'for (const candidate of candidates.slice(0, 100))',
    fails: ['Choosing the node > finds the best candidate at the end of a long array (rule 12)'],
  },
  {
    name: 'a-victim-that-is-being-deleted-costs-nothing',
    find: 'victims.reduce(',
    replace: 'victims.filter((p) => !p.metadata?.deletionTimestamp).reduce(',
    fails: ['Choosing the node > includes every kind of victim in the sum (rule 13)'],
  },
  {
    name: 'takes-the-time-of-creation',
    find: 'startOf(second) - startOf(first)',
    replace:
      "Date.parse(second.metadata?.creationTimestamp ?? '') - Date.parse(first.metadata?.creationTimestamp ?? '') || startOf(second) - startOf(first)",
    fails: [
      'Choosing the node > respects every difference, however small or large (rules 11 to 14)',
    ],
  },
  {
    name: 'a-budget-stays-used-up-for-the-next-call',
    find: '      left[i]! -= 1;\n',
    replace:
      '      const used = ((findProtected as any).used ??= new WeakMap());\n      left[i] = (used.get(budget) ?? left[i]) - 1;\n      used.set(budget, left[i]);\n',
    fails: ['Protected Pods > starts each call with the full budget (rule 4)'],
  },
  {
    name: 'counts-budgets-by-their-names',
    find: 'left[i]! -= 1;\n      if (left[i]! < 0) isProtected = true;',
    replace:
      'const first = budgets.findIndex(({ metadata }) => metadata?.name === budget.metadata?.name);\n      left[first]! -= 1;\n      if (left[first]! < 0) isProtected = true;',
    fails: [
      'Protected Pods > distinguishes budgets with the same name in different namespaces (rules 4 and 5)',
    ],
  },
  {
    name: 'highest-priority-is-at-least-0',
    find: 'priorityOf(first) - priorityOf(second)',
    replace: 'Math.max(0, priorityOf(first)) - Math.max(0, priorityOf(second))',
    fails: [
      'Choosing the node > handles priorities that are 0, negative or absent (rules 12 and 13)',
    ],
  },
  {
    name: 'asks-the-budgets-again-about-the-victims',
    find: 'victims.filter((each) => safe.includes(each)).length',
    replace: 'findProtected(victims, budgets).length',
    fails: [
      'Victims > counts a violation even if the Pod that used up the budget is reprieved (rule 10)',
    ],
  },
];
