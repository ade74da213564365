import type { Mutant } from '../../../author/mutant.ts';

const update = 'Rolling updates > ';

/** Common mistakes in the StatefulSet exercise. The suite must catch each one. */
export const mutants: Mutant[] = [
  {
    name: 'reads-numbers-with-letters-behind-them',
    find: '/-(\\d+)$/',
    replace: '/-(\\d+)[a-z]*$/',
    fails: ["Ordinals > returns -1 for a name that doesn't end in a number (rule 1)"],
  },
  {
    name: 'reads-1e3-as-a-number',
    find: 'const [, digits] = /-(\\d+)$/.exec(pod.metadata.name) ?? [];\n  return digits === undefined ? -1 : Number(digits);',
    replace:
      "const [, last = 'none'] = /-([^-]+)$/.exec(pod.metadata.name) ?? [];\n  return Number.isNaN(Number(last)) ? -1 : Number(last);",
    fails: ["Ordinals > returns -1 for a name that doesn't end in a number (rule 1)"],
  },
  {
    name: 'a-number-is-enough-for-a-name',
    find: '/-(\\d+)$/',
    replace: '/(?:^|-)(\\d+)$/',
    fails: ["Ordinals > returns -1 for a name that doesn't end in a number (rule 1)"],
  },
  {
    name: 'only-one-digit-is-the-ordinal',
    find: '/-(\\d+)$/',
    replace: '/(\\d)$/',
    fails: ['Ordinals > reads the ordinal from the end of the name (rule 1)'],
  },
  {
    name: 'absent-replicas-are-none',
    find: 'replicas = 1',
    replace: 'replicas = 0',
    fails: ['Ordinals > returns as many ordinals as there are replicas (rule 2)'],
  },
  {
    name: 'the-first-ordinal-is-always-0',
    find: 'ordinals?.start ?? 0',
    replace: '0 * (ordinals?.start ?? 0)',
    fails: ['Ordinals > supports a first ordinal other than 0 (rule 2)'],
  },
  {
    name: 'replaces-a-pod-that-is-being-deleted',
    find: "if (pod.metadata.deletionTimestamp) return 'wait';",
    replace: "if (pod.metadata.deletionTimestamp) return 'create';",
    fails: [
      'What an ordinal needs > waits for a Pod that is being deleted, which still has its name and disk (rule 4)',
      'Rolling updates > never duplicates a Pod that is stuck terminating on an unreachable node',
    ],
  },
  {
    name: 'a-pod-that-is-being-deleted-is-fine-while-it-is-ready',
    find: "  if (pod.metadata.deletionTimestamp) return 'wait';\n",
    replace: '',
    fails: [
      'What an ordinal needs > waits for a Pod that is being deleted, which still has its name and disk (rule 4)',
      'What an ordinal needs > deletes a finished Pod only once (rules 4 and 5)',
    ],
  },
  {
    name: 'a-pod-that-succeeded-stays',
    find: "['Succeeded', 'Failed']",
    replace: "['Failed']",
    fails: [
      'What an ordinal needs > deletes a finished Pod, whether it succeeded or failed (rule 5)',
    ],
  },
  {
    name: 'asks-whether-it-is-ready-before-whether-it-has-ended',
    find: "if (['Succeeded',",
    replace: "if (!isAvailable(set, pod, now) && ['Succeeded',",
    fails: [
      'What an ordinal needs > deletes a finished Pod, even if it last reported Ready (rules 5 and 6)',
    ],
  },
  {
    name: 'creates-beside-a-failed-pod',
    find: "return 'delete';",
    replace: "return 'create';",
    fails: [
      'What an ordinal needs > deletes a finished Pod, whether it succeeded or failed (rule 5)',
      'Creating in order > deletes a failed Pod, then recreates it (rules 5 and 7)',
    ],
  },
  {
    name: 'running-is-enough',
    find: 'return isAvailable(set, pod, now) ?',
    replace: "return pod.status?.phase === 'Running' ?",
    fails: [
      "What an ordinal needs > waits for a Pod that isn't ready (rule 6)",
      'What an ordinal needs > waits until a Pod has been ready for minReadySeconds (rule 6)',
    ],
  },
  {
    name: 'counts-pods-instead-of-asking-for-ordinals',
    find: 'const need = needOf(set, pods.get(ordinal), now);\n    if (need ===',
    replace:
      "const need = ordinal < pods.size ? needOf(set, pods.get(ordinal) ?? [...pods.values()].at(-1), now) : 'create';\n    if (need ===",
    fails: ['Creating in order > fills a gap with the missing ordinal (rule 7)'],
  },
  {
    name: 'does-not-wait-for-the-one-before',
    find: "if (need !== 'wait') plan[need].push(ordinal);",
    replace: "if (need === 'wait') continue;\n    plan[need].push(ordinal);",
    fails: [
      'Creating in order > waits until a Pod is available before creating the next (rule 7)',
      'Creating in order > makes a higher ordinal wait for a lower one (rule 7)',
    ],
  },
  {
    name: 'waits-for-each-pod-that-is-going',
    find: "if (need !== 'wait') plan[need].push(ordinal);",
    replace:
      "const isAnyGoing = [...pods.values()].some(({ metadata }) => metadata.deletionTimestamp);\n    if (need !== 'wait' && (isParallel(set) || !isAnyGoing)) plan[need].push(ordinal);",
    fails: ["Creating in order > doesn't make a lower ordinal wait for a higher one (rule 7)"],
  },
  {
    name: 'creates-all-at-once',
    find: 'if (!isParallel(set)) return plan;',
    replace: '',
    fails: ['Creating in order > creates a Pod for the lowest ordinal that has none (rule 7)'],
  },
  {
    name: 'parallel-is-in-order-too',
    find: 'if (!isParallel(set)) return plan;',
    replace: 'return plan;',
    fails: ['Creating in order > works on all ordinals at once with Parallel (rule 8)'],
  },
  {
    name: 'parallel-deletes-only-if-it-also-creates',
    find: 'return plan.create.length + plan.delete.length > 0 ? plan : undefined;',
    replace: 'return plan.create.length > 0 ? plan : undefined;',
    fails: ['Creating in order > works on all ordinals at once with Parallel (rule 8)'],
  },
  {
    name: 'parallel-waits-for-all-before-it-goes-on',
    find: 'return plan.create.length + plan.delete.length > 0 ? plan : undefined;',
    replace:
      "return wantedOrdinals(set).some((each) => needOf(set, pods.get(each), now) !== 'nothing') ? plan : undefined;",
    fails: [
      'Scaling down > deletes all surplus Pods at once with Parallel, but each only once (rule 10)',
    ],
  },
  {
    name: 'deletes-the-lowest-first',
    find: 'surplus.sort((a, b) => b - a)',
    replace: 'surplus.sort((a, b) => a - b)',
    fails: ['Scaling down > deletes the Pod with the highest ordinal (rule 9)'],
  },
  {
    name: 'sorts-ordinals-as-texts',
    find: 'surplus.sort((a, b) => b - a)',
    replace: 'surplus.sort().reverse()',
    fails: ['Scaling down > orders ordinals numerically, so 10 is deleted before 9 (rule 9)'],
  },
  {
    name: 'all-from-replicas-on-are-too-many',
    find: '(ordinal) => !wanted.includes(ordinal)',
    replace: '(ordinal) => ordinal >= wanted.length',
    fails: ['Scaling down > treats ordinals below the first wanted one as surplus (rules 2 and 9)'],
  },
  {
    name: 'the-last-pod-stays-if-none-is-wanted',
    find: '(ordinal) => !wanted.includes(ordinal)',
    replace: '(ordinal) => ordinal < wanted[0]! || ordinal > wanted.at(-1)!',
    fails: ['Scaling down > deletes the last Pod too when replicas is 0 (rules 2 and 9)'],
  },
  {
    name: 'deletes-the-next-while-one-is-going',
    find: 'if (!isParallel(set)) return { create: [], delete: deleting };',
    replace:
      'if (!isParallel(set) && deleting.length > 0) return { create: [], delete: deleting };',
    fails: ['Scaling down > waits until a Pod is gone before deleting the next (rule 9)'],
  },
  {
    name: 'waits-for-surplus-pods-further-down',
    find: 'if (!isParallel(set)) return { create: [], delete: deleting };',
    replace:
      'const isAnyGoing = surplus.some((each) => pods.get(each)!.metadata.deletionTimestamp);\n    if (!isParallel(set)) return { create: [], delete: isAnyGoing ? [] : deleting };',
    fails: ['Scaling down > looks only at the highest surplus Pod, not at those below it (rule 9)'],
  },
  {
    name: 'deletes-again-what-is-going',
    find: 'if (!pods.get(ordinal)!.metadata.deletionTimestamp) deleting.push(ordinal);',
    replace: 'deleting.push(ordinal);',
    fails: [
      'Scaling down > waits until a Pod is gone before deleting the next (rule 9)',
      'Scaling down > deletes all surplus Pods at once with Parallel, but each only once (rule 10)',
    ],
  },
  {
    name: 'parallel-waits-for-surplus-pods',
    find: 'return deleting.length > 0 ? { create: [], delete: deleting } : undefined;',
    replace: 'return surplus.length > 0 ? { create: [], delete: deleting } : undefined;',
    fails: ["Rolling updates > doesn't wait for surplus Pods with Parallel (rules 10 and 12)"],
  },
  {
    name: 'updates-from-the-lowest',
    find: 'updated.reverse()',
    replace: 'updated',
    fails: ['Rolling updates > deletes the old Pod with the highest ordinal (rules 11 and 12)'],
  },
  {
    name: 'waits-for-old-pods-further-down',
    find: 'for (const ordinal of updated.reverse()) {',
    replace:
      'if (updated.some((each) => pods.get(each)!.metadata.deletionTimestamp)) return undefined;\n  for (const ordinal of updated.reverse()) {',
    fails: ["Rolling updates > doesn't let a lower ordinal hold up higher ones (rules 12 and 13)"],
  },
  {
    name: 'waits-for-pods-that-stay-old',
    find: 'for (const ordinal of updated.reverse()) {',
    replace:
      "const kept = wantedOrdinals(set).slice(0, partition);\n  if (kept.some((each) => needOf(set, pods.get(each), now) !== 'nothing')) return undefined;\n  for (const ordinal of updated.reverse()) {",
    fails: ["Rolling updates > doesn't let a lower ordinal hold up higher ones (rules 12 and 13)"],
  },
  {
    name: 'only-the-revision-before-is-old',
    find: 'const isOld = revisionOf(pod) !== updateRevision;',
    replace:
      'const before = set.status?.currentRevision;\n    const isOld = before !== updateRevision && revisionOf(pod) === before;',
    fails: ['Rolling updates > treats every revision but the newest as old (rule 12)'],
  },
  {
    name: 'reads-the-newest-revision-from-the-status',
    find: 'const isOld = revisionOf(pod) !== updateRevision;',
    replace: 'const isOld = revisionOf(pod) !== (set.status?.updateRevision ?? updateRevision);',
    fails: ['Rolling updates > uses updateRevision rather than a stale status (rule 12)'],
  },
  {
    name: 'partition-is-an-ordinal',
    find: 'wantedOrdinals(set).slice(partition)',
    replace: 'wantedOrdinals(set).filter((each) => each >= partition)',
    fails: ['Rolling updates > counts the partition from the first wanted ordinal (rule 11)'],
  },
  {
    name: 'partition-says-how-many-are-new',
    find: 'wantedOrdinals(set).slice(partition)',
    replace: 'wantedOrdinals(set).slice(-partition)',
    fails: [
      'Rolling updates > keeps the old template on as many low ordinals as partition says (rule 11)',
    ],
  },
  {
    name: 'replaces-pods-with-on-delete',
    find: "if (updateStrategy?.type === 'OnDelete') return undefined;",
    replace: "if (updateStrategy?.type === 'Never') return undefined;",
    fails: ['Rolling updates > leaves old Pods alone with OnDelete (rule 11)'],
  },
  {
    name: 'replaces-the-next-before-the-new-one-is-ready',
    find: "    if (needOf(set, pod, now) !== 'nothing') return undefined;\n",
    replace: '',
    fails: ['Rolling updates > replaces Pods one at a time, even with Parallel (rule 13)'],
  },
  {
    name: 'old-pods-must-be-ready-to-be-replaced',
    find: 'if (isOld && !pod.metadata.deletionTimestamp)',
    replace: "if (isOld && needOf(set, pod, now) === 'nothing')",
    fails: ["Rolling updates > replaces an old Pod even if it isn't ready (rule 12)"],
  },
  {
    name: 'a-new-pod-always-gets-the-new-template',
    find: 'return (isKept && set.status?.currentRevision) || updateRevision;',
    replace: 'return updateRevision;',
    fails: [
      'Rolling updates > creates a Pod from the newest revision, unless its ordinal keeps the old one (rule 14)',
      'Rolling updates > tries a new image on one Pod, then rolls it out to all',
    ],
  },
  {
    name: 'relies-on-a-status-that-is-not-there-yet',
    find: '(isKept && set.status?.currentRevision) || updateRevision',
    replace: "isKept ? (set.status?.currentRevision ?? '') : updateRevision",
    fails: [
      'Rolling updates > uses the newest revision while there is no currentRevision (rule 14)',
    ],
  },
  {
    name: 'makes-new-pods-from-the-revision-in-the-status',
    find: 'set.status?.currentRevision) || updateRevision',
    replace: 'set.status?.currentRevision) || (set.status?.updateRevision ?? updateRevision)',
    fails: [
      'Rolling updates > creates a Pod from updateRevision, even if the status is stale (rule 14)',
    ],
  },
  {
    name: 'takes-the-beginning-of-a-revision-for-its-name',
    find: 'revisionOf(pod) !== updateRevision',
    replace: "!updateRevision.startsWith(revisionOf(pod) ?? '?')",
    fails: [
      `${update}treats a Pod as old if its revision only shares a prefix or is missing (rule 12)`,
    ],
  },
  {
    name: 'leaves-pods-without-a-revision-alone',
    find: 'revisionOf(pod) !== updateRevision',
    replace: '(revisionOf(pod) ?? updateRevision) !== updateRevision',
    fails: [
      `${update}treats a Pod as old if its revision only shares a prefix or is missing (rule 12)`,
    ],
  },
  {
    name: 'writes-defaults-into-the-set',
    find: 'const { replicas = 1, ordinals } = set.spec ?? {};',
    replace:
      'Object.assign(set.spec!, { ordinals: { start: 0, ...set.spec!.ordinals } });\n  const { replicas = 1, ordinals } = set.spec ?? {};',
    fails: [`${update}doesn't modify its arguments`],
  },
  {
    name: 'replaces-an-old-pod-while-a-surplus-one-is-going',
    find: 'if (!isParallel(set)) return { create: [], delete: deleting };',
    replace:
      'if (!isParallel(set)) return deleting.length > 0 ? { create: [], delete: deleting } : undefined;',
    fails: ['Scaling down > waits until a Pod is gone before deleting the next (rule 9)'],
  },
  {
    name: 'takes-an-unknown-phase-for-an-end',
    find: "['Succeeded', 'Failed'].includes(pod.status?.phase ?? '')",
    replace: "!['Pending', 'Running'].includes(pod.status?.phase ?? 'Pending')",
    fails: ["What an ordinal needs > waits for a Pod that isn't ready (rule 6)"],
  },
  {
    name: 'takes-a-partition-larger-than-the-set-from-the-other-end',
    find: 'wantedOrdinals(set).slice(partition)',
    replace:
      'wantedOrdinals(set).reverse().slice(0, wantedOrdinals(set).length - partition).reverse()',
    fails: [`${update}keeps the old template on as many low ordinals as partition says (rule 11)`],
  },
  {
    name: 'always-makes-the-last-pod-from-the-new-template',
    find: 'wantedOrdinals(set).slice(0, partition).includes(ordinal)',
    replace: 'wantedOrdinals(set).slice(0, -1).slice(0, partition).includes(ordinal)',
    fails: [
      'Rolling updates > creates a Pod from the newest revision, unless its ordinal keeps the old one (rule 14)',
    ],
  },
  {
    name: 'a-name-with-a-dot-has-no-ordinal',
    find: '/-(\\d+)$/',
    replace: '/^[\\w-]+-(\\d+)$/',
    fails: ['Ordinals > uses only the last part of the name (rule 1)'],
  },
  {
    name: 'gives-up-on-a-pod-whose-deletion-is-late',
    find: "if (pod.metadata.deletionTimestamp) return 'wait';",
    replace:
      "if (pod.metadata.deletionTimestamp) return parseTime(pod.metadata.deletionTimestamp) < now - 60000 ? 'create' : 'wait';",
    fails: [
      'What an ordinal needs > waits for a Pod that is being deleted, which still has its name and disk (rule 4)',
    ],
  },
  {
    name: 'deletes-a-pod-whose-container-crashes',
    find: '  return isAvailable(',
    replace:
      "  if (pod.status?.containerStatuses?.some((c) => c.state?.terminated || c.state?.waiting?.reason === 'CrashLoopBackOff')) return 'delete';\n  return isAvailable(",
    fails: ["What an ordinal needs > waits for a Pod that isn't ready (rule 6)"],
  },
  {
    name: 'believes-the-status-that-no-pod-is-old',
    find: '  const updated =',
    replace:
      '  if (set.status?.currentRevision === updateRevision) return undefined;\n  const updated =',
    fails: ['Rolling updates > treats the newer Pods as old after a rollback (rule 12)'],
  },
  {
    name: 'replaces-in-the-order-of-texts',
    find: 'updated.reverse()',
    replace: 'updated.sort().reverse()',
    fails: ['Rolling updates > orders ordinals numerically, so 10 is replaced before 9 (rule 12)'],
  },
  {
    name: 'replaces-without-min-ready-seconds',
    find: "needOf(set, pod, now) !== 'nothing') return",
    replace: "needOf({}, pod, now) !== 'nothing') return",
    fails: ["Rolling updates > waits for the new Pod's minReadySeconds with Parallel (rule 13)"],
  },
  {
    name: 'trusts-that-a-status-has-a-current-revision',
    find: '(isKept && set.status?.currentRevision) || updateRevision',
    replace: 'isKept && set.status ? set.status.currentRevision! : updateRevision',
    fails: [
      'Rolling updates > uses the newest revision while there is no currentRevision (rule 14)',
    ],
  },
];
