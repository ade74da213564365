import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in implementing the ReplicaSet controller. */
export const mutants: Mutant[] = [
  {
    name: 'a-terminating-pod-counts',
    find: '!hasEnded && !pod.metadata?.deletionTimestamp',
    replace: '!hasEnded',
    fails: [
      'Active Pods > treats a Pod that is being deleted as inactive, whatever its phase (rule 1)',
    ],
  },
  {
    name: 'a-failed-pod-counts',
    find: " || pod.status?.phase === 'Failed'",
    replace: '',
    fails: ['Active Pods > treats finished Pods as inactive and all others as active (rule 1)'],
  },
  {
    name: 'only-running-pods-count',
    find: "pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed'",
    replace: "pod.status?.phase !== 'Running'",
    fails: ['Active Pods > treats finished Pods as inactive and all others as active (rule 1)'],
  },
  {
    name: 'claims-pods-that-have-ended',
    find: "  if (!isActive(pod)) return 'leave';\n",
    replace: '',
    fails: ['Claiming > leaves an inactive Pod alone (rule 2)'],
  },
  {
    name: 'steals-pods-of-other-controllers',
    find: "if (owner.uid !== replicaSet.metadata.uid) return 'leave';",
    replace: "if (owner.uid !== replicaSet.metadata.uid) return isSelected ? 'adopt' : 'leave';",
    fails: [
      'Claiming > leaves a Pod with another controller alone, whether or not it matches (rule 2)',
    ],
  },
  {
    name: 'knows-owners-by-name',
    find: 'owner.uid !== replicaSet.metadata.uid',
    replace: 'owner.name !== replicaSet.metadata.name',
    fails: ['Claiming > identifies the controller by uid, not by name (rule 2)'],
  },
  {
    name: 'the-first-owner-is-the-controller',
    find: 'const owner = controllerOf(pod);',
    replace: 'const owner = pod.metadata.ownerReferences?.[0];',
    fails: [
      "Claiming > doesn't assume that the first of several owners is the controller (rules 2 and 4)",
    ],
  },
  {
    name: 'the-template-selects',
    find: 'replicaSet.spec?.selector,',
    replace: '{ matchLabels: replicaSet.spec?.template?.metadata?.labels ?? {} },',
    fails: ["Claiming > matches Pods by the selector, not by the template's labels (rule 3)"],
  },
  {
    name: 'counts-orphans-without-adopting',
    find: "isSelected ? 'adopt' : 'leave'",
    replace: "isSelected ? 'count' : 'leave'",
    fails: ['Claiming > adopts a matching orphan and counts it immediately (rule 4)'],
  },
  {
    name: 'never-lets-go',
    find: "isSelected ? 'count' : 'release'",
    replace: "isSelected ? 'count' : 'leave'",
    fails: [
      'Claiming > releases and stops counting its own Pod when it no longer matches (rule 3)',
    ],
  },
  {
    name: 'absent-replicas-are-none',
    find: 'spec?.replicas ?? 1',
    replace: 'spec?.replicas ?? 0',
    fails: ["Creating > defaults replicas to 1, and creates nothing when it's 0 (rule 5)"],
  },
  {
    name: 'zero-replicas-are-one',
    find: 'spec?.replicas ?? 1',
    replace: 'spec?.replicas || 1',
    fails: ["Creating > defaults replicas to 1, and creates nothing when it's 0 (rule 5)"],
  },
  {
    name: 'believes-the-old-status',
    find: '(replicaSet.spec?.replicas ?? 1) - pods.length',
    replace: '(replicaSet.spec?.replicas ?? 1) - (replicaSet.status?.replicas ?? pods.length)',
    fails: ['Creating > counts the actual Pods, whatever the stale status says (rule 5)'],
  },
  {
    name: 'creates-all-at-once-however-many',
    find: 'Math.min(missing, burstReplicas)',
    replace: 'missing',
    fails: ['Creating > creates at most burstReplicas Pods per sync (rule 6)'],
  },
  {
    name: 'deletes-all-at-once-however-many',
    find: 'Math.min(-missing, burstReplicas)',
    replace: '-missing',
    fails: ['Deleting > deletes at most burstReplicas Pods per sync (rule 6)'],
  },
  {
    name: 'swallows-the-failure',
    find: '    for (let i = created; i < count; i++) expectations.creationObserved(key);\n    return error;',
    replace:
      '    for (let i = created; i < count; i++) expectations.creationObserved(key);\n    return undefined;',
    fails: [
      'Creating > reports a rejected request in the status, and sync throws the error (rule 7)',
    ],
  },
  {
    name: 'creates-what-the-cache-has-not-yet-seen',
    find: 'const mayAct = expectations.satisfied(key);',
    replace: 'const mayAct = true;',
    fails: [
      "Expectations > doesn't create Pods again while the cache hasn't seen them (rules 8 to 10)",
    ],
  },
  {
    name: 'asks-what-was-seen-after-it-has-listed',
    find: '    const mayAct = expectations.satisfied(key);\n    const pods = this.#control.claim(replicaSet, claimOf);\n',
    replace:
      '    const pods = this.#control.claim(replicaSet, claimOf);\n    const mayAct = expectations.satisfied(key);\n',
    fails: [
      "Expectations > checks expectations before listing, since a Pod that arrives during claiming isn't listed (rule 8)",
    ],
  },
  {
    name: 'does-nothing-at-all-while-it-waits',
    find: 'const mayAct = expectations.satisfied(key);',
    replace: 'const mayAct = expectations.satisfied(key);\n    if (!mayAct) return undefined;',
    fails: ['Expectations > still claims Pods and writes the status while waiting (rule 8)'],
  },
  {
    name: 'does-not-expect-creations',
    find: '    expectations.expectCreations(key, count);\n',
    replace: '',
    fails: [
      "Expectations > doesn't create Pods again while the cache hasn't seen them (rules 8 to 10)",
    ],
  },
  {
    name: 'expects-more-than-it-creates',
    find: 'expectations.expectCreations(key, count);',
    replace:
      'expectations.expectCreations(key, (replicaSet.spec?.replicas ?? 1) - this.#given.pods.list().length);',
    fails: ['Expectations > expects only the Pods that it creates in this sync (rules 6 and 9)'],
  },
  {
    name: 'expects-creations-too-late',
    find: '    expectations.expectCreations(key, count);\n    const { created, error } = this.#control.create(replicaSet, count);\n',
    replace:
      '    const { created, error } = this.#control.create(replicaSet, count);\n    expectations.expectCreations(key, count);\n',
    fails: [
      'Expectations > sets the expectation before creating, since the watch may beat the response (rule 9)',
    ],
  },
  {
    name: 'waits-for-pods-that-were-refused',
    find: '    for (let i = created; i < count; i++) expectations.creationObserved(key);\n',
    replace: '',
    fails: ['Expectations > stops expecting Pods that were rejected or never requested (rule 10)'],
  },
  {
    name: 'takes-back-one-creation-only',
    find: 'for (let i = created; i < count; i++) expectations',
    replace: 'if (created < count) expectations',
    fails: ['Expectations > stops expecting Pods that were rejected or never requested (rule 10)'],
  },
  {
    name: 'takes-back-what-was-created',
    find: 'let i = created; i < count',
    replace: 'let i = 0; i < count',
    fails: [
      "Expectations > doesn't create Pods again while the cache hasn't seen them (rules 8 to 10)",
    ],
  },
  {
    name: 'an-empty-node-name-is-a-node',
    find: 'return Boolean(spec?.nodeName);',
    replace: 'return spec?.nodeName !== undefined;',
    fails: [
      "Deletion order > deletes a Pod without a node before one with a node, even if it's ready (rule 11)",
    ],
  },
  {
    name: 'nodes-are-compared-by-name',
    find: 'Number(hasNode(a)) - Number(hasNode(b))',
    replace: "(a.spec?.nodeName ?? '').localeCompare(b.spec?.nodeName ?? '')",
    fails: ["Deletion order > doesn't rank Pods by which node they're on (rule 11)"],
  },
  {
    name: 'readiness-counts-before-the-phase',
    find: '    phaseRank(a) - phaseRank(b) ||\n    Number(isPodReady(a)) - Number(isPodReady(b)) ||',
    replace:
      '    Number(isPodReady(a)) - Number(isPodReady(b)) ||\n    phaseRank(a) - phaseRank(b) ||',
    fails: ['Deletion order > compares the phase before readiness (rule 11)'],
  },
  {
    name: 'the-cost-counts-before-readiness',
    find: '    Number(isPodReady(a)) - Number(isPodReady(b)) ||\n    comparePodWorth(a, b, others, now);',
    replace:
      '    comparePodWorth(a, b, others, now) ||\n    Number(isPodReady(a)) - Number(isPodReady(b));',
    fails: ['Deletion order > compares readiness before calling comparePodWorth (rule 11)'],
  },
  {
    name: 'the-dearest-goes-first',
    find: 'comparePodWorth(a, b, others, now)',
    replace: 'comparePodWorth(b, a, others, now)',
    fails: [
      'Deletion order > breaks ties with comparePodWorth: deletion cost, node crowding and age (rule 11)',
    ],
  },
  {
    name: 'neighbours-that-have-ended-count',
    find: 'related.filter(isActive)',
    replace: 'related',
    fails: ["Deletion order > counts only active Pods toward a node's crowding (rule 11)"],
  },
  {
    name: 'neighbours-are-counted-among-the-pods-themselves',
    find: 'related.filter(isActive)',
    replace: 'pods.filter(isActive)',
    fails: [
      'Deletion order > breaks ties with comparePodWorth: deletion cost, node crowding and age (rule 11)',
    ],
  },
  {
    name: 'the-list-is-sorted-in-place',
    find: 'pods.toSorted(first)',
    replace: '(pods as T[]).sort(first)',
    fails: ["Deletion order > doesn't modify its arguments (rule 12)"],
  },
  {
    name: 'deletes-those-that-come-first',
    find: 'podsToDelete(pods, this.#control.related(replicaSet), count, clock.now())',
    replace: 'pods.slice(0, count)',
    fails: ['Deleting > deletes the surplus Pods, in the order of podsToDelete (rule 13)'],
  },
  {
    name: 'sisters-do-not-count',
    find: 'this.#control.related(replicaSet)',
    replace: 'pods',
    fails: [
      "Deleting > includes the same Deployment's other Pods when judging how crowded a node is (rule 13)",
    ],
  },
  {
    name: 'counts-ages-by-another-clock',
    find: 'count, clock.now())',
    replace: 'count, Date.now())',
    fails: ['Deleting > uses the clock to tell how long a Pod has been ready (rule 13)'],
  },
  {
    name: 'does-not-expect-deletions',
    find: '    expectations.expectDeletions(key, victims.map(keyOf));\n',
    replace: '',
    fails: [
      "Deleting > doesn't delete more Pods while earlier deletions are in flight (rules 8 and 14)",
    ],
  },
  {
    name: 'expects-deletions-by-name-alone',
    find: 'victims.map(keyOf)',
    replace: 'victims.map(({ metadata }) => metadata.name)',
    fails: [
      "Deleting > doesn't delete more Pods while earlier deletions are in flight (rules 8 and 14)",
    ],
  },
  {
    name: 'waits-for-deletions-that-were-refused',
    find: '    for (const pod of refused) expectations.deletionObserved(key, keyOf(pod));\n',
    replace: '',
    fails: [
      'Deleting > throws when a deletion is rejected, and stops expecting that Pod (rules 7 and 14)',
      "Deleting > doesn't wait or fail when a Pod is already gone (rule 14)",
    ],
  },
  {
    name: 'takes-back-what-was-deleted',
    find: 'for (const pod of refused)',
    replace: 'for (const pod of victims)',
    fails: [
      "Deleting > doesn't delete more Pods while earlier deletions are in flight (rules 8 and 14)",
    ],
  },
  {
    name: 'new-pods-are-not-seen',
    find: '    this.#given.expectations.creationObserved(key);\n',
    replace: '',
    fails: [
      'Event handlers > fulfills one expected creation and queues a sync when a Pod appears (rule 15)',
    ],
  },
  {
    name: 'sleeps-when-a-pod-is-gone',
    find: '    this.#given.expectations.deletionObserved(key, podKey);\n    this.#given.queue.add(key);\n',
    replace: '    this.#given.expectations.deletionObserved(key, podKey);\n',
    fails: [
      'Event handlers > fulfills the expected deletion and queues a sync when a Pod is deleted (rule 16)',
    ],
  },
  {
    name: 'one-deletion-ends-all-waiting',
    find: 'this.#given.expectations.deletionObserved(key, podKey);',
    replace: 'this.#given.expectations.forget(key);',
    fails: [
      'Event handlers > fulfills the expected deletion and queues a sync when a Pod is deleted (rule 16)',
    ],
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
    fails: ["Claiming > determines ownership only by the controller's uid (rule 2)"],
  },
  {
    name: 'a-condition-that-says-false-is-ready',
    find: 'Number(isPodReady(a)) - Number(isPodReady(b))',
    replace:
      "Number(a.status?.conditions?.some(({ type }) => type === 'Ready')) -\n      Number(b.status?.conditions?.some(({ type }) => type === 'Ready'))",
    fails: ['Deletion order > compares readiness before calling comparePodWorth (rule 11)'],
  },
  {
    name: 'takes-the-first-condition-for-ready',
    find: 'Number(isPodReady(a)) - Number(isPodReady(b))',
    replace:
      "Number(a.status?.conditions?.[0]?.status === 'True') -\n      Number(b.status?.conditions?.[0]?.status === 'True')",
    fails: ['Deletion order > compares readiness before calling comparePodWorth (rule 11)'],
  },
  {
    name: 'chooses-from-ten-pods',
    find: 'pods.toSorted(first)',
    replace: 'pods.slice(0, 10).toSorted(first)',
    fails: ['Deletion order > considers every Pod, however many there are (rule 12)'],
  },
  {
    name: 'a-full-quota-is-no-error',
    find: `for (let i = created; i < count; i++) expectations.creationObserved(key);
    return error;`,
    replace: `for (let i = created; i < count; i++) expectations.creationObserved(key);
    return error?.code === 403 ? undefined : error;`,
    fails: ['Creating > makes sync throw on every rejection, including an exceeded quota (rule 7)'],
  },
  {
    name: 'gives-up-only-one-refused-deletion',
    find: 'for (const pod of refused) expectations',
    replace: 'for (const pod of refused.slice(0, 1)) expectations',
    fails: ['Deleting > stops expecting every rejected deletion, in any namespace (rule 14)'],
  },
  {
    name: 'expects-all-that-is-too-much',
    find: 'expectations.expectDeletions(key, victims.map(keyOf));',
    replace: `const missing = (replicaSet.spec?.replicas ?? 1) - pods.length;
    const surplus = podsToDelete(pods, this.#control.related(replicaSet), -missing, clock.now());
    expectations.expectDeletions(key, surplus.map(keyOf));`,
    fails: [
      "Deleting > expects only this sync's deletions, even if the watch beats the response (rules 6 and 14)",
    ],
  },
  {
    name: 'after-a-refusal-expects-what-was-created-again',
    find: 'for (let i = created; i < count; i++) expectations.creationObserved(key);',
    replace: 'if (error) expectations.expectCreations(key, created);',
    fails: [
      "Expectations > doesn't wait, after a rejection, for Pods that were observed before the response (rules 9 and 10)",
    ],
  },
  {
    name: 'after-a-refusal-expects-what-was-deleted-again',
    find: 'for (const pod of refused) expectations.deletionObserved(key, keyOf(pod));',
    replace: `const deleted = victims.filter((pod) => !refused.includes(pod));
    if (refused.length > 0) expectations.expectDeletions(key, deleted.map(keyOf));`,
    fails: [
      "Deleting > expects only this sync's deletions, even if the watch beats the response (rules 6 and 14)",
    ],
  },
  {
    name: 'deletes-all-that-have-no-node',
    find: 'Math.min(-missing, burstReplicas)',
    replace:
      'Math.min(Math.max(-missing, pods.filter((pod) => !hasNode(pod)).length), burstReplicas)',
    fails: [
      "Deleting > deletes only the surplus, even if other Pods haven't started either (rule 13)",
    ],
  },
  {
    name: 'looks-at-the-clock-only-when-it-starts',
    find: `  constructor(given: ReplicaSetDependencies) {
    this.#given = given;`,
    replace: `  constructor(given: ReplicaSetDependencies) {
    const started = given.clock.now();
    this.#given = { ...given, clock: { now: () => started } };`,
    fails: ['Deleting > uses the clock to tell how long a Pod has been ready (rule 13)'],
  },
  {
    name: 'a-replicaset-that-is-deleted-has-no-pods',
    find: "if (!isActive(pod)) return 'leave';",
    replace: "if (!isActive(pod) || replicaSet.metadata.deletionTimestamp) return 'leave';",
    fails: ['Claiming > counts its own Pods even while the ReplicaSet is being deleted (rule 3)'],
  },
  {
    name: 'ignores-the-expressions-of-a-selector',
    find: 'matchesLabelSelector(replicaSet.spec?.selector,',
    replace: `matchesLabelSelector(
    replicaSet.spec?.selector && { matchLabels: replicaSet.spec.selector.matchLabels ?? {} },`,
    fails: ['Claiming > applies the whole selector, including matchExpressions (rules 3 and 4)'],
  },
  {
    name: 'a-pod-without-a-phase-goes-before-a-pending-one',
    find: "return status?.phase === 'Unknown' ? 1 : 0;",
    replace: "return status?.phase === 'Unknown' ? 1 : status?.phase ? 0 : -1;",
    fails: [
      'Deletion order > treats an empty nodeName as no node, and no phase as Pending (rule 11)',
    ],
  },
];
