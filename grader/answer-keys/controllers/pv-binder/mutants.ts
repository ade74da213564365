import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in binding volumes to claims. */
export const mutants: Mutant[] = [
  {
    name: 'the-volume-must-be-larger',
    find: 'requestOf(claim)) >= 0',
    replace: 'requestOf(claim)) > 0',
    fails: ['Claim requirements > requires at least the size that the claim requests (rule 1)'],
  },
  {
    name: 'compares-sizes-as-texts',
    find: 'compareQuantities(capacityOf(volume), requestOf(claim)) >= 0',
    replace: 'capacityOf(volume) >= requestOf(claim)',
    fails: [
      'Claim requirements > compares sizes as quantities with units, not as strings (rule 1)',
    ],
  },
  {
    name: 'compares-sizes-without-units',
    find: 'compareQuantities(capacityOf(volume), requestOf(claim)) >= 0',
    replace: 'Number.parseInt(capacityOf(volume)) >= Number.parseInt(requestOf(claim))',
    fails: [
      'Claim requirements > compares sizes as quantities with units, not as strings (rule 1)',
    ],
  },
  {
    name: 'one-common-access-mode-is-enough',
    find: 'modesOf(claim).every(',
    replace: 'modesOf(claim).some(',
    fails: [
      "Claim requirements > requires all of the claim's access modes, and allows more (rule 2)",
    ],
  },
  {
    name: 'the-access-modes-must-be-the-same',
    find: 'modesOf(claim).every((mode) => modesOf(volume).includes(mode))',
    replace: 'modesOf(claim).join() === modesOf(volume).join()',
    fails: [
      "Claim requirements > requires all of the claim's access modes, and allows more (rule 2)",
    ],
  },
  {
    name: 'an-absent-volume-mode-is-none',
    find: "volumeMode: form = 'Filesystem'",
    replace: 'volumeMode: form',
    fails: [
      'Claim requirements > requires the same volumeMode, which defaults to Filesystem (rule 3)',
    ],
  },
  {
    name: 'knows-claims-by-name',
    find: '(!uid || uid === metadata.uid)',
    replace: 'true',
    fails: [
      'Reserved volumes > treats a different uid as an older claim with the same name (rule 7)',
      "Deleted claims > doesn't give the old data to a new claim with the same name (rules 7 and 15)",
    ],
  },
  {
    name: 'a-reservation-needs-a-uid',
    find: '(!uid || uid === metadata.uid)',
    replace: 'uid === metadata.uid',
    fails: ['Reserved volumes > matches by name if the claimRef has no uid (rule 7)'],
  },
  {
    name: 'forgets-the-namespace',
    find: 'namespace === metadata.namespace && ',
    replace: '',
    fails: [
      "Reserved volumes > matches the claimRef against the claim's namespace, name and uid (rule 7)",
    ],
  },
  {
    name: 'reserved-volumes-have-no-priority',
    find: 'if (reserved || waits) return reserved;',
    replace: 'if (waits) return reserved;',
    fails: [
      'Reserved volumes > prefers a reserved volume to one that fits better (rule 8)',
      'Binding > finishes an interrupted binding, even if a better volume is free (rule 8)',
    ],
  },
  {
    name: 'takes-a-reserved-volume-that-is-too-small',
    find: 'candidates.find((volume) => isReservedFor',
    replace: 'volumes.find((volume) => isReservedFor',
    fails: ['Reserved volumes > skips a reserved volume that is too small (rule 8)'],
  },
  {
    name: 'takes-any-volume-for-the-named-one',
    find: ' && (!volumeName || volume.metadata.name === volumeName)',
    replace: '',
    fails: [
      'Reserved volumes > considers only the named volume if the claim has a volumeName (rule 9)',
    ],
  },
  {
    name: 'the-selector-counts-for-a-named-volume',
    find: ' || Boolean(volumeName)',
    replace: '',
    fails: ['Reserved volumes > ignores the selector for a named volume (rule 9)'],
  },
  {
    name: 'does-not-wait-for-a-pod',
    find: 'reserved || waits',
    replace: 'reserved',
    fails: ['Reserved volumes > gives a waiting claim only a reserved volume (rule 10)'],
  },
  {
    name: 'waits-for-a-reserved-volume-too',
    find: 'if (reserved || waits) return reserved;',
    replace: 'if (waits) return undefined;\n  if (reserved) return reserved;',
    fails: ['Reserved volumes > gives a waiting claim only a reserved volume (rule 10)'],
  },
  {
    name: 'believes-the-status-of-the-volume',
    find: '  { metadata, spec }: Stored<PersistentVolume>,\n  claim: PersistentVolumeClaim,\n): boolean {',
    replace:
      "  { metadata, spec: { claimRef: _, ...spec } = {}, status }: Stored<PersistentVolume>,\n  claim: PersistentVolumeClaim,\n): boolean {\n  if (status?.phase === 'Bound') return false;",
    fails: [
      'The best fit > skips a volume that belongs to another claim, whatever its status (rule 4)',
    ],
  },
  {
    name: 'a-claim-without-a-class-takes-any',
    find: "(spec?.storageClassName ?? '') === storageClassName",
    replace: '(!storageClassName || spec?.storageClassName === storageClassName)',
    fails: ['The best fit > requires the same storage class (rule 5)'],
  },
  {
    name: 'an-absent-class-is-no-empty-class',
    find: "(spec?.storageClassName ?? '')",
    replace: 'spec?.storageClassName',
    fails: ['The best fit > treats a missing class and an empty one as equal (rule 5)'],
  },
  {
    name: 'a-claim-needs-a-selector',
    find: '!selector || ',
    replace: '',
    fails: ['The best fit > picks the smallest volume that is large enough (rule 6)'],
  },
  {
    name: 'the-first-volume-wins',
    find: '.sort(compareFit)[0]',
    replace: '[0]',
    fails: ['The best fit > picks the smallest volume that is large enough (rule 6)'],
  },
  {
    name: 'the-largest-volume-wins',
    find: 'compareQuantities(capacityOf(a), capacityOf(b))',
    replace: 'compareQuantities(capacityOf(b), capacityOf(a))',
    fails: ['The best fit > picks the smallest volume that is large enough (rule 6)'],
  },
  {
    name: 'access-modes-do-not-count',
    find: 'return byModes || ',
    replace: 'return ',
    fails: ['The best fit > prefers fewer access modes to a smaller size (rule 6)'],
  },
  {
    name: 'the-size-counts-before-the-access-modes',
    find: 'byModes || compareQuantities(capacityOf(a), capacityOf(b))',
    replace: 'compareQuantities(capacityOf(a), capacityOf(b)) || byModes',
    fails: ['The best fit > prefers fewer access modes to a smaller size (rule 6)'],
  },
  {
    name: 'the-list-is-sorted-in-place',
    find: 'const candidates = volumes.filter(',
    replace:
      '(volumes as Stored<PersistentVolume>[]).sort(compareFit);\n  const candidates = volumes.filter(',
    fails: ["The best fit > doesn't modify the input array (rule 6)"],
  },
  {
    name: 'writes-the-claim-first',
    find: `    client.update('persistentvolumes', { ...volume, spec: reserved });
    const named = { ...claim.spec, volumeName: volume.metadata.name };
    const bound = client.update('persistentvolumeclaims', { ...claim, spec: named });
`,
    replace: `    const named = { ...claim.spec, volumeName: volume.metadata.name };
    const bound = client.update('persistentvolumeclaims', { ...claim, spec: named });
    client.update('persistentvolumes', { ...volume, spec: reserved });
`,
    fails: [
      'Binding > writes the volume, then the claim, then its status (rules 11 and 12)',
      'Binding > finishes the binding after a crash, and keeps the volume from a rival claim (rules 8 and 11)',
    ],
  },
  {
    name: 'reports-before-the-claim-names-its-volume',
    find: `    const bound = client.update('persistentvolumeclaims', { ...claim, spec: named });
    this.#control.reportBound(bound, volume);
`,
    replace: `    this.#control.reportBound(claim, volume);
    const latest = client.get('persistentvolumeclaims', claim.metadata.namespace!, claim.metadata.name);
    client.update('persistentvolumeclaims', { ...latest, spec: named });
`,
    fails: ['Binding > writes the volume, then the claim, then its status (rules 11 and 12)'],
  },
  {
    name: 'does-not-report',
    find: '    this.#control.reportBound(bound, volume);\n',
    replace: '',
    fails: ['Binding > points the volume and the claim at each other (rules 11 and 12)'],
  },
  {
    name: 'reports-with-the-old-copy',
    find: 'reportBound(bound, volume)',
    replace: 'reportBound(claim, volume)',
    fails: ['Binding > points the volume and the claim at each other (rules 11 and 12)'],
  },
  {
    name: 'replaces-the-spec-of-the-volume',
    find: '{ ...volume.spec, claimRef: referToClaim(claim) }',
    replace: '{ claimRef: referToClaim(claim) }',
    fails: ['Binding > keeps everything else in both objects (rule 13)'],
  },
  {
    name: 'replaces-the-spec-of-the-claim',
    find: '{ ...claim.spec, volumeName: volume.metadata.name }',
    replace: '{ volumeName: volume.metadata.name }',
    fails: ['Binding > keeps everything else in both objects (rule 13)'],
  },
  {
    name: 'overwrites-what-others-wrote',
    find: "client.update('persistentvolumes', { ...volume, spec: reserved });",
    replace: `const { resourceVersion: _, ...metadata } = volume.metadata;
    client.update('persistentvolumes', { ...volume, metadata, spec: reserved });`,
    fails: ["Binding > doesn't take a volume that someone else reserved first (rules 11 and 13)"],
  },
  {
    name: 'swallows-the-refusal-of-the-volume',
    find: "client.update('persistentvolumes', { ...volume, spec: reserved });",
    replace: `try {
      client.update('persistentvolumes', { ...volume, spec: reserved });
    } catch {}`,
    fails: ['Binding > leaves the claim alone if the first write is rejected (rule 13)'],
  },
  {
    name: 'reads-the-volume-again',
    find: "client.update('persistentvolumes', { ...volume, spec: reserved });",
    replace: `const latest = client.get('persistentvolumes', '', volume.metadata.name);
    client.update('persistentvolumes', { ...latest, spec: reserved });`,
    fails: ["Binding > doesn't reread a volume that has changed (rule 13)"],
  },
  {
    name: 'reads-the-claim-again',
    find: "client.update('persistentvolumeclaims', { ...claim, spec: named });",
    replace: `client.update('persistentvolumeclaims', {
      ...client.get('persistentvolumeclaims', claim.metadata.namespace!, claim.metadata.name),
      spec: named,
    });`,
    fails: ["Binding > doesn't reread a claim that has changed (rule 13)"],
  },
  {
    name: 'a-claim-must-name-its-volume',
    find: 'claims.some(({ metadata }) => metadata.uid === claimRef.uid)',
    replace:
      'claims.some(({ metadata, spec }) => metadata.uid === claimRef.uid && spec?.volumeName === volume.metadata.name)',
    fails: ['Deleted claims > marks a volume Bound even before its claim points to it (rule 15)'],
  },
  {
    name: 'releases-a-volume-that-it-has-deleted',
    find: `    else if (policy === 'Delete')
      this.#given.client.delete('persistentvolumes', '', volume.metadata.name);
    else this.#control`,
    replace: `    else {
      if (policy === 'Delete')
        this.#given.client.delete('persistentvolumes', '', volume.metadata.name);
      this.#control.setPhase(volume, 'Released');
    }
    if (false) this.#control`,
    fails: ['Deleted claims > deletes a volume only if its policy is Delete (rule 16)'],
  },
  {
    name: 'swallows-the-refusal-of-a-deletion',
    find: "      this.#given.client.delete('persistentvolumes', '', volume.metadata.name);\n",
    replace: `      try {
        this.#given.client.delete('persistentvolumes', '', volume.metadata.name);
      } catch {}
`,
    fails: ['Deleted claims > throws from sync if the apiserver rejects the deletion (rule 16)'],
  },
  {
    name: 'a-reserved-name-is-a-claim',
    find: 'if (!claimRef?.uid)',
    replace: 'if (!claimRef)',
    fails: ['Deleted claims > marks a volume Available until a claim takes it (rule 14)'],
  },
  {
    name: 'a-new-claim-inherits-the-volume',
    find: 'metadata.uid === claimRef.uid)',
    replace: 'metadata.name === claimRef.name)',
    fails: [
      "Deleted claims > doesn't give the old data to a new claim with the same name (rules 7 and 15)",
    ],
  },
  {
    name: 'the-policy-counts-before-the-claim',
    find: `    else if (claims.some(({ metadata }) => metadata.uid === claimRef.uid))
      this.#control.setPhase(volume, 'Bound');
    else if (policy === 'Delete')
      this.#given.client.delete('persistentvolumes', '', volume.metadata.name);
`,
    replace: `    else if (policy === 'Delete')
      this.#given.client.delete('persistentvolumes', '', volume.metadata.name);
    else if (claims.some(({ metadata }) => metadata.uid === claimRef.uid))
      this.#control.setPhase(volume, 'Bound');
`,
    fails: [
      'Deleted claims > marks a volume Bound while its claim exists, whatever its policy (rule 15)',
    ],
  },
  {
    name: 'never-deletes-a-volume',
    find: "policy === 'Delete'",
    replace: 'false',
    fails: ['Deleted claims > deletes a volume only if its policy is Delete (rule 16)'],
  },
  {
    name: 'deletes-all-volumes-without-a-claim',
    find: "policy === 'Delete'",
    replace: 'policy !== undefined',
    fails: [
      'Deleted claims > marks a volume Released when its claim is gone, and keeps the claimRef (rule 16)',
    ],
  },
  {
    name: 'gives-the-volume-free-again',
    find: "else this.#control.setPhase(volume, 'Released');",
    replace: `else {
      const { claimRef: _, ...spec } = volume.spec!;
      this.#given.client.update('persistentvolumes', { ...volume, spec });
    }`,
    fails: [
      'Deleted claims > marks a volume Released when its claim is gone, and keeps the claimRef (rule 16)',
    ],
  },
  {
    name: 'deletes-what-has-no-policy',
    find: "policy === 'Delete'",
    replace: "policy !== 'Retain'",
    fails: ['Deleted claims > deletes a volume only if its policy is Delete (rule 16)'],
  },
  {
    name: 'joins-namespace-and-name',
    find: 'name === metadata.name && namespace === metadata.namespace',
    replace: '[namespace, name].join("") === [metadata.namespace, metadata.name].join("")',
    fails: ['Reserved volumes > matches by name if the claimRef has no uid (rule 7)'],
  },
  {
    name: 'reads-only-the-labels-of-a-selector',
    find: 'matchesLabelSelector(selector, metadata.labels)',
    replace:
      'Object.entries(selector.matchLabels ?? {}).every(([key, value]) => metadata.labels?.[key] === value)',
    fails: ['The best fit > supports matchExpressions in the selector (rule 5)'],
  },
  {
    name: 'reserves-by-name-alone',
    find: 'claimRef: referToClaim(claim) };',
    replace: 'claimRef: { namespace: claim.metadata.namespace!, name: claim.metadata.name } };',
    fails: ['Binding > points the volume and the claim at each other (rules 11 and 12)'],
  },
  {
    name: 'insists-on-a-volume-that-others-took',
    find: "client.update('persistentvolumes', { ...volume, spec: reserved });",
    replace: `try {
      client.update('persistentvolumes', { ...volume, spec: reserved });
    } catch {
      const latest = client.get('persistentvolumes', '', volume.metadata.name);
      client.update('persistentvolumes', { ...latest, spec: reserved });
    }`,
    fails: ["Binding > doesn't take a volume that someone else reserved first (rules 11 and 13)"],
  },
  {
    name: 'overwrites-a-changed-claim',
    find: "client.update('persistentvolumeclaims', { ...claim, spec: named });",
    replace: `client.update('persistentvolumeclaims', {
      metadata: { namespace: claim.metadata.namespace!, name: claim.metadata.name },
      spec: named,
    });`,
    fails: ["Binding > preserves someone else's change to the claim (rules 12 and 13)"],
  },
  {
    name: 'takes-a-mode-for-one-that-begins-alike',
    find: 'modesOf(volume).includes(mode)',
    replace: 'modesOf(volume).join().includes(mode)',
    fails: [
      "Claim requirements > requires all of the claim's access modes, and allows more (rule 2)",
    ],
  },
  {
    name: 'takes-a-claim-for-one-that-begins-alike',
    find: 'name === metadata.name &&',
    replace: "metadata.name.startsWith(name ?? '?') &&",
    fails: ['Reserved volumes > tells apart names and namespaces with the same prefix (rule 7)'],
  },
  {
    name: 'asks-only-the-first-claim',
    find: 'claims.some(({ metadata }) => metadata.uid === claimRef.uid)',
    replace: 'claims[0]?.metadata.uid === claimRef.uid',
    fails: [
      "Deleted claims > releases only the deleted claim's volume among several (rules 15 and 16)",
    ],
  },
  {
    name: 'takes-a-volume-whose-name-begins-alike',
    find: 'volume.metadata.name === volumeName',
    replace: 'volume.metadata.name.startsWith(volumeName)',
    fails: [
      'Reserved volumes > considers only the named volume if the claim has a volumeName (rule 9)',
    ],
  },
  {
    name: 'a-bound-volume-stays-bound',
    find: "if (!claimRef?.uid) this.#control.setPhase(volume, 'Available');",
    replace:
      "if (!claimRef?.uid && volume.status?.phase === 'Bound') return;\n    if (!claimRef?.uid) this.#control.setPhase(volume, 'Available');",
    fails: ["Deleted claims > ignores a volume's previous phase (rules 14 to 16)"],
  },
  {
    name: 'sorts-the-modes-of-the-claim',
    find: 'modesOf(claim).every(',
    replace: '(modesOf(claim) as string[]).sort().every(',
    fails: ['Binding > keeps everything else in both objects (rule 13)'],
  },
  {
    name: 'only-an-available-volume-is-free',
    find: 'isFreeFor(volume, claim))',
    replace: "isFreeFor(volume, claim) && (volume.status?.phase ?? 'Available') === 'Available')",
    fails: [
      'The best fit > treats a volume with no claimRef as free, whatever its status (rule 4)',
    ],
  },
  {
    name: 'a-volume-without-labels-matches-no-selector',
    find: 'matchesLabelSelector(selector, metadata.labels)',
    replace: '(!!metadata.labels && matchesLabelSelector(selector, metadata.labels))',
    fails: ['The best fit > supports matchExpressions in the selector (rule 5)'],
  },
  {
    name: 'looks-only-at-the-first-reserved-volume',
    find: 'candidates.find((volume) => isReservedFor(volume, claim));',
    replace:
      '[volumes.find((volume) => isReservedFor(volume, claim))].find((x) => candidates.includes(x!));',
    fails: ['Reserved volumes > skips a reserved volume that is too small (rule 8)'],
  },
  {
    name: 'keeps-only-a-part-of-the-metadata-of-the-volume',
    find: '{ ...volume, spec: reserved }',
    replace:
      '{ ...volume, metadata: { name: volume.metadata.name, uid: volume.metadata.uid, resourceVersion: volume.metadata.resourceVersion, labels: volume.metadata.labels }, spec: reserved }',
    fails: ['Binding > keeps everything else in both objects (rule 13)'],
  },
  {
    name: 'the-claim-loses-its-finalizers-and-owners',
    find: '{ ...claim, spec: named }',
    replace:
      '{ ...claim, metadata: { ...claim.metadata, finalizers: undefined, ownerReferences: undefined }, spec: named }',
    fails: ['Binding > keeps everything else in both objects (rule 13)'],
  },
  {
    name: 'every-policy-but-retain-deletes',
    find: "policy === 'Delete'",
    replace: "policy && policy !== 'Retain'",
    fails: ['Deleted claims > deletes a volume only if its policy is Delete (rule 16)'],
  },
];
