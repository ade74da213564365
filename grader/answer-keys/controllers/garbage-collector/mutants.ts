import type { Mutant } from '../../../author/mutant.ts';

/** Mistakes that people make with owners. */
export const mutants: Mutant[] = [
  {
    name: 'a-finalizer-alone-means-deletion',
    find: 'metadata?.deletionTimestamp && isHeld',
    replace: 'isHeld',
    fails: ['Owners > it needs both the deletionTimestamp and the finalizer (rule 1)'],
  },
  {
    name: 'every-deletion-waits',
    find: "metadata?.finalizers?.includes('foregroundDeletion')",
    replace: 'metadata?.finalizers?.length',
    fails: ['Owners > it needs both the deletionTimestamp and the finalizer (rule 1)'],
  },
  {
    name: 'knows-owners-by-name',
    find: 'found?.metadata?.uid !== reference.uid',
    replace: 'found?.metadata?.name !== reference.name',
    fails: ['Owners > a new object with the name of the owner is not the owner (rule 2)'],
  },
  {
    name: 'an-owner-that-is-being-deleted-is-gone',
    find: "return isWaiting(found) ? 'waiting' : 'solid';",
    replace:
      "if (isWaiting(found)) return 'waiting';\n  return found?.metadata?.deletionTimestamp ? 'absent' : 'solid';",
    fails: ['Owners > an owner that is being deleted waits, or it is still solid (rule 3)'],
  },
  {
    name: 'never-forgets-an-owner',
    find: '      dependents.delete(uid);\n',
    replace: '',
    fails: ['The graph > new owners take the place of the old ones (rule 4)'],
  },
  {
    name: 'counts-the-owners-of-owners',
    find: '    return [...(this.#dependents.get(uid) ?? [])];',
    replace:
      '    const own = [...(this.#dependents.get(uid) ?? [])];\n    return [...new Set(own.flatMap((each) => [each, ...(this.#dependents.get(each) ?? [])]))];',
    fails: ['The graph > the owners of an owner do not count (rule 5)'],
  },
  {
    name: 'forgets-the-dependents-of-what-goes',
    find: 'if (owners.length === 0) this.#owners.delete(uid);',
    replace: 'if (owners.length === 0) this.#dependents.delete(uid);',
    fails: ['The graph > an owner that goes keeps its dependents in the graph (rules 4 and 5)'],
  },
  {
    name: 'asks-for-the-neighbours-too-late',
    find: '    const neighbours = [...this.#graph.ownersOf(uid), ...this.#graph.dependentsOf(uid)];\n    this.#graph.setOwners(uid, owners);\n',
    replace:
      '    this.#graph.setOwners(uid, owners);\n    const neighbours = [...this.#graph.ownersOf(uid), ...this.#graph.dependentsOf(uid)];\n',
    fails: ['Neighbours > an object is gone: its owners are looked at again (rule 6)'],
  },
  {
    name: 'wakes-only-dependents',
    find: '[...this.#graph.ownersOf(uid), ...this.#graph.dependentsOf(uid)]',
    replace: 'this.#graph.dependentsOf(uid)',
    fails: ['Neighbours > an object is gone: its owners are looked at again (rule 6)'],
  },
  {
    name: 'wakes-only-owners',
    find: '[...this.#graph.ownersOf(uid), ...this.#graph.dependentsOf(uid)]',
    replace: 'this.#graph.ownersOf(uid)',
    fails: ['Neighbours > an object is gone: its dependents are looked at again (rule 6)'],
  },
  {
    name: 'one-lost-owner-is-enough',
    find: "if (solid.length > 0) this.#objects.setOwners(object, solid);\n    else if (states.includes('waiting'))",
    replace: "if (states.includes('waiting'))",
    fails: ['Absent owners > if one owner is left, only the references to the others go (rule 8)'],
  },
  {
    name: 'keeps-dangling-references',
    find: 'if (solid.length > 0) this.#objects.setOwners(object, solid);',
    replace: 'if (solid.length > 0) return;',
    fails: ['Absent owners > if one owner is left, only the references to the others go (rule 8)'],
  },
  {
    name: 'only-the-first-owner-counts',
    find: 'const references = referencesOf(object);\n    const states',
    replace: 'const references = referencesOf(object).slice(0, 1);\n    const states',
    fails: ['Absent owners > if one owner is left, only the references to the others go (rule 8)'],
  },
  {
    name: 'deletes-what-never-had-an-owner',
    find: 'if (solid.length === references.length) return;',
    replace: 'if (solid.length > 0 && solid.length === references.length) return;',
    fails: ['Absent owners > an object that never had an owner stays (rule 7)'],
  },
  {
    name: 'believes-only-the-cache',
    find: 'ownerState(each, this.#objects.findOwner(each, object))',
    replace: 'ownerState(each, this.#objects.get(each.uid))',
    fails: ['Absent owners > an owner that the cache has not seen yet is there (rule 7)'],
  },
  {
    name: 'deletes-nothing',
    find: '    else this.#objects.delete(object);\n  }\n\n  /** Deletes an object for which',
    replace: '  }\n\n  /** Deletes an object for which',
    fails: ['Absent owners > an object whose only owner is gone is deleted (rule 9)'],
  },
  {
    name: 'swallows-a-refusal',
    find: '    else this.#objects.delete(object);\n  }\n\n  /** Deletes an object for which',
    replace:
      '    else\n      try {\n        this.#objects.delete(object);\n      } catch {}\n  }\n\n  /** Deletes an object for which',
    fails: ['Absent owners > if the apiserver refuses a write, sync throws this (rule 9)'],
  },
  {
    name: 'every-dependent-blocks',
    find: 'each.uid === uid && each.blockOwnerDeletion',
    replace: 'each.uid === uid',
    fails: ['Foreground > it does not wait for a dependent that does not block it (rule 10)'],
  },
  {
    name: 'blocks-all-owners-or-none',
    find: 'each.uid === uid && each.blockOwnerDeletion',
    replace: 'each.blockOwnerDeletion',
    fails: ['Foreground > a dependent can block one owner and not the other one (rule 10)'],
  },
  {
    name: 'knows-the-blocked-owner-by-name',
    find: 'each.uid === uid && each.blockOwnerDeletion',
    replace: 'each.name === owner.metadata.name && each.blockOwnerDeletion',
    fails: ['Foreground > another owner can have the same name (rule 10)'],
  },
  {
    name: 'all-dependents-must-block',
    find: 'if (!this.#dependentsOf(owner).some(blocks))',
    replace:
      'const all = this.#dependentsOf(owner);\n    if (all.length === 0 || !all.every(blocks))',
    fails: ['Foreground > one dependent of many is enough to block it (rule 10)'],
  },
  {
    name: 'does-not-wait-for-the-level-below',
    find: "else this.#objects.delete(object, 'Foreground');",
    replace: 'else this.#objects.delete(object);',
    fails: [
      'Foreground > a dependent that has dependents is deleted in the foreground, too (rule 11)',
    ],
  },
  {
    name: 'deletes-all-in-the-foreground',
    find: "else if (states.includes('waiting')) this",
    replace: 'else if (references.length > 0) this',
    fails: ['Foreground > if no owner waits, it is not deleted in the foreground (rule 11)'],
  },
  {
    name: 'does-not-wait-for-what-is-being-deleted',
    find: `    const dependents = this.#dependentsOf(object);
    const blocks`,
    replace: `    const dependents = this.#dependentsOf(object).filter(
      (each) => !each.metadata.deletionTimestamp || isWaiting(each),
    );
    const blocks`,
    fails: ['Foreground > a dependent that is being deleted is still there (rule 11)'],
  },
  {
    name: 'swallows-the-refusal-of-a-deletion-in-the-foreground',
    find: "    else this.#objects.delete(object, 'Foreground');",
    replace: `    else
      try {
        this.#objects.delete(object, 'Foreground');
      } catch {}`,
    fails: [
      'Foreground > if the apiserver refuses a deletion in the foreground, sync throws this (rules 9 and 11)',
    ],
  },
  {
    name: 'stops-blocking-only-the-owner-that-waits',
    find: 'references.map(unblock)',
    replace:
      "references.map((each) =>\n        ownerState(each, this.#objects.findOwner(each, object)) === 'waiting' ? unblock(each) : each,\n      )",
    fails: ['Foreground > in a cycle, the object first stops blocking its owners (rule 12)'],
  },
  {
    name: 'forgets-who-is-the-controller',
    find: 'return { ...reference, blockOwnerDeletion: false };',
    replace:
      'const { apiVersion, kind, name, uid } = reference;\n  return { apiVersion, kind, name, uid, blockOwnerDeletion: false };',
    fails: [
      'Foreground > a reference that does not block any more keeps its other fields (rule 12)',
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
    fails: ['Foreground > if no owner waits, a cycle does not matter (rules 9 and 12)'],
  },
  {
    name: 'waits-in-circles',
    find: 'blocks && dependents.some(isWaiting)',
    replace: 'false',
    fails: ['Foreground > in a cycle, the object first stops blocking its owners (rule 12)'],
  },
  {
    name: 'unblocks-again-and-again',
    find: 'blocks && dependents.some(isWaiting)',
    replace: 'dependents.some(isWaiting)',
    fails: ['Foreground > in a cycle, the object first stops blocking its owners (rule 12)'],
  },
  {
    name: 'sees-cycles-everywhere',
    find: 'blocks && dependents.some(isWaiting)',
    replace: 'blocks',
    fails: ['Foreground > a dependent that does not wait makes no cycle (rule 12)'],
  },
  {
    name: 'a-waiting-owner-is-still-solid',
    find: "states[i] === 'solid'",
    replace: "states[i] !== 'absent'",
    fails: ['Foreground > a dependent without dependents is just deleted (rules 9 and 11)'],
  },
  {
    name: 'orphans-lose-all-their-owners',
    find: 'referencesOf(dependent).filter((each) => each.uid !== uid)',
    replace: '[]',
    fails: ['Orphans > their other owners stay, even if they are gone (rule 13)'],
  },
  {
    name: 'orphans-know-their-owner-by-name',
    find: 'referencesOf(dependent).filter((each) => each.uid !== uid)',
    replace: 'referencesOf(dependent).filter((each) => each.name !== owner.metadata.name)',
    fails: ['Orphans > another owner can have the same name (rule 13)'],
  },
  {
    name: 'changes-the-orphans-in-the-cache',
    find: 'this.#objects.setOwners(dependent, others);',
    replace:
      'dependent.metadata.ownerReferences = others;\n      this.#objects.setOwners(dependent, others);',
    fails: [
      'Orphans > as long as an object has not lost a reference, the cache has it, too (rules 7 and 13)',
    ],
  },
  {
    name: 'swallows-a-refusal-of-the-last-step',
    find: "    this.#objects.release(owner, 'orphan');\n",
    replace: "    try {\n      this.#objects.release(owner, 'orphan');\n    } catch {}\n",
    fails: [
      'Orphans > if the apiserver refuses to remove the finalizer, sync throws this (rules 9 and 14)',
    ],
  },
  {
    name: 'the-owner-goes-before-its-orphans',
    find: '    for (const dependent of this.#dependentsOf(owner)) {',
    replace:
      "    this.#objects.release(owner, 'orphan');\n    for (const dependent of this.#dependentsOf(owner)) {",
    fails: ['Orphans > if a dependent cannot forget its owner, the owner stays (rule 14)'],
  },
  {
    name: 'the-owner-never-goes',
    find: "    this.#objects.release(owner, 'orphan');\n",
    replace: '',
    fails: ['Orphans > an owner without dependents just goes (rule 14)'],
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
    fails: ['The graph > any text can be a uid'],
  },
  {
    name: 'changes-the-references-in-the-cache',
    find: 'return { ...reference, blockOwnerDeletion: false };',
    replace: 'reference.blockOwnerDeletion = false;\n  return reference;',
    fails: ['Foreground > a cycle of three goes as a whole'],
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
    fails: ['The graph > an answer does not go through Pods that are gone (rules 4 and 5)'],
  },
  {
    name: 'looks-through-all-objects-for-each-object',
    find: '    return [...(this.#dependents.get(uid) ?? [])];',
    replace:
      '    const edges = [...this.#owners].flatMap(([from, owners]) => [...owners].map((to) => [from, to]));\n    return [...this.#owners.keys()].filter((each) =>\n      edges.some(([from, to]) => from === each && to === uid),\n    );',
    fails: ['The graph > an answer does not go through all objects again for each object (rule 5)'],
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
    fails: ['Absent owners > after an owner is gone, a new one can have its name (rule 7)'],
  },
  {
    name: 'changes-the-owners-in-the-cache',
    find: 'if (solid.length > 0) this.#objects.setOwners(object, solid);',
    replace: `if (solid.length > 0) {
      object.metadata.ownerReferences = solid;
      this.#objects.setOwners(object, solid);
    }`,
    fails: [
      'Absent owners > as long as a change is not written, the cache has the old references (rule 7)',
    ],
  },
  {
    name: 'looks-for-a-cycle-in-the-first-dependent',
    find: 'dependents.some(isWaiting)',
    replace: 'isWaiting(dependents[0]!)',
    fails: ['Foreground > one dependent that waits is enough for a cycle (rule 12)'],
  },
  {
    name: 'looks-only-at-the-last-finalizer',
    find: "metadata?.finalizers?.includes('foregroundDeletion')",
    replace: "metadata?.finalizers?.at(-1) === 'foregroundDeletion'",
    fails: ['Owners > it needs both the deletionTimestamp and the finalizer (rule 1)'],
  },
  {
    name: 'a-deleted-owner-without-finalizers-is-gone',
    find: '  return isWaiting(found) ?',
    replace:
      "  if (found.metadata?.deletionTimestamp && !found.metadata.finalizers?.length) return 'absent';\n  return isWaiting(found) ?",
    fails: ['Owners > an owner that is being deleted waits, or it is still solid (rule 3)'],
  },
  {
    name: 'compares-the-api-version-of-the-owner',
    find: 'found?.metadata?.uid !== reference.uid',
    replace:
      'found?.metadata?.uid !== reference.uid || (found.apiVersion && found.apiVersion !== reference.apiVersion)',
    fails: [
      'Owners > the uid decides, even if the reference names an older API version (rules 2 and 3)',
    ],
  },
  {
    name: 'deletes-what-has-lost-its-controller',
    find: '    const states =',
    replace:
      "    const boss = references.find((r) => r.controller);\n    if (boss && ownerState(boss, this.#objects.findOwner(boss, object)) === 'absent') return void this.#objects.delete(object);\n    const states =",
    fails: ['Absent owners > a controller is an owner like any other (rule 8)'],
  },
  {
    name: 'a-solid-controller-ends-the-look',
    find: '    const states =',
    replace:
      "    const boss = references.find((r) => r.controller);\n    if (boss && ownerState(boss, this.#objects.findOwner(boss, object)) === 'solid') return;\n    const states =",
    fails: ['Absent owners > a controller is an owner like any other (rule 8)'],
  },
  {
    name: 'a-solid-owner-is-no-controller-any-more',
    find: 'setOwners(object, solid)',
    replace: 'setOwners(object, solid.map(({controller, ...r}) => r))',
    fails: ['Absent owners > a controller is an owner like any other (rule 8)'],
  },
  {
    name: 'a-controller-is-always-blocked',
    find: 'each.uid === uid && each.blockOwnerDeletion',
    replace: 'each.uid === uid && (each.blockOwnerDeletion ?? each.controller)',
    fails: ['Foreground > it does not wait for a dependent that does not block it (rule 10)'],
  },
  {
    name: 'a-deleted-dependent-keeps-its-owner',
    find: '      const others =',
    replace: '      if (dependent.metadata.deletionTimestamp) continue;\n      const others =',
    fails: ['Orphans > a dependent that is being deleted forgets its owner, too (rule 13)'],
  },
  {
    name: 'an-orphan-forgets-which-owner-controls-it',
    find: 'setOwners(dependent, others)',
    replace: 'setOwners(dependent, others.map(({controller, ...r}) => r))',
    fails: ['Orphans > their other owners stay, even if they are gone (rule 13)'],
  },
  {
    name: 'a-conflict-of-an-orphan-is-swallowed',
    find: 'this.#objects.setOwners(dependent, others);',
    replace:
      'try { this.#objects.setOwners(dependent, others); } catch (e: any) { if (e.code !== 409) throw e; }',
    fails: ['Orphans > if a dependent cannot forget its owner, the owner stays (rule 14)'],
  },
  {
    name: 'only-a-controller-can-be-blocked',
    find: 'each.uid === uid && each.blockOwnerDeletion',
    replace: 'each.uid === uid && each.blockOwnerDeletion && each.controller !== false',
    fails: [
      'Foreground > an owner waits for a dependent that blocks it, and then it goes (rule 10)',
    ],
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
