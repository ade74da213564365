import type { Mutant } from '../../../author/mutant.ts';

/** Mistakes that people make with rollouts. */
export const mutants: Mutant[] = [
  {
    name: 'surge-rounds-down',
    find: 'Math.ceil(inPods(rollingUpdate?.maxSurge, wanted))',
    replace: 'Math.floor(inPods(rollingUpdate?.maxSurge, wanted))',
    fails: ['Fence posts > of percentages the surge is rounded up, what may be unavailable down'],
  },
  {
    name: 'unavailable-rounds-up',
    find: 'Math.floor(inPods(rollingUpdate?.maxUnavailable, wanted))',
    replace: 'Math.ceil(inPods(rollingUpdate?.maxUnavailable, wanted))',
    fails: ['Fence posts > of percentages the surge is rounded up, what may be unavailable down'],
  },
  {
    name: 'percentages-in-floating-point',
    find: '(Number.parseInt(value, 10) * wanted) / 100',
    replace: '(Number.parseInt(value, 10) / 100) * wanted',
    fails: ['Fence posts > a whole percentage stays whole: no rounding error becomes a Pod'],
  },
  {
    name: 'both-zero-stay-zero',
    find: 'maxSurge === 0 ? 1 : 0',
    replace: '0',
    fails: [
      'Fence posts > if both are 0, one Pod may be unavailable, or else the rollout could never begin',
    ],
  },
  {
    name: 'unavailable-beyond-replicas',
    find: 'Math.min(Math.max(maxUnavailable, least), wanted)',
    replace: 'Math.max(maxUnavailable, least)',
    fails: ['Fence posts > no more Pods can be unavailable than are wanted'],
  },
  {
    name: 'recreate-has-fence-posts',
    find: "  if (type === 'Recreate') return { maxSurge: 0, maxUnavailable: 0 };\n",
    replace: '',
    fails: ['Fence posts > Recreate has none'],
  },
  {
    name: 'grows-beyond-what-is-wanted',
    find: 'return Math.min(wanted, size + Math.max(0, room));',
    replace: 'return size > wanted ? wanted : size + Math.max(0, room);',
    fails: ['The new one grows > it is never larger than what is wanted'],
  },
  {
    name: 'shrinks-the-new-one-without-room',
    find: 'size + Math.max(0, room)',
    replace: 'size + room',
    fails: ['The new one grows > without room it keeps its size'],
  },
  {
    name: 'a-larger-new-one-stays',
    find: 'return Math.min(wanted, size + Math.max(0, room));',
    replace: 'return Math.max(size, Math.min(wanted, size + room));',
    fails: [
      'The new one grows > one that is larger shrinks to what is wanted, whatever the others are',
    ],
  },
  {
    name: 'counts-running-pods-not-sizes',
    find: '- size - sumOf(oldSets, sizeOf);',
    replace: '- size - sumOf(oldSets, (set) => set.status?.replicas ?? 0);',
    fails: ['The new one grows > sizes count, not the Pods that run'],
  },
  {
    name: 'forgets-the-pods-that-do-not-come-up',
    find: 'sumOf(oldSets, sizeOf) + availablePods(newSet) - minAvailable;',
    replace: 'sumOf(oldSets, sizeOf) + sizeOf(newSet) - minAvailable;',
    fails: ['The old ones shrink > not while the new one’s Pods do not come up'],
  },
  {
    name: 'new-pods-beyond-the-size-are-no-budget',
    find: 'sumOf(oldSets, sizeOf) + availablePods(newSet) - minAvailable;',
    replace:
      'sumOf(oldSets, sizeOf) + Math.min(sizeOf(newSet), availablePods(newSet)) - minAvailable;',
    fails: [
      'The old ones shrink > a new one that is shrinking counts with all Pods that it still has available',
    ],
  },
  {
    name: 'broken-pods-stay',
    find: 'takeAway(byTurn, budget, sizeOf, useless)',
    replace: 'takeAway(byTurn, 0, sizeOf, useless)',
    fails: [
      'The old ones shrink > Pods that serve nobody go first, though they free no room for others',
    ],
  },
  {
    name: 'all-broken-pods-go-at-once',
    find: 'takeAway(byTurn, budget, sizeOf, useless)',
    replace: 'takeAway(byTurn, 9999, sizeOf, useless)',
    fails: [
      'The old ones shrink > Pods that serve nobody go first, though they free no room for others',
    ],
  },
  {
    name: 'pods-on-their-way-out-make-room-for-broken-ones',
    find: 'Math.max(0, sizeOf(set) - availablePods(set))',
    replace: 'sizeOf(set) - availablePods(set)',
    fails: [
      'The old ones shrink > an old ReplicaSet with more available than its size has none that are broken',
    ],
  },
  {
    name: 'the-newest-old-one-shrinks-first',
    find: 'const byTurn = oldSets.toSorted(byAge);',
    replace: 'const byTurn = oldSets.toSorted(byAge).reverse();',
    fails: [
      'The old ones shrink > the oldest is emptied before the next one is touched; of one second, by name',
    ],
  },
  {
    name: 'old-ones-shrink-in-the-order-given',
    find: 'const byTurn = oldSets.toSorted(byAge);',
    replace: 'const byTurn = oldSets;',
    fails: [
      'The old ones shrink > the oldest is emptied before the next one is touched; of one second, by name',
    ],
  },
  {
    name: 'sorts-the-old-ones-in-place',
    find: 'const byTurn = oldSets.toSorted(byAge);',
    replace: 'const byTurn = (oldSets as ReplicaSet[]).sort(byAge);',
    fails: ['The old ones shrink > the arguments are not changed'],
  },
  {
    name: 'the-new-one-is-not-counted-as-available',
    find: 'sumOf([newSet, ...oldSets], availablePods) - minAvailable',
    replace: 'sumOf(oldSets, availablePods) - minAvailable',
    fails: ['The old ones shrink > by as many as the new one has available'],
  },
  {
    name: 'both-kinds-of-shrinking-start-from-the-same-size',
    find: 'cleaned[replicaSetName(set)]!',
    replace: 'sizeOf(set)',
    fails: [
      'The old ones shrink > Pods that serve nobody go first, though they free no room for others',
    ],
  },
  {
    name: 'down-before-up',
    find: `    if (this.#writer.scale(deployment, [newSet], { [newSet.metadata.name]: size })) return true;
    return this.#writer.scale(deployment, oldSets, oldReplicaSetSizes(deployment, newSet, oldSets));
`,
    replace: `    const sizes = oldReplicaSetSizes(deployment, newSet, oldSets);
    if (this.#writer.scale(deployment, oldSets, sizes)) return true;
    return this.#writer.scale(deployment, [newSet], { [newSet.metadata.name]: size });
`,
    fails: ['Rolling > up before down, one step a sync'],
  },
  {
    name: 'up-and-down-in-one-sync',
    find: 'if (this.#writer.scale(deployment, [newSet], { [newSet.metadata.name]: size })) return true;',
    replace: 'this.#writer.scale(deployment, [newSet], { [newSet.metadata.name]: size });',
    fails: ['Rolling > up before down, one step a sync'],
  },
  {
    name: 'does-not-say-that-old-ones-shrank',
    find: 'return this.#writer.scale(deployment, oldSets, oldReplicaSetSizes(deployment, newSet, oldSets));',
    replace:
      'this.#writer.scale(deployment, oldSets, oldReplicaSetSizes(deployment, newSet, oldSets));\n    return false;',
    fails: ['Rolling > a sync that has written a size takes no further step'],
  },
  {
    name: 'without-old-ones-nothing-rolls',
    find: '    const size = newReplicaSetSize(deployment, newSet, oldSets);\n    if',
    replace:
      '    if (oldSets.length === 0) return false;\n    const size = newReplicaSetSize(deployment, newSet, oldSets);\n    if',
    fails: ['Rolling > without old ones, the new one still gets its size'],
  },
  {
    name: 'swallows-what-the-client-refuses',
    find: 'if (this.#writer.scale(deployment, [newSet], { [newSet.metadata.name]: size })) return true;',
    replace: `try {
      if (this.#writer.scale(deployment, [newSet], { [newSet.metadata.name]: size })) return true;
    } catch {
      return true;
    }`,
    fails: ['Rolling > what the client refuses comes out, and nothing more is done'],
  },
  {
    name: 'a-conflict-is-no-error',
    find: 'return this.#writer.scale(deployment, oldSets, oldReplicaSetSizes(deployment, newSet, oldSets));',
    replace: `try {
      return this.#writer.scale(deployment, oldSets, oldReplicaSetSizes(deployment, newSet, oldSets));
    } catch (error) {
      if ((error as { code?: number }).code !== 409) throw error;
      return true;
    }`,
    fails: ['Rolling > a conflict comes out, too: the next sync reads again'],
  },
  {
    name: 'recreate-scales-and-creates-in-one-sync',
    find: 'if (this.#writer.scale(deployment, oldSets, none)) return true;',
    replace: 'this.#writer.scale(deployment, oldSets, none);',
    fails: ['Recreate > writing sizes is a step of its own, even if no Pod has to be waited for'],
  },
  {
    name: 'recreate-does-not-wait-for-the-count',
    find: '    if (oldSets.some(({ status }) => (status?.replicas ?? 0) > 0)) return true;\n',
    replace: '',
    fails: ['Recreate > it waits for those that an old ReplicaSet still counts'],
  },
  {
    name: 'recreate-does-not-wait-for-pods-that-shut-down',
    find: '!hasEnded(pod) && ',
    replace: '!hasEnded(pod) && !pod.metadata.deletionTimestamp && ',
    fails: ['Recreate > it waits for Pods that are only being shut down'],
  },
  {
    name: 'recreate-waits-for-ended-pods-that-are-being-deleted',
    find: '!hasEnded(pod) && ',
    replace: '(!hasEnded(pod) || pod.metadata.deletionTimestamp) && ',
    fails: ['Recreate > a Pod that has ended does not run, though it is being deleted'],
  },
  {
    name: 'recreate-waits-for-pods-that-have-ended',
    find: '!hasEnded(pod) && ',
    replace: '',
    fails: ['Recreate > it does not wait for Pods that have ended'],
  },
  {
    name: 'the-first-owner-is-the-controller',
    find: 'controllerOf(pod)?.uid === set.metadata.uid',
    replace: 'pod.metadata?.ownerReferences?.[0]?.uid === set.metadata.uid',
    fails: ['Recreate > of several owners only the controller counts'],
  },
  {
    name: 'owners-are-compared-by-name',
    find: 'controllerOf(pod)?.uid === set.metadata.uid',
    replace: 'controllerOf(pod)?.name === set.metadata.name',
    fails: ['Recreate > Pods of the new one, of others and of nobody are not waited for'],
  },
  {
    name: 'waits-only-for-the-first-old-one',
    find: 'oldSets.some((set) => isOf(pod, set))',
    replace: 'oldSets.slice(0, 1).some((set) => isOf(pod, set))',
    fails: ['Recreate > it waits for the Pods of each old ReplicaSet'],
  },
  {
    name: 'asks-only-the-first-old-one-for-its-status',
    find: 'if (oldSets.some(({ status }) => (status?.replicas ?? 0) > 0)) return true;',
    replace: 'if ((oldSets[0]?.status?.replicas ?? 0) > 0) return true;',
    fails: ['Recreate > it waits for whichever of them still counts one'],
  },
  {
    name: 'looks-for-pods-in-the-default-namespace',
    find: '.list(deployment.metadata.namespace)',
    replace: ".list('default')",
    fails: ['Recreate > whatever the namespace, the names and the number of Pods'],
  },
  {
    name: 'waits-once-for-each-deployment',
    find: `  #endOldPods(deployment: Stored<Deployment>, oldSets: readonly Stored<ReplicaSet>[]): boolean {
`,
    replace: `  readonly #ended = new Set<string>();
  #endOldPods(deployment: Stored<Deployment>, oldSets: readonly Stored<ReplicaSet>[]): boolean {
    const waits = this.#waitsFor(deployment, oldSets);
    if (!waits) this.#ended.add(deployment.metadata.uid);
    return waits && (sumOf(oldSets, sizeOf) > 0 || !this.#ended.has(deployment.metadata.uid));
  }

  #waitsFor(deployment: Stored<Deployment>, oldSets: readonly Stored<ReplicaSet>[]): boolean {
`,
    fails: ['Recreate > it waits in each rollout again'],
  },
  {
    name: 'only-ten-old-ones-shrink',
    find: 'oldSets.toSorted(byAge)',
    replace: 'oldSets.toSorted(byAge).slice(0, 10)',
    fails: ['The old ones shrink > there can be many old ones'],
  },
  {
    name: 'forgets-what-is-gone-while-it-shrinks',
    find: 'return this.#writer.scale(deployment, oldSets, oldReplicaSetSizes(deployment, newSet, oldSets));',
    replace: `try {
      return this.#writer.scale(
        deployment,
        oldSets,
        oldReplicaSetSizes(deployment, newSet, oldSets),
      );
    } catch (error) {
      if ((error as { code?: number }).code === 404) return true;
      throw error;
    }`,
    fails: ['Rolling > a conflict comes out, too: the next sync reads again'],
  },
  {
    name: 'leaves-out-a-replicaset-that-is-being-deleted',
    find: 'sumOf(oldSets, sizeOf);\n  return Math.min',
    replace:
      'sumOf(oldSets.filter((s) => !s.metadata?.deletionTimestamp), sizeOf);\n  return Math.min',
    fails: ['The new one grows > an old ReplicaSet that is being deleted counts, too'],
  },
  {
    name: 'begins-with-the-lowest-revision',
    find: 'oldSets.toSorted(byAge)',
    replace: 'oldSets.toSorted((a, b) => revisionOf(a) - revisionOf(b) || byAge(a, b))',
    fails: [
      'The old ones shrink > the age decides, though a rollback gave the oldest a higher revision',
    ],
  },
  {
    name: 'stops-rolling-after-the-deadline',
    find: 'const size = newReplicaSetSize(deployment, newSet, oldSets);\n',
    replace:
      "const size = newReplicaSetSize(deployment, newSet, oldSets);\nif (deployment.status?.conditions?.some((c) => c.reason === 'ProgressDeadlineExceeded')) return false;",
    fails: ['Rolling > a rollout goes on after its deadline'],
  },
  {
    name: 'does-not-wait-for-a-pod-that-is-late',
    find: '!hasEnded(pod) && oldSets.some((set) => isOf(pod, set))',
    replace:
      '!(pod.metadata.deletionTimestamp && Date.parse(pod.metadata.deletionTimestamp) < this.#options.clock.now()) && !hasEnded(pod) && oldSets.some((set) => isOf(pod, set))',
    fails: ['Recreate > it waits however long a Pod needs to end'],
  },
  {
    name: 'does-not-wait-for-a-pod-that-is-not-ready',
    find: '!hasEnded(pod) && oldSets.some((set) => isOf(pod, set))',
    replace:
      "!pod.status?.conditions?.some((c) => c.type === 'Ready' && c.status === 'False') && !hasEnded(pod) && oldSets.some((set) => isOf(pod, set))",
    fails: ['Recreate > it waits however long a Pod needs to end'],
  },
  {
    name: 'stops-waiting-after-the-deadline',
    find: '    return this.#options.pods\n',
    replace:
      "    if (deployment.status?.conditions?.some((c) => c.reason === 'ProgressDeadlineExceeded')) return false; return this.#options.pods\n",
    fails: ['Recreate > it waits however long a Pod needs to end'],
  },
  {
    name: 'does-not-wait-after-a-rollback',
    find: '    return this.#options.pods\n',
    replace:
      '    if (findNewReplicaSet(deployment, this.#options.replicaSets.list(deployment.metadata.namespace))) return false; return this.#options.pods\n',
    fails: ['Recreate > it also waits if the new ReplicaSet exists, as after a rollback'],
  },
  {
    name: 'remembers-the-first-wanted-number',
    find: '  const wanted = wantedPods(deployment);\n  const maxSurge',
    replace:
      '  const uid = deployment.metadata?.uid;\n  const wanted = uid ? (fencePosts[uid] ??= wantedPods(deployment)) : wantedPods(deployment);\n  const maxSurge',
    fails: ['Fence posts > each call counts with what the Deployment says now'],
  },
  {
    name: 'looks-for-old-pods-only-in-default',
    find: '.list(deployment.metadata.namespace)',
    replace: ".list('default')",
    fails: ['Recreate > it waits in any namespace, also behind many Pods that have ended'],
  },
];
