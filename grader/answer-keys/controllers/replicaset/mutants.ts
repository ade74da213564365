import type { Mutant } from '../../../author/mutant.ts';

/** Mistakes that people make with replicas. */
export const mutants: Mutant[] = [
  {
    name: 'a-terminating-pod-counts',
    find: '!hasEnded && !pod.metadata?.deletionTimestamp',
    replace: '!hasEnded',
    fails: ['Which Pods count > one that is being deleted does not, whatever its phase (rule 1)'],
  },
  {
    name: 'a-failed-pod-counts',
    find: " || pod.status?.phase === 'Failed'",
    replace: '',
    fails: ['Which Pods count > those that have ended do not, all others do (rule 1)'],
  },
  {
    name: 'only-running-pods-count',
    find: "pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed'",
    replace: "pod.status?.phase !== 'Running'",
    fails: ['Which Pods count > those that have ended do not, all others do (rule 1)'],
  },
  {
    name: 'claims-pods-that-have-ended',
    find: "  if (!isActive(pod)) return 'leave';\n",
    replace: '',
    fails: ['Claiming > a Pod that is not active is left alone (rule 2)'],
  },
  {
    name: 'steals-pods-of-other-controllers',
    find: "if (owner.uid !== replicaSet.metadata.uid) return 'leave';",
    replace: "if (owner.uid !== replicaSet.metadata.uid) return isSelected ? 'adopt' : 'leave';",
    fails: ['Claiming > a Pod that another one controls is left alone, matching or not (rule 2)'],
  },
  {
    name: 'knows-owners-by-name',
    find: 'owner.uid !== replicaSet.metadata.uid',
    replace: 'owner.name !== replicaSet.metadata.name',
    fails: ['Claiming > the uid says who controls it, not the name (rule 2)'],
  },
  {
    name: 'the-first-owner-is-the-controller',
    find: 'const owner = controllerOf(pod);',
    replace: 'const owner = pod.metadata.ownerReferences?.[0];',
    fails: ['Claiming > the first of several owners need not be the controller (rules 2 and 4)'],
  },
  {
    name: 'the-template-selects',
    find: 'replicaSet.spec?.selector,',
    replace: '{ matchLabels: replicaSet.spec?.template?.metadata?.labels ?? {} },',
    fails: ['Claiming > the selector decides, not the labels of the template (rule 3)'],
  },
  {
    name: 'counts-orphans-without-adopting',
    find: "isSelected ? 'adopt' : 'leave'",
    replace: "isSelected ? 'count' : 'leave'",
    fails: ['Claiming > an orphan that matches is adopted and counts at once (rule 4)'],
  },
  {
    name: 'never-lets-go',
    find: "isSelected ? 'count' : 'release'",
    replace: "isSelected ? 'count' : 'leave'",
    fails: [
      'Claiming > a Pod of its own that no longer matches is let go and does not count (rule 3)',
    ],
  },
  {
    name: 'absent-replicas-are-none',
    find: 'spec?.replicas ?? 1',
    replace: 'spec?.replicas ?? 0',
    fails: ['Creating > without replicas it wants 1, with 0 none (rule 5)'],
  },
  {
    name: 'zero-replicas-are-one',
    find: 'spec?.replicas ?? 1',
    replace: 'spec?.replicas || 1',
    fails: ['Creating > without replicas it wants 1, with 0 none (rule 5)'],
  },
  {
    name: 'believes-the-old-status',
    find: '(replicaSet.spec?.replicas ?? 1) - pods.length',
    replace: '(replicaSet.spec?.replicas ?? 1) - (replicaSet.status?.replicas ?? pods.length)',
    fails: ['Creating > only Pods that count are there, whatever the old status says (rule 5)'],
  },
  {
    name: 'creates-all-at-once-however-many',
    find: 'Math.min(missing, burstReplicas)',
    replace: 'missing',
    fails: ['Creating > at most burstReplicas in one sync (rule 6)'],
  },
  {
    name: 'deletes-all-at-once-however-many',
    find: 'Math.min(-missing, burstReplicas)',
    replace: '-missing',
    fails: ['Deleting > at most burstReplicas in one sync (rule 6)'],
  },
  {
    name: 'swallows-the-failure',
    find: '    for (let i = created; i < count; i++) expectations.creationObserved(key);\n    return error;',
    replace:
      '    for (let i = created; i < count; i++) expectations.creationObserved(key);\n    return undefined;',
    fails: ['Creating > a refusal goes into the status, and sync throws it (rule 7)'],
  },
  {
    name: 'creates-what-the-cache-has-not-yet-seen',
    find: 'const mayAct = expectations.satisfied(key);',
    replace: 'const mayAct = true;',
    fails: [
      'Creating once > does not create again what the cache has not yet seen (rules 8 to 10)',
    ],
  },
  {
    name: 'asks-what-was-seen-after-it-has-listed',
    find: '    const mayAct = expectations.satisfied(key);\n    const pods = this.#control.claim(replicaSet, claimOf);\n',
    replace:
      '    const pods = this.#control.claim(replicaSet, claimOf);\n    const mayAct = expectations.satisfied(key);\n',
    fails: [
      'Creating once > asks before it lists: what arrives while it claims is not in its list (rule 8)',
    ],
  },
  {
    name: 'does-nothing-at-all-while-it-waits',
    find: 'const mayAct = expectations.satisfied(key);',
    replace: 'const mayAct = expectations.satisfied(key);\n    if (!mayAct) return undefined;',
    fails: ['Creating once > while it waits it still claims Pods and writes the status (rule 8)'],
  },
  {
    name: 'does-not-expect-creations',
    find: '    expectations.expectCreations(key, count);\n',
    replace: '',
    fails: [
      'Creating once > does not create again what the cache has not yet seen (rules 8 to 10)',
    ],
  },
  {
    name: 'expects-more-than-it-creates',
    find: 'expectations.expectCreations(key, count);',
    replace:
      'expectations.expectCreations(key, (replicaSet.spec?.replicas ?? 1) - this.#given.pods.list().length);',
    fails: ['Creating once > expects only those that it creates in this sync (rules 6 and 9)'],
  },
  {
    name: 'expects-creations-too-late',
    find: '    expectations.expectCreations(key, count);\n    const { created, error } = this.#control.create(replicaSet, count);\n',
    replace:
      '    const { created, error } = this.#control.create(replicaSet, count);\n    expectations.expectCreations(key, count);\n',
    fails: [
      'Creating once > expects before it creates: the watch may be faster than the answer (rule 9)',
    ],
  },
  {
    name: 'waits-for-pods-that-were-refused',
    find: '    for (let i = created; i < count; i++) expectations.creationObserved(key);\n',
    replace: '',
    fails: ['Creating once > what was refused or never tried is not waited for (rule 10)'],
  },
  {
    name: 'takes-back-one-creation-only',
    find: 'for (let i = created; i < count; i++) expectations',
    replace: 'if (created < count) expectations',
    fails: ['Creating once > what was refused or never tried is not waited for (rule 10)'],
  },
  {
    name: 'takes-back-what-was-created',
    find: 'let i = created; i < count',
    replace: 'let i = 0; i < count',
    fails: [
      'Creating once > does not create again what the cache has not yet seen (rules 8 to 10)',
    ],
  },
  {
    name: 'an-empty-node-name-is-a-node',
    find: 'return Boolean(spec?.nodeName);',
    replace: 'return spec?.nodeName !== undefined;',
    fails: [
      'Who goes first > one without a node before one with a node, though it is ready (rule 11)',
    ],
  },
  {
    name: 'nodes-are-compared-by-name',
    find: 'Number(hasNode(a)) - Number(hasNode(b))',
    replace: "(a.spec?.nodeName ?? '').localeCompare(b.spec?.nodeName ?? '')",
    fails: ['Who goes first > two on different nodes are not told apart by that (rule 11)'],
  },
  {
    name: 'readiness-counts-before-the-phase',
    find: '    phaseRank(a) - phaseRank(b) ||\n    Number(isPodReady(a)) - Number(isPodReady(b)) ||',
    replace:
      '    Number(isPodReady(a)) - Number(isPodReady(b)) ||\n    phaseRank(a) - phaseRank(b) ||',
    fails: ['Who goes first > the phase counts before readiness (rule 11)'],
  },
  {
    name: 'the-cost-counts-before-readiness',
    find: '    Number(isPodReady(a)) - Number(isPodReady(b)) ||\n    comparePodWorth(a, b, others, now);',
    replace:
      '    comparePodWorth(a, b, others, now) ||\n    Number(isPodReady(a)) - Number(isPodReady(b));',
    fails: ['Who goes first > readiness counts before what comparePodWorth says (rule 11)'],
  },
  {
    name: 'the-dearest-goes-first',
    find: 'comparePodWorth(a, b, others, now)',
    replace: 'comparePodWorth(b, a, others, now)',
    fails: [
      'Who goes first > between equals comparePodWorth decides: by the cost, the crowd on the node, the age (rule 11)',
    ],
  },
  {
    name: 'neighbours-that-have-ended-count',
    find: 'related.filter(isActive)',
    replace: 'related',
    fails: ['Who goes first > only active Pods crowd a node (rule 11)'],
  },
  {
    name: 'neighbours-are-counted-among-the-pods-themselves',
    find: 'related.filter(isActive)',
    replace: 'pods.filter(isActive)',
    fails: [
      'Who goes first > between equals comparePodWorth decides: by the cost, the crowd on the node, the age (rule 11)',
    ],
  },
  {
    name: 'the-list-is-sorted-in-place',
    find: 'pods.toSorted(first)',
    replace: '(pods as T[]).sort(first)',
    fails: ['Who goes first > changes nothing that it is given (rule 12)'],
  },
  {
    name: 'deletes-those-that-come-first',
    find: 'podsToDelete(pods, this.#control.related(replicaSet), count, clock.now())',
    replace: 'pods.slice(0, count)',
    fails: ['Deleting > deletes what is too much, in the order of podsToDelete (rule 13)'],
  },
  {
    name: 'sisters-do-not-count',
    find: 'this.#control.related(replicaSet)',
    replace: 'pods',
    fails: ['Deleting > Pods of the same Deployment crowd a node, too (rule 13)'],
  },
  {
    name: 'counts-ages-by-another-clock',
    find: 'count, clock.now())',
    replace: 'count, Date.now())',
    fails: ['Deleting > how long a Pod has been ready is counted by the clock (rule 13)'],
  },
  {
    name: 'does-not-expect-deletions',
    find: '    expectations.expectDeletions(key, victims.map(keyOf));\n',
    replace: '',
    fails: [
      'Deleting > does not delete others while the first deletions are on their way (rules 8 and 14)',
    ],
  },
  {
    name: 'expects-deletions-by-name-alone',
    find: 'victims.map(keyOf)',
    replace: 'victims.map(({ metadata }) => metadata.name)',
    fails: [
      'Deleting > does not delete others while the first deletions are on their way (rules 8 and 14)',
    ],
  },
  {
    name: 'waits-for-deletions-that-were-refused',
    find: '    for (const pod of refused) expectations.deletionObserved(key, keyOf(pod));\n',
    replace: '',
    fails: [
      'Deleting > a refusal is thrown, and its Pod is not waited for (rules 7 and 14)',
      'Deleting > a Pod that is gone already is not waited for, and is no error (rule 14)',
    ],
  },
  {
    name: 'takes-back-what-was-deleted',
    find: 'for (const pod of refused)',
    replace: 'for (const pod of victims)',
    fails: [
      'Deleting > does not delete others while the first deletions are on their way (rules 8 and 14)',
    ],
  },
  {
    name: 'new-pods-are-not-seen',
    find: '    this.#given.expectations.creationObserved(key);\n',
    replace: '',
    fails: ['Waking up > a new Pod: one less is expected, and a sync is due (rule 15)'],
  },
  {
    name: 'sleeps-when-a-pod-is-gone',
    find: '    this.#given.expectations.deletionObserved(key, podKey);\n    this.#given.queue.add(key);\n',
    replace: '    this.#given.expectations.deletionObserved(key, podKey);\n',
    fails: ['Waking up > a deleted Pod: it is no longer expected, and a sync is due (rule 16)'],
  },
  {
    name: 'one-deletion-ends-all-waiting',
    find: 'this.#given.expectations.deletionObserved(key, podKey);',
    replace: 'this.#given.expectations.forget(key);',
    fails: ['Waking up > a deleted Pod: it is no longer expected, and a sync is due (rule 16)'],
  },
  {
    name: 'expects-no-creations',
    find: 'missing > 0',
    replace: 'missing >= 0',
    fails: [],
    equivalent:
      'With nothing missing, 0 Pods are created and expected, which is satisfied at once.',
  },
  {
    name: 'expects-no-deletions',
    find: 'missing < 0',
    replace: 'missing <= 0',
    fails: [],
    equivalent:
      'With nothing too much, 0 Pods are deleted and expected, which is satisfied at once.',
  },
  {
    name: 'does-not-ask-if-there-are-too-many',
    find: 'if (missing < 0)',
    replace: 'if (true)',
    fails: [],
    equivalent:
      'With nothing too much, 0 Pods are deleted and expected, which is satisfied at once.',
  },
  {
    name: 'takes-every-owner-for-the-controller',
    find: 'const owner = controllerOf(pod);',
    replace: `const owners = pod.metadata.ownerReferences;
  const owner =
    owners?.find((each) => each.uid === replicaSet.metadata.uid) ?? controllerOf(pod);`,
    fails: ['Claiming > only the uid of the controller says whose it is (rule 2)'],
  },
  {
    name: 'a-condition-that-says-false-is-ready',
    find: 'Number(isPodReady(a)) - Number(isPodReady(b))',
    replace:
      "Number(a.status?.conditions?.some(({ type }) => type === 'Ready')) -\n      Number(b.status?.conditions?.some(({ type }) => type === 'Ready'))",
    fails: ['Who goes first > readiness counts before what comparePodWorth says (rule 11)'],
  },
  {
    name: 'takes-the-first-condition-for-ready',
    find: 'Number(isPodReady(a)) - Number(isPodReady(b))',
    replace:
      "Number(a.status?.conditions?.[0]?.status === 'True') -\n      Number(b.status?.conditions?.[0]?.status === 'True')",
    fails: ['Who goes first > readiness counts before what comparePodWorth says (rule 11)'],
  },
  {
    name: 'chooses-from-ten-pods',
    find: 'pods.toSorted(first)',
    replace: 'pods.slice(0, 10).toSorted(first)',
    fails: ['Who goes first > looks at all Pods, however many there are (rule 12)'],
  },
  {
    name: 'a-full-quota-is-no-error',
    find: `for (let i = created; i < count; i++) expectations.creationObserved(key);
    return error;`,
    replace: `for (let i = created; i < count; i++) expectations.creationObserved(key);
    return error?.code === 403 ? undefined : error;`,
    fails: ['Creating > sync throws every refusal, also that of a quota (rule 7)'],
  },
  {
    name: 'gives-up-only-one-refused-deletion',
    find: 'for (const pod of refused) expectations',
    replace: 'for (const pod of refused.slice(0, 1)) expectations',
    fails: ['Deleting > none that is refused is waited for, in any namespace (rule 14)'],
  },
  {
    name: 'expects-all-that-is-too-much',
    find: 'expectations.expectDeletions(key, victims.map(keyOf));',
    replace: `const missing = (replicaSet.spec?.replicas ?? 1) - pods.length;
    const surplus = podsToDelete(pods, this.#control.related(replicaSet), -missing, clock.now());
    expectations.expectDeletions(key, surplus.map(keyOf));`,
    fails: [
      'Deleting > waits only for what it deletes now, though the watch may be faster (rules 6 and 14)',
    ],
  },
  {
    name: 'after-a-refusal-expects-what-was-created-again',
    find: 'for (let i = created; i < count; i++) expectations.creationObserved(key);',
    replace: 'if (error) expectations.expectCreations(key, created);',
    fails: [
      'Creating once > what was observed before its answer is not waited for after a refusal (rules 9 and 10)',
    ],
  },
  {
    name: 'after-a-refusal-expects-what-was-deleted-again',
    find: 'for (const pod of refused) expectations.deletionObserved(key, keyOf(pod));',
    replace: `const deleted = victims.filter((pod) => !refused.includes(pod));
    if (refused.length > 0) expectations.expectDeletions(key, deleted.map(keyOf));`,
    fails: [
      'Deleting > waits only for what it deletes now, though the watch may be faster (rules 6 and 14)',
    ],
  },
  {
    name: 'deletes-all-that-have-no-node',
    find: 'Math.min(-missing, burstReplicas)',
    replace:
      'Math.min(Math.max(-missing, pods.filter((pod) => !hasNode(pod)).length), burstReplicas)',
    fails: [
      'Deleting > deletes no more than what is too much, though others have not started either (rule 13)',
    ],
  },
  {
    name: 'looks-at-the-clock-only-when-it-starts',
    find: `  constructor(given: ReplicaSetDependencies) {
    this.#given = given;`,
    replace: `  constructor(given: ReplicaSetDependencies) {
    const started = given.clock.now();
    this.#given = { ...given, clock: { now: () => started } };`,
    fails: ['Deleting > how long a Pod has been ready is counted by the clock (rule 13)'],
  },
  {
    name: 'a-replicaset-that-is-deleted-has-no-pods',
    find: "if (!isActive(pod)) return 'leave';",
    replace: "if (!isActive(pod) || replicaSet.metadata.deletionTimestamp) return 'leave';",
    fails: ['Claiming > its own Pods count also while it is being deleted (rule 3)'],
  },
  {
    name: 'ignores-the-expressions-of-a-selector',
    find: 'matchesLabelSelector(replicaSet.spec?.selector,',
    replace: `matchesLabelSelector(
    replicaSet.spec?.selector && { matchLabels: replicaSet.spec.selector.matchLabels ?? {} },`,
    fails: ['Claiming > all of the selector decides, also matchExpressions (rules 3 and 4)'],
  },
  {
    name: 'a-pod-without-a-phase-goes-before-a-pending-one',
    find: "return status?.phase === 'Unknown' ? 1 : 0;",
    replace: "return status?.phase === 'Unknown' ? 1 : status?.phase ? 0 : -1;",
    fails: ['Who goes first > an empty node is like none, and no phase is like Pending (rule 11)'],
  },
];
