// Copies of the model solution, each with one mistake or one other design. Each names the trial
// that it's for, and feedback/ has what that trial says about it.
export interface Variant {
  readonly name: string;
  readonly trial: string;
  /** Pairs of text to find and its replacement. */
  readonly edits: readonly (readonly [string, string])[];
}

const firstLine = "import { randomBytes } from 'node:crypto';";
const newCode = "btoa(randomBytes(16).toString('hex'))";
const isCurrent = 'original?.metadata?.annotations?.[holderAnnotation] === key.spec.holder';
const ensureOriginal = 'const code = await ensureOriginal(key, original);';
const addFinalizer = `if (!finalizers.includes(finalizer))
    return patchKey(key, { finalizers: [...finalizers, finalizer] });`;
const removeFinalizer =
  'return patchKey(key, { finalizers: finalizers.filter((each) => each !== finalizer) });';
const setStatus = 'if (key.status?.observedGeneration !== generation) await markObserved(key);';
const retry = 'setTimeout(enqueue, Math.min(minDelayMs * 2 ** count, maxDelayMs), id);';
const listKeys = "custom.listCustomObjectForAllNamespaces({ ...keys, resourcePlural: 'keys' })";
const deleteCopies = 'for (const copy of copies) await deleteSecret(copy);';
const deleteCopiesIn = (holders: string) =>
  [
    deleteCopies,
    `for (const copy of copies) if ([${holders}].includes(copy.metadata.namespace)) await deleteSecret(copy);`,
  ] as const;
const recordHolder = [
  '{ observedGeneration: generation }',
  '{ observedGeneration: generation, holder: key.spec.holder }',
] as const;
const readKey =
  'await custom.getNamespacedCustomObject({ ...keys, namespace, name: key.metadata.name })';
const pollEvery = (delayMs: string): Variant['edits'] => [
  ['startInformer(keyInformer);', ''],
  atEnd(`for (;; await new Promise((done) => setTimeout(done, ${delayMs})))
    for (const key of (await ${listKeys}.catch(() => ({ items: [] }))).items) await reconcile(key).catch(() => {});`),
];
const failedListIsEmpty = [
  'await listSecrets(key);',
  'await listSecrets(key).catch(() => []);',
] as const;
const atStart = (code: string) => [firstLine, `${firstLine}\n${code}`] as const;
const atEnd = (code: string) => ['startInformer(secretInformer);', code] as const;

export const variants: readonly Variant[] = [
  {
    name: 'derives-the-code-from-the-holder',
    trial: 'no-faults',
    edits: [[newCode, "btoa(uid + '/' + key.spec.holder)"]],
  },
  {
    name: 'guesses-a-label-value',
    trial: 'no-faults',
    edits: [
      ['[shopLabel]: metadata.namespace', "[shopLabel]: 'yes'"],
      [/* the selector */ '{shopLabel}=$' + '{metadata.namespace}', '{shopLabel}=yes'],
    ],
  },
  {
    name: 'owns-the-copy-across-namespaces',
    trial: 'no-faults',
    edits: [
      [
        'name: key.metadata.name, labels',
        "name: key.metadata.name, ownerReferences: [{ apiVersion: key.apiVersion, kind: 'Key', name: key.metadata.name, uid: key.metadata.uid }], labels",
      ],
    ],
  },
  {
    name: 'needs-a-configmap',
    trial: 'no-faults',
    edits: [
      [ensureOriginal, `await core.listNamespacedConfigMap({ namespace }); ${ensureOriginal}`],
    ],
  },
  {
    name: 'keeps-one-code-per-holder',
    trial: 'two-keys',
    edits: [atStart('const codes = {};'), [newCode, `(codes[key.spec.holder] ??= ${newCode})`]],
  },
  {
    name: 'stamps-the-status-on-every-event',
    trial: 'idle',
    edits: [
      [
        setStatus,
        'if (key.status?.observedGeneration !== generation || key.status.note !== (key.metadata.annotations?.note ?? "")) await markObserved(key);',
      ],
      [
        '{ observedGeneration: generation }',
        '{ observedGeneration: generation, note: key.metadata.annotations?.note ?? "" }',
      ],
    ],
  },
  { name: 'only-watches-keys', trial: 'deleted-copy', edits: [atEnd('')] },
  {
    name: 'never-compares-the-code',
    trial: 'edited-copy',
    edits: [[' && copy.data?.code === code', '']],
  },
  {
    name: 'remembers-the-holder-in-memory',
    trial: 'sweep-crash',
    edits: [
      atStart('const holders = {};'),
      [
        `if (${isCurrent})`,
        'const last = holders[uid] ?? key.spec.holder; holders[uid] = key.spec.holder; if (original && last === key.spec.holder)',
      ],
    ],
  },
  {
    name: 'takes-the-copy-back-before-changing-the-code',
    trial: 'sweep-crash',
    edits: [
      [
        ensureOriginal,
        `const old = copies.find((copy) => copy.metadata.namespace !== key.spec.holder);
        if (old) await deleteSecret(copies.pop());
        const code = original && !old ? original.data.code : await ensureOriginal(key, original);`,
      ],
    ],
  },
  { name: 'never-retries', trial: 'sweep-rejection', edits: [[retry, '']] },
  {
    name: 'ignores-a-failed-delete',
    trial: 'sweep-rejection',
    edits: [['{ preconditions: { uid } } });', '{ preconditions: { uid } } }).catch(() => {});']],
  },
  {
    name: 'makes-a-new-code-after-a-timeout',
    trial: 'sweep-lost-response',
    edits: [
      atStart('let isInDoubt = false;'),
      [
        'await core.createNamespacedSecret({ namespace: holder, body });',
        'await core.createNamespacedSecret({ namespace: holder, body }).catch((error) => { isInDoubt = true; throw error; });',
      ],
      [
        `if (${isCurrent})`,
        `const wasInDoubt = isInDoubt; isInDoubt = false; if (!wasInDoubt && ${isCurrent})`,
      ],
    ],
  },
  {
    name: 'adds-the-finalizer-last',
    trial: 'sweep-crash-delete',
    edits: [
      [addFinalizer, ''],
      [setStatus, `${addFinalizer}\n${setStatus}`],
    ],
  },
  {
    name: 'trusts-the-holder-in-its-status',
    trial: 'sweep-crash-move',
    edits: [
      recordHolder,
      [
        '(each) => !isRight(each)',
        '(each) => !isRight(each) && each.metadata.namespace === key.status?.holder',
      ],
    ],
  },
  {
    name: 'only-cleans-up-the-holder-in-its-spec',
    trial: 'sweep-crash-delete',
    edits: [deleteCopiesIn('key.spec.holder')],
  },
  {
    name: 'only-cleans-up-the-holder-in-its-status',
    trial: 'sweep-crash-delete',
    edits: [recordHolder, deleteCopiesIn('key.status?.holder')],
  },
  {
    name: 'only-cleans-up-the-holders-in-its-spec-and-status',
    trial: 'sweep-crash-move-delete',
    edits: [recordHolder, deleteCopiesIn('key.spec.holder, key.status?.holder')],
  },
  {
    name: 'makes-a-new-code-on-every-retry-of-a-move',
    trial: 'sweep-crash',
    edits: [
      [
        ensureOriginal,
        `if (copies.some((copy) => copy.metadata.namespace !== key.spec.holder)) original.metadata.annotations = {};
        ${ensureOriginal}`,
      ],
    ],
  },
  {
    name: 'takes-a-failed-list-for-an-empty-one',
    trial: 'sweep-rejection',
    edits: [failedListIsEmpty],
  },
  {
    name: 'polls-and-takes-a-failed-list-for-an-empty-one',
    trial: 'sweep-rejection',
    edits: [...pollEvery('200'), failedListIsEmpty],
  },
  {
    name: 'reports-the-generation-of-a-later-read',
    trial: 'sweep-move',
    edits: [['await markObserved(key);', `await markObserved(${readKey});`]],
  },
  {
    name: 'goes-on-when-the-key-is-gone',
    trial: 'sweep-delete',
    edits: [
      [
        addFinalizer,
        `if (!finalizers.includes(finalizer))
          await patchKey(key, { finalizers: [...finalizers, finalizer] }).catch((error) => { if (error.code !== 404) throw error; });`,
      ],
    ],
  },
  {
    name: 'patches-without-the-resource-version',
    trial: 'conflict',
    edits: [['{ ...metadata, resourceVersion }', 'metadata']],
  },
  {
    name: 'removes-every-finalizer',
    trial: 'conflict',
    edits: [[removeFinalizer, 'return patchKey(key, { finalizers: [] });']],
  },
  {
    name: 'leaves-a-broken-informer-stopped',
    trial: 'cut-watch',
    edits: [
      ['setTimeout(() => informer.start().catch(restart), 250);', ''],
      atStart('setInterval(() => {}, 1000);'),
    ],
  },
  {
    name: 'never-lists-again',
    trial: 'expired-watch',
    edits: [
      atStart('let firstList;'),
      [listKeys, `firstList ? new Promise(() => {}) : (firstList = ${listKeys})`],
    ],
  },
  {
    name: 'trusts-its-cache-of-secrets',
    trial: 'slow-watch',
    edits: [
      [
        deleteCopies,
        'for (const copy of secretInformer.list()) if (copies.some((each) => each.metadata.uid === copy.metadata.uid)) await deleteSecret(copy);',
      ],
    ],
  },
  {
    name: 'only-asks-the-apiserver-before-a-deletion',
    trial: 'sweep-stale-cache',
    edits: [
      [
        'const secrets = await listSecrets(key);',
        'const secrets = deletionTimestamp ? await listSecrets(key) : secretInformer.list().filter((each) => each.metadata.name === key.metadata.name);',
      ],
    ],
  },
  {
    name: 'compares-owners-by-name',
    trial: 'reused-name',
    edits: [['ownerReferences?.[0]?.uid !== uid', 'ownerReferences?.[0]?.name !== name']],
  },
  {
    name: 'compares-owners-by-name-slowly',
    trial: 'reused-name',
    edits: [
      ['ownerReferences?.[0]?.uid !== uid', 'ownerReferences?.[0]?.name !== name'],
      [
        addFinalizer,
        `if (!finalizers.includes(finalizer)) await new Promise((done) => setTimeout(done, 2500));
        ${addFinalizer}`,
      ],
    ],
  },
  {
    name: 'lends-out-a-dying-original',
    trial: 'reused-name',
    edits: [
      [
        'if (!original.metadata?.deletionTimestamp) await deleteSecret(original);\n    return undefined;',
        'original.metadata.annotations = {};',
      ],
    ],
  },
  // It fails before the trial's fault, so the trial's hint would mislead.
  { name: 'never-sets-the-status', trial: 'reused-name', edits: [[setStatus, '']] },

  // These are right.
  {
    name: 'deletes-its-original-and-waits',
    trial: 'reused-name',
    edits: [
      [
        removeFinalizer,
        `const own = secrets.find((secret) => !copies.includes(secret));
        if (own && !own.metadata.deletionTimestamp) await deleteSecret(own);
        if (own) return;
        ${removeFinalizer}`,
      ],
    ],
  },
  {
    name: 'exits-after-a-failed-write',
    trial: 'sweep-rejection',
    edits: [[retry, 'process.exit(1);']],
  },
  {
    name: 'reads-the-namespace-and-writes-events',
    trial: 'no-faults',
    edits: [
      [
        ensureOriginal,
        `await core.readNamespace({ name: key.spec.holder });
        const event = { metadata: { generateName: 'key-' }, involvedObject: { namespace }, reason: 'Synced' };
        await core.createNamespacedEvent({ namespace, body: event });
        ${ensureOriginal}`,
      ],
    ],
  },
  { name: 'polls', trial: 'cut-watch', edits: pollEvery('200') },
  {
    name: 'polls-with-a-varying-number-of-requests',
    trial: 'sweep-rejection',
    edits: [
      ...pollEvery('20'),
      atStart('let passes = 0;'),
      [
        ensureOriginal,
        `for (let reads = passes++ % 5; reads > 0; reads--) ${readKey}; ${ensureOriginal}`,
      ],
    ],
  },
  {
    name: 'makes-immutable-copies',
    trial: 'edited-copy',
    edits: [
      ['getLabels(key) }, data: { code }', 'getLabels(key) }, immutable: true, data: { code }'],
    ],
  },
  {
    // The README says that no trial has someone else's Secret, so this passes.
    name: 'applies-the-copy-by-force',
    trial: 'idle',
    edits: [
      ['if (copies.some(isRight) || holder', 'if (holder'],
      [
        'await core.createNamespacedSecret({ namespace: holder, body });',
        `await core.patchNamespacedSecret(
          { name: key.metadata.name, namespace: holder, fieldManager: 'concierge', force: true, body: { apiVersion: 'v1', kind: 'Secret', ...body } },
          k8s.setHeaderOptions('Content-Type', k8s.PatchStrategy.ServerSideApply),
        );`,
      ],
    ],
  },

  // These don't get as far as the rules.
  { name: 'crashes-on-start', trial: 'no-faults', edits: [atStart("throw new Error('oops');")] },
  {
    name: 'hangs-on-start',
    trial: 'no-faults',
    edits: [atStart("for (;;) console.log('waiting'), await new Promise(setImmediate);")],
  },
  {
    name: 'hangs-in-reconcile',
    trial: 'no-faults',
    edits: [[addFinalizer, 'await new Promise(() => {});']],
  },
  {
    // It opens one at a time and lets none time out, so it reaches the limit on any computer.
    name: 'leaks-watches',
    trial: 'no-faults',
    edits: [
      [
        addFinalizer,
        `const watch = Object.assign(new k8s.Watch(config), { requestTimeoutMs: 2 ** 30 });
        for (;;) await watch.watch('/api/v1/secrets', {}, () => {}, () => {});`,
      ],
    ],
  },
  {
    name: 'spins',
    trial: 'no-faults',
    edits: [
      [
        addFinalizer,
        'for (;;) await Promise.all(Array.from({ length: 20 }, () => core.readNamespace({ name: namespace })));',
      ],
    ],
  },
];
