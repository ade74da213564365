import type { Mutant } from '../../../author/mutant.ts';

const runAll = 'operations.map((operation) => runOperation(write, operation))';
const swap = 'compareAndSwap(etcd, key, current?.modRevision ?? 0, value)';
const claimIsValid = "compare: [{ key, target: 'create', result: '=', than: createRevision }]";

/** Common mistakes with transactions and locks, each a single change to the reference solution. */
export const mutants: Mutant[] = [
  {
    name: 'takes-one-condition-that-holds-for-enough',
    find: 'request.compare.every(',
    replace: 'request.compare.some(',
    fails: [
      'Transactions > runs the success branch when there are no conditions, with a response per operation (rules 1 and 2)',
      'Transactions > runs the success branch only if all conditions hold (rule 1)',
    ],
  },
  {
    name: 'does-nothing-when-a-condition-fails',
    find: 'const operations = succeeded ? request.success : request.failure;',
    replace: 'const operations = succeeded ? request.success : [];',
    fails: [
      "Transactions > runs the failure branch if a condition doesn't hold, and lets it write (rule 1)",
    ],
  },
  {
    name: 'only-reads-in-the-failure-branch',
    find: 'const operations = succeeded ? request.success : request.failure;',
    replace:
      "const operations = succeeded ? request.success : request.failure.filter(({ op }) => op === 'range');",
    fails: [
      "Transactions > runs the failure branch if a condition doesn't hold, and lets it write (rule 1)",
    ],
  },
  {
    name: 'looks-at-the-first-key-for-every-condition',
    find: 'store.range(compare.key).kvs[0]',
    replace: 'store.range((request.compare[0] as Compare).key).kvs[0]',
    fails: ['Transactions > evaluates each condition against its own key (rule 1)'],
  },
  {
    name: 'makes-a-revision-for-each-operation',
    find: runAll,
    replace: 'operations.map((operation) => runOperation(store, operation))',
    fails: ['Transactions > gives all changes the same revision (rule 2)'],
  },
  {
    name: 'reads-beside-the-write',
    find: runAll,
    replace:
      "operations.map((operation) => runOperation(operation.op === 'range' ? store : write, operation))",
    fails: [
      'Transactions > runs operations in order, each seeing the effects of earlier ones (rule 2)',
    ],
  },
  {
    name: 'writes-first-and-reads-afterwards',
    find: runAll,
    replace:
      "[...operations].sort((a, b) => Number(a.op === 'range') - Number(b.op === 'range')).map((operation) => runOperation(write, operation))",
    fails: [
      'Transactions > runs operations in order, each seeing the effects of earlier ones (rule 2)',
    ],
  },
  {
    name: 'counts-a-revision-for-each-transaction',
    find: 'return { revision: write.end(), succeeded, responses };',
    replace:
      'const next = store.revision + 1;\n  write.end();\n  return { revision: next, succeeded, responses };',
    fails: ['Transactions > creates no revision if nothing changes (rule 3)'],
  },
  {
    name: 'never-ends-the-write',
    find: 'revision: write.end()',
    replace: 'revision: store.revision',
    fails: ['Transactions > ends every write that it opens, exactly once (rule 3)'],
  },
  {
    name: 'leaves-a-write-open-that-only-reads',
    find: '{ revision: write.end(), succeeded, responses }',
    replace:
      "{ revision: operations.every(({ op }) => op === 'range') ? store.revision : write.end(), succeeded, responses }",
    fails: ['Transactions > ends every write that it opens, exactly once (rule 3)'],
  },
  {
    name: 'notices-a-wrong-revision-only-in-the-midst-of-writing',
    find: '  checkRevisions(store, operations);\n',
    replace: '',
    fails: [
      'Transactions > rejects a range at a future revision before writing anything (rule 4)',
      'Transactions > rejects a range at a compacted revision before writing anything (rule 4)',
    ],
  },
  {
    name: 'opens-the-write-before-it-checks',
    find: '  checkRevisions(store, operations);\n  const write = store.write();',
    replace: '  const write = store.write();\n  checkRevisions(store, operations);',
    fails: ['Transactions > rejects a range at a future revision before writing anything (rule 4)'],
  },
  {
    name: 'checks-the-revisions-of-the-branch-that-does-not-run',
    find: 'checkRevisions(store, operations);',
    replace: 'checkRevisions(store, [...request.success, ...request.failure]);',
    fails: ['Transactions > checks revisions only in the branch that runs (rule 4)'],
  },
  {
    name: 'swaps-by-version',
    find: "target: 'mod', result: '=', than: modRevision",
    replace: "target: 'version', result: '=', than: modRevision && 1",
    fails: [
      'Conditional writes > rejects a swap on a recreated key, even with the same value and version (rule 5)',
    ],
  },
  {
    name: 'swaps-by-create-revision',
    find: "target: 'mod', result: '=', than: modRevision",
    replace: "target: 'create', result: '=', than: modRevision",
    fails: [
      'Conditional writes > writes nothing and returns the current key-value when a swap is stale (rules 5 and 7)',
      'Conditional writes > rejects a swap after the value changed and changed back (ABA) (rule 5)',
    ],
  },
  {
    name: 'tells-nothing-to-who-is-turned-down',
    find: '{ succeeded, revision, current: foundIn(response)[0] }',
    replace: '{ succeeded, revision }',
    fails: [
      'Conditional writes > writes nothing and returns the current key-value when a swap is stale (rules 5 and 7)',
    ],
  },
  {
    name: 'deletes-all-keys-that-begin-alike',
    find: "same, { op: 'deleteRange', key }",
    replace: "same, { op: 'deleteRange', key, rangeEnd: prefixEnd(key) }",
    fails: [
      'Conditional writes > deletes only the given key, not others with the same prefix (rule 6)',
    ],
  },
  {
    name: 'asks-again-for-what-is-there',
    find: 'current: foundIn(response)[0]',
    replace: "current: read(etcd, { op: 'range', key: condition.key })",
    fails: [
      'Conditional writes > sends a single request per call, so nobody can act in between (rule 8)',
    ],
  },
  {
    name: 'overwrites-what-was-written-in-between',
    find: swap,
    replace: "compareAndSwap(etcd, key, read(etcd, { op: 'range', key })?.modRevision ?? 0, value)",
    fails: [
      'Read-modify-write > reapplies change to a concurrent write instead of overwriting it (rule 9)',
    ],
  },
  {
    name: 'keeps-the-lease-of-what-it-replaces',
    find: swap,
    replace:
      "attempt(etcd, { key, target: 'mod', result: '=', than: current?.modRevision ?? 0 }, { op: 'put', key, value, lease: current?.lease ?? 0 })",
    fails: ['Read-modify-write > attaches no lease to the key, just like a swap (rule 9)'],
  },
  {
    name: 'repeats-the-change-that-it-made-first',
    find: '    const value = change(current?.value);',
    replace: '    const value = change(current?.value);\n    change = () => value;',
    fails: [
      'Read-modify-write > reapplies change to a concurrent write instead of overwriting it (rule 9)',
    ],
  },
  {
    name: 'reads-anew-before-each-attempt',
    find: '    current = swap.current;',
    replace: "    current = read(etcd, { op: 'range', key });",
    fails: [
      'Read-modify-write > sends one request per retry, because a failed swap returns the current value (rule 10)',
    ],
  },
  {
    name: 'writes-although-nothing-has-changed',
    find: '    if (current && current.value === value) return current.modRevision;\n',
    replace: '',
    fails: ['Read-modify-write > writes nothing if change returns the same value (rule 11)'],
  },
  {
    name: 'takes-a-missing-key-for-an-empty-one-in-update',
    find: 'if (current && current.value === value) return current.modRevision;',
    replace: "if ((current?.value ?? '') === value) return current?.modRevision ?? 0;",
    fails: ['Read-modify-write > distinguishes an empty value from a missing key (rules 9 and 11)'],
  },
  {
    name: 'gives-the-change-undefined-for-an-empty-value',
    find: 'change(current?.value)',
    replace: 'change(current?.value || undefined)',
    fails: ['Read-modify-write > passes an empty value to change as is (rule 9)'],
  },
  {
    name: 'answers-with-the-revision-of-the-creation',
    find: 'return current.modRevision;',
    replace: 'return current.createRevision;',
    fails: ['Read-modify-write > writes nothing if change returns the same value (rule 11)'],
  },
  {
    name: 'takes-joannas-place-for-annas',
    find: 'claim.key === key)',
    replace: 'claim.key.endsWith(owner))',
    fails: [
      'Acquiring a lock > keeps owners separate when their names share a prefix or suffix (rules 12 to 14)',
    ],
  },
  {
    name: 'wakes-the-whole-herd',
    find: 'const ahead = claims[place - 1];',
    replace: 'const ahead = place > 0 ? claims[0] : undefined;',
    fails: [
      'Acquiring a lock > has each owner watch only the key ahead, so a release wakes just one (rule 14)',
    ],
  },
  {
    name: 'watches-the-last-in-the-queue',
    find: 'const ahead = claims[place - 1];',
    replace:
      'const ahead = place > 0 ? claims.filter((claim) => claim.key !== key).at(-1) : undefined;',
    fails: [
      "Acquiring a lock > changes nothing and keeps the owner's place on a repeated acquire (rule 12)",
    ],
  },
  {
    name: 'writes-the-claim-again',
    find: 'failure: [queue(lock)],',
    replace: "failure: [{ op: 'put', key, value: '', lease }, queue(lock)],",
    fails: [
      "Acquiring a lock > changes nothing and keeps the owner's place on a repeated acquire (rule 12)",
    ],
  },
  {
    name: 'looks-at-the-queue-before-it-joins',
    find: "success: [{ op: 'put', key, value: '', lease }, queue(lock)],",
    replace: "success: [queue(lock), { op: 'put', key, value: '', lease }],",
    fails: ['Acquiring a lock > gives the lock to the first owner (rules 12 and 13)'],
  },
  {
    name: 'watches-from-the-revision-of-its-own-claim',
    find: 'startRevision: response.revision + 1',
    replace: 'startRevision: createRevision + 1',
    fails: [
      "Acquiring a lock > changes nothing and keeps the owner's place on a repeated acquire (rule 12)",
    ],
  },
  {
    name: 'watches-from-one-revision-too-late',
    find: 'startRevision: response.revision + 1',
    replace: 'startRevision: response.revision + 2',
    fails: [
      'Acquiring a lock > makes the next owner wait, with a key to watch and a start revision (rule 14)',
    ],
  },
  {
    name: 'forgets-the-lease',
    find: "{ op: 'put', key, value: '', lease }",
    replace: "{ op: 'put', key, value: '' }",
    fails: ['Acquiring a lock > attaches the claim to the lease, if there is one (rule 12)'],
  },
  {
    name: 'takes-any-key-of-its-name-for-its-claim',
    find: claimIsValid,
    replace: "compare: [{ key, target: 'create', result: '>', than: 0 }]",
    fails: [
      "Using and releasing a lock > doesn't release a later claim by the same owner (rules 15 and 17)",
      'Using and releasing a lock > writes nothing for an owner that has lost the lock without noticing (rules 15 and 16)',
    ],
  },
  {
    name: 'loses-its-claim-with-the-next-write-to-its-key',
    find: claimIsValid,
    replace: "compare: [{ key, target: 'mod', result: '=', than: createRevision }]",
    fails: [
      'Using and releasing a lock > runs the operations of whileHeld as long as the claim is valid (rule 16)',
    ],
  },
  {
    name: 'releases-claims-whose-names-begin-alike',
    find: "{ op: 'deleteRange', key: claim.key }",
    replace: "{ op: 'deleteRange', key: claim.key, rangeEnd: prefixEnd(claim.key) }",
    fails: [
      'Using and releasing a lock > releases only its own key, not others with the same prefix (rule 17)',
    ],
  },
  {
    name: 'releases-whatever-claim-is-there',
    find: "return whileHeld(etcd, claim, [{ op: 'deleteRange', key: claim.key }]).succeeded;",
    replace:
      "const response = etcd.txn({ compare: [], success: [{ op: 'deleteRange', key: claim.key }], failure: [] });\n  return (response.responses[0] as { deleted: number }).deleted > 0;",
    fails: [
      "Using and releasing a lock > doesn't release a later claim by the same owner (rules 15 and 17)",
    ],
  },
  {
    name: 'looks-at-ten-conditions-at-most',
    find: 'request.compare.every(',
    replace: 'request.compare.slice(0, 10).every(',
    fails: ['Transactions > handles 128 conditions and 128 operations (rules 1 and 2)'],
  },
  {
    name: 'gives-up-after-a-hundred-attempts',
    find: '  for (;;) {\n    const value',
    replace: '  for (let left = 100; ; left--) {\n    if (left === 0) return 0;\n    const value',
    fails: [
      'Read-modify-write > retries until it succeeds, however often it loses the race (rule 9)',
    ],
  },
  {
    name: 'cuts-revisions-to-32-bits',
    find: "target: 'mod', result: '=', than: modRevision",
    replace: "target: 'mod', result: '=', than: modRevision | 0",
    fails: ['Using and releasing a lock > handles the large revisions of a long-running etcd'],
  },
  {
    name: 'keeps-one-condition-for-each-key',
    find: 'request.compare.every(',
    replace: '[...new Map(request.compare.map((each) => [each.key, each])).values()].every(',
    fails: ['Transactions > evaluates each condition against its own key (rule 1)'],
  },
  {
    name: 'ignores-the-lease-instead-of-taking-it-off',
    find: "unchanged, { op: 'put', key, value }",
    replace: "unchanged, { op: 'put', key, value, ignoreLease: modRevision > 0 }",
    fails: [
      'Conditional writes > attaches no lease to a swapped key (rule 5)',
      'Read-modify-write > attaches no lease to the key, just like a swap (rule 9)',
    ],
  },
  {
    name: 'tells-of-a-key-that-begins-alike',
    find: "failure: [{ op: 'range', key: condition.key }]",
    replace:
      "failure: [{ op: 'range', key: condition.key, rangeEnd: prefixEnd(condition.key), limit: 1 }]",
    fails: [
      'Conditional writes > returns current even if its value is empty, and never for another key (rule 7)',
    ],
  },
  {
    name: 'takes-what-follows-the-first-slash-for-the-owner',
    find: 'claims.findIndex((claim) => claim.key === key)',
    replace: "claims.findIndex((claim) => claim.key.slice(claim.key.indexOf('/') + 1) === owner)",
    fails: ['Acquiring a lock > allows slashes in a lock name (rules 12 to 14)'],
  },
  {
    name: 'takes-the-last-write-for-the-place-in-the-queue',
    find: 'const { createRevision } = claims[place] as KeyValue;',
    replace: 'const { modRevision: createRevision } = claims[place] as KeyValue;',
    fails: [
      'Acquiring a lock > orders the queue by creation, even if a key is updated later (rules 13 and 14)',
    ],
  },
  {
    name: 'runs-only-100-operations',
    find: 'operations.map((operation) => runOperation',
    replace: 'operations.slice(0, 100).map((operation) => runOperation',
    fails: ['Transactions > handles 128 conditions and 128 operations (rules 1 and 2)'],
  },
  {
    name: 'checks-only-the-first-operations',
    find: 'checkRevisions(store, operations)',
    replace: 'checkRevisions(store, operations.slice(0, 10))',
    fails: ['Transactions > checks the last of many operations like the first (rule 4)'],
  },
  {
    name: 'takes-a-key-with-a-slash-for-a-folder',
    find: "{ op: 'deleteRange', key });",
    replace: "{ op: 'deleteRange', key, ...(key.endsWith('/') && { rangeEnd: prefixEnd(key) }) });",
    fails: [
      'Conditional writes > deletes only the given key, not others with the same prefix (rule 6)',
    ],
  },
  {
    name: 'compares-values-without-their-spaces',
    find: 'current.value === value',
    replace: 'current.value.trim() === value.trim()',
    fails: ['Read-modify-write > writes a value that only resembles the old one (rule 11)'],
  },
  {
    name: 'reads-only-100-claims-when-it-asks-again',
    find: 'failure: [queue(lock)]',
    replace: 'failure: [{ ...queue(lock), limit: 100 }]',
    fails: ['Acquiring a lock > handles a long queue (rule 14)'],
  },
  {
    name: 'encodes-the-name-of-the-owner',
    find: 'lease = 0): Claim {\n',
    replace: 'lease = 0): Claim {\n  owner = encodeURIComponent(owner);\n',
    fails: ["Acquiring a lock > uses the owner's name unchanged (rule 12)"],
  },
  {
    name: 'shares-the-lock-among-owners-of-one-lease',
    find: 'if (!ahead) return',
    replace: 'if (!ahead || (lease !== 0 && ahead.lease === lease)) return',
    fails: ['Acquiring a lock > ignores leases when deciding who waits for whom (rule 14)'],
  },
  {
    name: 'passes-claims-without-a-lease',
    find: 'const claims = foundIn(response);',
    replace:
      'const claims = foundIn(response).filter((claim) => claim.key === key || !lease || claim.lease);',
    fails: ['Acquiring a lock > ignores leases when deciding who waits for whom (rule 14)'],
  },
  {
    name: 'asks-nothing-without-operations',
    find: "    compare: [{ key, target: 'create', result: '=', than: createRevision }],",
    replace:
      "    compare: operations.length === 0 ? [] : [{ key, target: 'create', result: '=', than: createRevision }],",
    fails: [
      'Using and releasing a lock > checks the claim in whileHeld even with only reads, or no operations (rule 16)',
    ],
  },
  {
    name: 'looks-up-conditions-in-a-plain-object',
    find: '  const succeeded = request.compare.every((compare) =>\n    holds(compare, store.range(compare.key).kvs[0]),',
    replace:
      '  const seen: Record<string, KeyValue | undefined> = {};\n  const succeeded = request.compare.every((compare) =>\n    holds(compare, (seen[compare.key] ??= store.range(compare.key).kvs[0])),',
    fails: ['Transactions > evaluates each condition against its own key (rule 1)'],
  },
  {
    name: 'swallows-an-error-of-etcd',
    find: 'const swap = compareAndSwap(etcd, key, current?.modRevision ?? 0, value);',
    replace:
      'let swap: Attempt;\n    try {\n      swap = compareAndSwap(etcd, key, current?.modRevision ?? 0, value);\n    } catch {\n      return current?.modRevision ?? 0;\n    }',
    fails: [
      'Read-modify-write > returns no revision after an error unless it has written (rules 9 and 11)',
    ],
  },
  {
    name: 'swallows-an-error-of-the-change',
    find: 'const value = change(current?.value);',
    replace:
      'let value: string;\n    try {\n      value = change(current?.value);\n    } catch {\n      return current?.modRevision ?? 0;\n    }',
    fails: [
      'Read-modify-write > returns no revision after an error unless it has written (rules 9 and 11)',
    ],
  },
  {
    name: 'sorts-the-queue-by-revisions-as-texts',
    find: 'const claims = foundIn(response);',
    replace:
      'const claims = foundIn(response).toSorted((a, b) => String(a.createRevision).localeCompare(String(b.createRevision)));',
    fails: [
      'Acquiring a lock > compares revisions as numbers, so 9 comes before 10 (rules 13 and 14)',
    ],
  },
  {
    name: 'compares-the-value-only-in-the-first-attempt',
    find: '  for (;;) {\n    const value = change(current?.value);\n    if (current && ',
    replace:
      '  for (let round = 0; ; round++) {\n    const value = change(current?.value);\n    if (round === 0 && current && ',
    fails: [
      'Read-modify-write > writes nothing if another client has just written the same value (rule 11)',
    ],
  },
];
