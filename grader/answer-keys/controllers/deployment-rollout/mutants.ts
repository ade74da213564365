import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in implementing rollouts. */
export const mutants: Mutant[] = [
  {
    name: 'surge-rounds-down',
    find: 'Math.ceil(toCount(rollingUpdate?.maxSurge, wanted))',
    replace: 'Math.floor(toCount(rollingUpdate?.maxSurge, wanted))',
    fails: [
      'Surge and unavailability > rounds a maxSurge percentage up and a maxUnavailable percentage down',
    ],
  },
  {
    name: 'unavailable-rounds-up',
    find: 'Math.floor(toCount(rollingUpdate?.maxUnavailable, wanted))',
    replace: 'Math.ceil(toCount(rollingUpdate?.maxUnavailable, wanted))',
    fails: [
      'Surge and unavailability > rounds a maxSurge percentage up and a maxUnavailable percentage down',
    ],
  },
  {
    name: 'percentages-in-floating-point',
    find: '(Number.parseInt(value, 10) * wanted) / 100',
    replace: '(Number.parseInt(value, 10) / 100) * wanted',
    fails: ["Surge and unavailability > doesn't turn a floating-point error into an extra Pod"],
  },
  {
    name: 'both-zero-stay-zero',
    find: 'maxSurge === 0 ? 1 : 0',
    replace: '0',
    fails: [
      'Surge and unavailability > allows one unavailable Pod if both limits are 0, so that the rollout can start',
    ],
  },
  {
    name: 'unavailable-beyond-replicas',
    find: 'Math.min(Math.max(maxUnavailable, least), wanted)',
    replace: 'Math.max(maxUnavailable, least)',
    fails: ['Surge and unavailability > caps maxUnavailable at the desired count'],
  },
  {
    name: 'recreate-has-fence-posts',
    find: "  if (type === 'Recreate') return { maxSurge: 0, maxUnavailable: 0 };\n",
    replace: '',
    fails: ['Surge and unavailability > returns 0 for both limits with Recreate'],
  },
  {
    name: 'grows-beyond-what-is-wanted',
    find: 'return Math.min(wanted, size + Math.max(0, room));',
    replace: 'return size > wanted ? wanted : size + Math.max(0, room);',
    fails: ['Scaling up > never exceeds the desired count'],
  },
  {
    name: 'shrinks-the-new-one-without-room',
    find: 'size + Math.max(0, room)',
    replace: 'size + room',
    fails: ['Scaling up > keeps its size when there is no room'],
  },
  {
    name: 'a-larger-new-one-stays',
    find: 'return Math.min(wanted, size + Math.max(0, room));',
    replace: 'return Math.max(size, Math.min(wanted, size + room));',
    fails: [
      'Scaling up > shrinks an oversized ReplicaSet to the desired count, whatever the other sizes',
    ],
  },
  {
    name: 'counts-running-pods-not-sizes',
    find: '- size - sumOf(oldSets, sizeOf);',
    replace: '- size - sumOf(oldSets, (set) => set.status?.replicas ?? 0);',
    fails: ['Scaling up > counts sizes, not running Pods'],
  },
  {
    name: 'forgets-the-pods-that-do-not-come-up',
    find: 'sumOf(oldSets, sizeOf) + availablePods(newSet) - minAvailable;',
    replace: 'sumOf(oldSets, sizeOf) + sizeOf(newSet) - minAvailable;',
    fails: ["Scaling down > doesn't scale down while the new Pods aren't coming up"],
  },
  {
    name: 'new-pods-beyond-the-size-are-no-budget',
    find: 'sumOf(oldSets, sizeOf) + availablePods(newSet) - minAvailable;',
    replace:
      'sumOf(oldSets, sizeOf) + Math.min(sizeOf(newSet), availablePods(newSet)) - minAvailable;',
    fails: ['Scaling down > counts all available Pods of a new ReplicaSet that is shrinking'],
  },
  {
    name: 'broken-pods-stay',
    find: 'removePods(byCreation, budget, sizeOf, unavailable)',
    replace: 'removePods(byCreation, 0, sizeOf, unavailable)',
    fails: [
      'Scaling down > removes unavailable Pods first, even though that frees no room for others',
    ],
  },
  {
    name: 'all-broken-pods-go-at-once',
    find: 'removePods(byCreation, budget, sizeOf, unavailable)',
    replace: 'removePods(byCreation, 9999, sizeOf, unavailable)',
    fails: [
      'Scaling down > removes unavailable Pods first, even though that frees no room for others',
    ],
  },
  {
    name: 'pods-on-their-way-out-make-room-for-broken-ones',
    find: 'Math.max(0, sizeOf(set) - availablePods(set))',
    replace: 'sizeOf(set) - availablePods(set)',
    fails: [
      'Scaling down > finds no broken Pods in an old ReplicaSet with more available Pods than its size',
    ],
  },
  {
    name: 'the-newest-old-one-shrinks-first',
    find: 'const byCreation = oldSets.toSorted(byAge);',
    replace: 'const byCreation = oldSets.toSorted(byAge).reverse();',
    fails: ['Scaling down > empties the oldest ReplicaSet before the next, breaking ties by name'],
  },
  {
    name: 'old-ones-shrink-in-the-order-given',
    find: 'const byCreation = oldSets.toSorted(byAge);',
    replace: 'const byCreation = oldSets;',
    fails: ['Scaling down > empties the oldest ReplicaSet before the next, breaking ties by name'],
  },
  {
    name: 'sorts-the-old-ones-in-place',
    find: 'const byCreation = oldSets.toSorted(byAge);',
    replace: 'const byCreation = (oldSets as ReplicaSet[]).sort(byAge);',
    fails: ["Scaling down > doesn't modify its arguments"],
  },
  {
    name: 'the-new-one-is-not-counted-as-available',
    find: 'sumOf([newSet, ...oldSets], availablePods) - minAvailable',
    replace: 'sumOf(oldSets, availablePods) - minAvailable',
    fails: ['Scaling down > scales down further for each available new Pod'],
  },
  {
    name: 'both-kinds-of-shrinking-start-from-the-same-size',
    find: 'cleaned[replicaSetName(set)]!',
    replace: 'sizeOf(set)',
    fails: [
      'Scaling down > removes unavailable Pods first, even though that frees no room for others',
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
    fails: ['Rolling update > scales up before scaling down, one step per sync'],
  },
  {
    name: 'up-and-down-in-one-sync',
    find: 'if (this.#writer.scale(deployment, [newSet], { [newSet.metadata.name]: size })) return true;',
    replace: 'this.#writer.scale(deployment, [newSet], { [newSet.metadata.name]: size });',
    fails: ['Rolling update > scales up before scaling down, one step per sync'],
  },
  {
    name: 'does-not-say-that-old-ones-shrank',
    find: 'return this.#writer.scale(deployment, oldSets, oldReplicaSetSizes(deployment, newSet, oldSets));',
    replace:
      'this.#writer.scale(deployment, oldSets, oldReplicaSetSizes(deployment, newSet, oldSets));\n    return false;',
    fails: ['Rolling update > takes no further step in a sync that changed a size'],
  },
  {
    name: 'without-old-ones-nothing-rolls',
    find: '    const size = newReplicaSetSize(deployment, newSet, oldSets);\n    if',
    replace:
      '    if (oldSets.length === 0) return false;\n    const size = newReplicaSetSize(deployment, newSet, oldSets);\n    if',
    fails: ['Rolling update > scales the new ReplicaSet even if there are no old ones'],
  },
  {
    name: 'swallows-what-the-client-refuses',
    find: 'if (this.#writer.scale(deployment, [newSet], { [newSet.metadata.name]: size })) return true;',
    replace: `try {
      if (this.#writer.scale(deployment, [newSet], { [newSet.metadata.name]: size })) return true;
    } catch {
      return true;
    }`,
    fails: ['Rolling update > lets a client error propagate, and does nothing more'],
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
    fails: ['Rolling update > lets a conflict propagate too, so that the next sync rereads'],
  },
  {
    name: 'recreate-scales-and-creates-in-one-sync',
    find: 'if (this.#writer.scale(deployment, oldSets, none)) return true;',
    replace: 'this.#writer.scale(deployment, oldSets, none);',
    fails: ['Recreate > stops after scaling, even if there are no Pods to wait for'],
  },
  {
    name: 'recreate-does-not-wait-for-the-count',
    find: '    if (oldSets.some(({ status }) => (status?.replicas ?? 0) > 0)) return true;\n',
    replace: '',
    fails: ["Recreate > waits while an old ReplicaSet's status still counts Pods"],
  },
  {
    name: 'recreate-does-not-wait-for-pods-that-shut-down',
    find: '!hasEnded(pod) && ',
    replace: '!hasEnded(pod) && !pod.metadata.deletionTimestamp && ',
    fails: ['Recreate > waits for terminating Pods'],
  },
  {
    name: 'recreate-waits-for-ended-pods-that-are-being-deleted',
    find: '!hasEnded(pod) && ',
    replace: '(!hasEnded(pod) || pod.metadata.deletionTimestamp) && ',
    fails: ["Recreate > doesn't wait for a finished Pod that is being deleted"],
  },
  {
    name: 'recreate-waits-for-pods-that-have-ended',
    find: '!hasEnded(pod) && ',
    replace: '',
    fails: ["Recreate > doesn't wait for finished Pods"],
  },
  {
    name: 'the-first-owner-is-the-controller',
    find: 'controllerOf(pod)?.uid === set.metadata.uid',
    replace: 'pod.metadata?.ownerReferences?.[0]?.uid === set.metadata.uid',
    fails: ["Recreate > considers only the controller among a Pod's owners"],
  },
  {
    name: 'owners-are-compared-by-name',
    find: 'controllerOf(pod)?.uid === set.metadata.uid',
    replace: 'controllerOf(pod)?.name === set.metadata.name',
    fails: [
      "Recreate > doesn't wait for Pods of the new ReplicaSet, of other controllers, or with no controller",
    ],
  },
  {
    name: 'waits-only-for-the-first-old-one',
    find: 'oldSets.some((set) => isOf(pod, set))',
    replace: 'oldSets.slice(0, 1).some((set) => isOf(pod, set))',
    fails: ['Recreate > waits for the Pods of every old ReplicaSet'],
  },
  {
    name: 'asks-only-the-first-old-one-for-its-status',
    find: 'if (oldSets.some(({ status }) => (status?.replicas ?? 0) > 0)) return true;',
    replace: 'if ((oldSets[0]?.status?.replicas ?? 0) > 0) return true;',
    fails: ['Recreate > checks the status of every old ReplicaSet'],
  },
  {
    name: 'looks-for-pods-in-the-default-namespace',
    find: '.list(deployment.metadata.namespace)',
    replace: ".list('default')",
    fails: ['Recreate > handles random namespaces, names and numbers of Pods'],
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
    fails: ['Recreate > waits again on every rollout'],
  },
  {
    name: 'only-ten-old-ones-shrink',
    find: 'oldSets.toSorted(byAge)',
    replace: 'oldSets.toSorted(byAge).slice(0, 10)',
    fails: ['Scaling down > handles many old ReplicaSets'],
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
    fails: ['Rolling update > lets a conflict propagate too, so that the next sync rereads'],
  },
  {
    name: 'leaves-out-a-replicaset-that-is-being-deleted',
    find: 'sumOf(oldSets, sizeOf);\n  return Math.min',
    replace:
      'sumOf(oldSets.filter((s) => !s.metadata?.deletionTimestamp), sizeOf);\n  return Math.min',
    fails: ['Scaling up > counts an old ReplicaSet that is being deleted'],
  },
  {
    name: 'begins-with-the-lowest-revision',
    find: 'oldSets.toSorted(byAge)',
    replace: 'oldSets.toSorted((a, b) => revisionOf(a) - revisionOf(b) || byAge(a, b))',
    fails: ['Scaling down > orders by age, even if a rollback gave the oldest a higher revision'],
  },
  {
    name: 'stops-rolling-after-the-deadline',
    find: 'const size = newReplicaSetSize(deployment, newSet, oldSets);\n',
    replace:
      "const size = newReplicaSetSize(deployment, newSet, oldSets);\nif (deployment.status?.conditions?.some((c) => c.reason === 'ProgressDeadlineExceeded')) return false;",
    fails: ['Rolling update > continues a rollout after its progress deadline'],
  },
  {
    name: 'does-not-wait-for-a-pod-that-is-late',
    find: '!hasEnded(pod) && oldSets.some((set) => isOf(pod, set))',
    replace:
      '!(pod.metadata.deletionTimestamp && Date.parse(pod.metadata.deletionTimestamp) < this.#options.clock.now()) && !hasEnded(pod) && oldSets.some((set) => isOf(pod, set))',
    fails: ['Recreate > waits however long a Pod takes to terminate'],
  },
  {
    name: 'does-not-wait-for-a-pod-that-is-not-ready',
    find: '!hasEnded(pod) && oldSets.some((set) => isOf(pod, set))',
    replace:
      "!pod.status?.conditions?.some((c) => c.type === 'Ready' && c.status === 'False') && !hasEnded(pod) && oldSets.some((set) => isOf(pod, set))",
    fails: ['Recreate > waits however long a Pod takes to terminate'],
  },
  {
    name: 'stops-waiting-after-the-deadline',
    find: '    return this.#options.pods\n',
    replace:
      "    if (deployment.status?.conditions?.some((c) => c.reason === 'ProgressDeadlineExceeded')) return false; return this.#options.pods\n",
    fails: ['Recreate > waits however long a Pod takes to terminate'],
  },
  {
    name: 'does-not-wait-after-a-rollback',
    find: '    return this.#options.pods\n',
    replace:
      '    if (findNewReplicaSet(deployment, this.#options.replicaSets.list(deployment.metadata.namespace))) return false; return this.#options.pods\n',
    fails: ['Recreate > waits even if the new ReplicaSet already exists, as after a rollback'],
  },
  {
    name: 'remembers-the-first-wanted-number',
    find: '  const wanted = wantedPods(deployment);\n  const maxSurge',
    replace:
      '  const uid = deployment.metadata?.uid;\n  const wanted = uid ? (fencePosts[uid] ??= wantedPods(deployment)) : wantedPods(deployment);\n  const maxSurge',
    fails: ["Surge and unavailability > uses the Deployment's current values on every call"],
  },
  {
    name: 'looks-for-old-pods-only-in-default',
    find: '.list(deployment.metadata.namespace)',
    replace: ".list('default')",
    fails: ['Recreate > waits in any namespace, even for a Pod listed after many finished ones'],
  },
];
