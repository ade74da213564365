import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in handling owner references. */
export const mutants: Mutant[] = [
  {
    name: 'a-finalizer-alone-means-deletion',
    find: 'metadata?.deletionTimestamp && isHeld',
    replace: 'isHeld',
    fails: ['Owners > requires both the deletionTimestamp and the finalizer (rule 1)'],
  },
  {
    name: 'every-deletion-waits',
    find: "metadata?.finalizers?.includes('foregroundDeletion')",
    replace: 'metadata?.finalizers?.length',
    fails: ['Owners > requires both the deletionTimestamp and the finalizer (rule 1)'],
  },
  {
    name: 'knows-owners-by-name',
    find: 'found?.metadata?.uid !== reference.uid',
    replace: 'found?.metadata?.name !== reference.name',
    fails: ["Owners > doesn't mistake a new object with the same name for the owner (rule 2)"],
  },
  {
    name: 'an-owner-that-is-being-deleted-is-gone',
    find: "return isWaiting(found) ? 'waiting' : 'solid';",
    replace:
      "if (isWaiting(found)) return 'waiting';\n  return found?.metadata?.deletionTimestamp ? 'absent' : 'solid';",
    fails: ['Owners > returns waiting or solid for an owner that is being deleted (rule 3)'],
  },
  {
    name: 'never-forgets-an-owner',
    find: '      dependents.delete(uid);\n',
    replace: '',
    fails: ['The graph > replaces the old owners with the new ones (rule 4)'],
  },
  {
    name: 'counts-the-owners-of-owners',
    find: '    return [...(this.#dependents.get(uid) ?? [])];',
    replace:
      '    const own = [...(this.#dependents.get(uid) ?? [])];\n    return [...new Set(own.flatMap((each) => [each, ...(this.#dependents.get(each) ?? [])]))];',
    fails: ['The graph > returns only direct owners and dependents (rule 5)'],
  },
  {
    name: 'forgets-the-dependents-of-what-goes',
    find: 'if (owners.length === 0) this.#owners.delete(uid);',
    replace: 'if (owners.length === 0) this.#dependents.delete(uid);',
    fails: ['The graph > keeps the dependents of a deleted owner in the graph (rules 4 and 5)'],
  },
  {
    name: 'asks-for-the-neighbours-too-late',
    find: '    const neighbours = [...this.#graph.ownersOf(uid), ...this.#graph.dependentsOf(uid)];\n    this.#graph.setOwners(uid, owners);\n',
    replace:
      '    this.#graph.setOwners(uid, owners);\n    const neighbours = [...this.#graph.ownersOf(uid), ...this.#graph.dependentsOf(uid)];\n',
    fails: ['Neighbors > queues the owners of an object that is gone (rule 6)'],
  },
  {
    name: 'wakes-only-dependents',
    find: '[...this.#graph.ownersOf(uid), ...this.#graph.dependentsOf(uid)]',
    replace: 'this.#graph.dependentsOf(uid)',
    fails: ['Neighbors > queues the owners of an object that is gone (rule 6)'],
  },
  {
    name: 'wakes-only-owners',
    find: '[...this.#graph.ownersOf(uid), ...this.#graph.dependentsOf(uid)]',
    replace: 'this.#graph.ownersOf(uid)',
    fails: ['Neighbors > queues the dependents of an object that is gone (rule 6)'],
  },
  {
    name: 'one-lost-owner-is-enough',
    find: "if (solid.length > 0) this.#objects.setOwners(object, solid);\n    else if (states.includes('waiting'))",
    replace: "if (states.includes('waiting'))",
    fails: ['Absent owners > removes only the dangling references if an owner remains (rule 8)'],
  },
  {
    name: 'keeps-dangling-references',
    find: 'if (solid.length > 0) this.#objects.setOwners(object, solid);',
    replace: 'if (solid.length > 0) return;',
    fails: ['Absent owners > removes only the dangling references if an owner remains (rule 8)'],
  },
  {
    name: 'only-the-first-owner-counts',
    find: 'const references = referencesOf(object);\n    const states',
    replace: 'const references = referencesOf(object).slice(0, 1);\n    const states',
    fails: ['Absent owners > removes only the dangling references if an owner remains (rule 8)'],
  },
  {
    name: 'deletes-what-never-had-an-owner',
    find: 'if (solid.length === references.length) return;',
    replace: 'if (solid.length > 0 && solid.length === references.length) return;',
    fails: ['Absent owners > keeps an object that never had an owner (rule 7)'],
  },
  {
    name: 'believes-only-the-cache',
    find: 'ownerState(each, this.#objects.findOwner(each, object))',
    replace: 'ownerState(each, this.#objects.get(each.uid))',
    fails: ["Absent owners > treats an owner that isn't cached yet as existing (rule 7)"],
  },
  {
    name: 'deletes-nothing',
    find: '    else this.#objects.delete(object);\n  }\n\n  /** Deletes an object that an',
    replace: '  }\n\n  /** Deletes an object that an',
    fails: ['Absent owners > deletes an object whose only owner is gone (rule 9)'],
  },
  {
    name: 'swallows-a-refusal',
    find: '    else this.#objects.delete(object);\n  }\n\n  /** Deletes an object that an',
    replace:
      '    else\n      try {\n        this.#objects.delete(object);\n      } catch {}\n  }\n\n  /** Deletes an object that an',
    fails: ['Absent owners > throws from sync if the apiserver rejects a write (rule 9)'],
  },
  {
    name: 'every-dependent-blocks',
    find: 'each.uid === uid && each.blockOwnerDeletion',
    replace: 'each.uid === uid',
    fails: ["Foreground > doesn't wait for a non-blocking dependent (rule 10)"],
  },
  {
    name: 'blocks-all-owners-or-none',
    find: 'each.uid === uid && each.blockOwnerDeletion',
    replace: 'each.blockOwnerDeletion',
    fails: ['Foreground > handles a dependent that blocks one owner but not another (rule 10)'],
  },
  {
    name: 'knows-the-blocked-owner-by-name',
    find: 'each.uid === uid && each.blockOwnerDeletion',
    replace: 'each.name === owner.metadata.name && each.blockOwnerDeletion',
    fails: ['Foreground > tells apart two owners with the same name (rule 10)'],
  },
  {
    name: 'all-dependents-must-block',
    find: 'if (!this.#dependentsOf(owner).some(blocks))',
    replace:
      'const all = this.#dependentsOf(owner);\n    if (all.length === 0 || !all.every(blocks))',
    fails: ['Foreground > keeps waiting if just one of many dependents blocks the owner (rule 10)'],
  },
  {
    name: 'does-not-wait-for-the-level-below',
    find: "else this.#objects.delete(object, 'Foreground');",
    replace: 'else this.#objects.delete(object);',
    fails: [
      'Foreground > deletes a dependent in the foreground if it has its own dependents (rule 11)',
    ],
  },
  {
    name: 'deletes-all-in-the-foreground',
    find: "else if (states.includes('waiting')) this",
    replace: 'else if (references.length > 0) this',
    fails: ["Foreground > doesn't delete in the foreground if no owner is waiting (rule 11)"],
  },
  {
    name: 'does-not-wait-for-what-is-being-deleted',
    find: `    const dependents = this.#dependentsOf(object);
    const blocks`,
    replace: `    const dependents = this.#dependentsOf(object).filter(
      (each) => !each.metadata.deletionTimestamp || isWaiting(each),
    );
    const blocks`,
    fails: ['Foreground > counts a dependent that is being deleted as still existing (rule 11)'],
  },
  {
    name: 'swallows-the-refusal-of-a-deletion-in-the-foreground',
    find: "    else this.#objects.delete(object, 'Foreground');",
    replace: `    else
      try {
        this.#objects.delete(object, 'Foreground');
      } catch {}`,
    fails: [
      'Foreground > throws from sync if the apiserver rejects a foreground deletion (rules 9 and 11)',
    ],
  },
  {
    name: 'stops-blocking-only-the-owner-that-waits',
    find: 'references.map(unblock)',
    replace:
      "references.map((each) =>\n        ownerState(each, this.#objects.findOwner(each, object)) === 'waiting' ? unblock(each) : each,\n      )",
    fails: ['Foreground > breaks a cycle by first making the references non-blocking (rule 12)'],
  },
  {
    name: 'forgets-who-is-the-controller',
    find: 'return { ...reference, blockOwnerDeletion: false };',
    replace:
      'const { apiVersion, kind, name, uid } = reference;\n  return { apiVersion, kind, name, uid, blockOwnerDeletion: false };',
    fails: [
      'Foreground > keeps the other fields of a reference when making it non-blocking (rule 12)',
    ],
  },
  {
    name: 'looks-for-cycles-if-no-owner-waits',
    find: "else if (states.includes('waiting')) this.#deleteBranch(object);",
    replace: `else if (
      states.includes('waiting') ||
      (references.some((each) => each.blockOwnerDeletion) &&
        this.#dependentsOf(object).some(isWaiting))
    )
      this.#deleteBranch(object);`,
    fails: ['Foreground > ignores a cycle if no owner is waiting (rules 9 and 12)'],
  },
  {
    name: 'waits-in-circles',
    find: 'blocks && dependents.some(isWaiting)',
    replace: 'false',
    fails: ['Foreground > breaks a cycle by first making the references non-blocking (rule 12)'],
  },
  {
    name: 'unblocks-again-and-again',
    find: 'blocks && dependents.some(isWaiting)',
    replace: 'dependents.some(isWaiting)',
    fails: ['Foreground > breaks a cycle by first making the references non-blocking (rule 12)'],
  },
  {
    name: 'sees-cycles-everywhere',
    find: 'blocks && dependents.some(isWaiting)',
    replace: 'blocks',
    fails: ["Foreground > doesn't assume a cycle if no dependent is waiting (rule 12)"],
  },
  {
    name: 'a-waiting-owner-is-still-solid',
    find: "states[i] === 'solid'",
    replace: "states[i] !== 'absent'",
    fails: [
      'Foreground > deletes a dependent normally if it has no dependents of its own (rules 9 and 11)',
    ],
  },
  {
    name: 'orphans-lose-all-their-owners',
    find: 'referencesOf(dependent).filter((each) => each.uid !== uid)',
    replace: '[]',
    fails: ['Orphans > keeps references to other owners, even absent ones (rule 13)'],
  },
  {
    name: 'orphans-know-their-owner-by-name',
    find: 'referencesOf(dependent).filter((each) => each.uid !== uid)',
    replace: 'referencesOf(dependent).filter((each) => each.name !== owner.metadata.name)',
    fails: ['Orphans > tells apart two owners with the same name (rule 13)'],
  },
  {
    name: 'changes-the-orphans-in-the-cache',
    find: 'this.#objects.setOwners(dependent, others);',
    replace:
      'dependent.metadata.ownerReferences = others;\n      this.#objects.setOwners(dependent, others);',
    fails: [],
    equivalent: 'ClusterObjects hands out copies, so the cache stays intact',
  },
  {
    name: 'remembers-an-orphan-before-the-write',
    find: 'this.#objects.setOwners(dependent, others);',
    replace: `const { get } = this.#objects;
      const orphan = { ...dependent, metadata: { ...dependent.metadata, ownerReferences: others } };
      this.#objects.get = (each) => (each === orphan.metadata.uid ? orphan : get(each));
      this.#objects.setOwners(dependent, others);
      this.#objects.get = get;`,
    fails: ['Orphans > still counts a reference after removing it fails (rules 7 and 13)'],
  },
  {
    name: 'swallows-a-refusal-of-the-last-step',
    find: "    this.#objects.release(owner, 'orphan');\n",
    replace: "    try {\n      this.#objects.release(owner, 'orphan');\n    } catch {}\n",
    fails: [
      'Orphans > throws from sync if the apiserver rejects the finalizer removal (rules 9 and 14)',
    ],
  },
  {
    name: 'the-owner-goes-before-its-orphans',
    find: '    for (const dependent of this.#dependentsOf(owner)) {',
    replace:
      "    this.#objects.release(owner, 'orphan');\n    for (const dependent of this.#dependentsOf(owner)) {",
    fails: ["Orphans > keeps the owner if a dependent can't be updated (rule 14)"],
  },
  {
    name: 'the-owner-never-goes',
    find: "    this.#objects.release(owner, 'orphan');\n",
    replace: '',
    fails: ['Orphans > releases an owner that has no dependents (rule 14)'],
  },
  {
    name: 'a-plain-object-is-the-table',
    find: 'readonly #dependents = new Map<string, Set<string>>();',
    replace: `readonly #table: Record<string, Set<string>> = {};
  readonly #dependents = {
    get: (uid: string) => this.#table[uid],
    set: (uid: string, all: Set<string>) => {
      this.#table[uid] = all;
    },
    delete: (uid: string) => delete this.#table[uid],
  };`,
    fails: ['The graph > accepts any string as a uid'],
  },
  {
    name: 'changes-the-references-in-the-cache',
    find: 'return { ...reference, blockOwnerDeletion: false };',
    replace: 'reference.blockOwnerDeletion = false;\n  return reference;',
    fails: [],
    equivalent: 'ClusterObjects hands out copies, so the cache stays intact',
  },
  {
    name: 'keeps-dependents-that-are-gone',
    find: `      dependents.delete(uid);
      if (dependents.size === 0) this.#dependents.delete(owner);
    }
    for (const owner of owners)
      this.#dependents.set(owner, (this.#dependents.get(owner) ?? new Set()).add(uid));
    this.#owners.set(uid, new Set(owners));
    if (owners.length === 0) this.#owners.delete(uid);
  }

  ownersOf(uid: string): string[] {
    return [...(this.#owners.get(uid) ?? [])];
  }

  dependentsOf(uid: string): string[] {
    return [...(this.#dependents.get(uid) ?? [])];`,
    replace: `      if (dependents.size === 0) this.#dependents.delete(owner);
    }
    for (const owner of owners)
      this.#dependents.set(owner, (this.#dependents.get(owner) ?? new Set()).add(uid));
    this.#owners.set(uid, new Set(owners));
    if (owners.length === 0) this.#owners.delete(uid);
  }

  ownersOf(uid: string): string[] {
    return [...(this.#owners.get(uid) ?? [])];
  }

  dependentsOf(uid: string): string[] {
    return [...(this.#dependents.get(uid) ?? [])].filter((each) =>
      this.#owners.get(each)?.has(uid),
    );`,
    fails: ["The graph > doesn't scan deleted Pods during a lookup (rules 4 and 5)"],
  },
  {
    name: 'looks-through-all-objects-for-each-object',
    find: '    return [...(this.#dependents.get(uid) ?? [])];',
    replace:
      '    const edges = [...this.#owners].flatMap(([from, owners]) => [...owners].map((to) => [from, to]));\n    return [...this.#owners.keys()].filter((each) =>\n      edges.some(([from, to]) => from === each && to === uid),\n    );',
    fails: ["The graph > doesn't rescan all objects for each object during a lookup (rule 5)"],
  },
  {
    name: 'remembers-the-names-of-absent-owners',
    find: `  #judge(object: Stored): void {
    const references = referencesOf(object);
    const states = references.map((each) =>
      ownerState(each, this.#objects.findOwner(each, object)),
    );`,
    replace: `  readonly #gone = new Set<string>();
  #judge(object: Stored): void {
    const references = referencesOf(object);
    const states = references.map((each) => {
      if (this.#gone.has(each.name)) return 'absent';
      const state = ownerState(each, this.#objects.findOwner(each, object));
      if (state === 'absent') this.#gone.add(each.name);
      return state;
    });`,
    fails: [
      'Absent owners > recognizes a new owner that reuses the name of a deleted one (rule 7)',
    ],
  },
  {
    name: 'changes-the-owners-in-the-cache',
    find: 'if (solid.length > 0) this.#objects.setOwners(object, solid);',
    replace: `if (solid.length > 0) {
      object.metadata.ownerReferences = solid;
      this.#objects.setOwners(object, solid);
    }`,
    fails: [],
    equivalent: 'ClusterObjects hands out copies, so the cache stays intact',
  },
  {
    name: 'removes-absent-owners-only-once',
    find: 'if (solid.length > 0) this.#objects.setOwners(object, solid);',
    replace: `const key = object.metadata.uid + object.metadata.resourceVersion;
    this.tried ??= new Set();
    if (solid.length > 0) {
      if (this.tried.has(key)) return;
      this.tried.add(key);
      this.#objects.setOwners(object, solid);
    }`,
    fails: ['Absent owners > tries again to remove an absent owner after a write fails (rule 7)'],
  },
  {
    name: 'looks-for-a-cycle-in-the-first-dependent',
    find: 'dependents.some(isWaiting)',
    replace: 'isWaiting(dependents[0]!)',
    fails: ['Foreground > assumes a cycle if even one dependent is waiting (rule 12)'],
  },
  {
    name: 'looks-only-at-the-last-finalizer',
    find: "metadata?.finalizers?.includes('foregroundDeletion')",
    replace: "metadata?.finalizers?.at(-1) === 'foregroundDeletion'",
    fails: ['Owners > requires both the deletionTimestamp and the finalizer (rule 1)'],
  },
  {
    name: 'a-deleted-owner-without-finalizers-is-gone',
    find: '  return isWaiting(found) ?',
    replace:
      "  if (found.metadata?.deletionTimestamp && !found.metadata.finalizers?.length) return 'absent';\n  return isWaiting(found) ?",
    fails: ['Owners > returns waiting or solid for an owner that is being deleted (rule 3)'],
  },
  {
    name: 'compares-the-api-version-of-the-owner',
    find: 'found?.metadata?.uid !== reference.uid',
    replace:
      'found?.metadata?.uid !== reference.uid || (found.apiVersion && found.apiVersion !== reference.apiVersion)',
    fails: [
      'Owners > matches by uid, even if the reference has an older API version (rules 2 and 3)',
    ],
  },
  {
    name: 'deletes-what-has-lost-its-controller',
    find: '    const states =',
    replace:
      "    const boss = references.find((r) => r.controller);\n    if (boss && ownerState(boss, this.#objects.findOwner(boss, object)) === 'absent') return void this.#objects.delete(object);\n    const states =",
    fails: ['Absent owners > treats a controller like any other owner (rule 8)'],
  },
  {
    name: 'a-solid-controller-ends-the-look',
    find: '    const states =',
    replace:
      "    const boss = references.find((r) => r.controller);\n    if (boss && ownerState(boss, this.#objects.findOwner(boss, object)) === 'solid') return;\n    const states =",
    fails: ['Absent owners > treats a controller like any other owner (rule 8)'],
  },
  {
    name: 'a-solid-owner-is-no-controller-any-more',
    find: 'setOwners(object, solid)',
    replace: 'setOwners(object, solid.map(({controller, ...r}) => r))',
    fails: ['Absent owners > treats a controller like any other owner (rule 8)'],
  },
  {
    name: 'a-controller-is-always-blocked',
    find: 'each.uid === uid && each.blockOwnerDeletion',
    replace: 'each.uid === uid && (each.blockOwnerDeletion ?? each.controller)',
    fails: ["Foreground > doesn't wait for a non-blocking dependent (rule 10)"],
  },
  {
    name: 'a-deleted-dependent-keeps-its-owner',
    find: '      const others =',
    replace: '      if (dependent.metadata.deletionTimestamp) continue;\n      const others =',
    fails: [
      'Orphans > also removes the reference from a dependent that is being deleted (rule 13)',
    ],
  },
  {
    name: 'an-orphan-forgets-which-owner-controls-it',
    find: 'setOwners(dependent, others)',
    replace: 'setOwners(dependent, others.map(({controller, ...r}) => r))',
    fails: ['Orphans > keeps references to other owners, even absent ones (rule 13)'],
  },
  {
    name: 'a-conflict-of-an-orphan-is-swallowed',
    find: 'this.#objects.setOwners(dependent, others);',
    replace:
      'try { this.#objects.setOwners(dependent, others); } catch (e: any) { if (e.code !== 409) throw e; }',
    fails: ["Orphans > keeps the owner if a dependent can't be updated (rule 14)"],
  },
  {
    name: 'only-a-controller-can-be-blocked',
    find: 'each.uid === uid && each.blockOwnerDeletion',
    replace: 'each.uid === uid && each.blockOwnerDeletion && each.controller !== false',
    fails: ['Foreground > releases an owner only after its blocking dependent is gone (rule 10)'],
  },
  {
    name: 'trusts-in-metadata-for-the-finalizers',
    find: 'metadata?.finalizers',
    replace: 'metadata.finalizers',
    fails: [],
    equivalent: 'the apiserver stores no object without metadata',
  },
  {
    name: 'trusts-in-metadata-for-the-deletion',
    find: 'metadata?.deletionTimestamp',
    replace: 'metadata.deletionTimestamp',
    fails: [],
    equivalent: 'the apiserver stores no object without metadata',
  },
  {
    name: 'trusts-in-metadata-for-the-uid',
    find: 'found?.metadata?.uid',
    replace: 'found?.metadata.uid',
    fails: [],
    equivalent: 'the apiserver stores no object without metadata',
  },
];
