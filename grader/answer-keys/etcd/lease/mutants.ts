import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in the lease exercise, each a single change to the reference solution. */
export const mutants: Mutant[] = [
  {
    name: 'forgets-the-minimum',
    find: 'Math.max(ttl, this.#minTtl)',
    replace: 'ttl',
    fails: ['Granting > raises a TTL below the minimum to the minimum (rule 2)'],
  },
  {
    name: 'has-a-minimum-of-its-own',
    find: 'Math.max(ttl, this.#minTtl)',
    replace: 'Math.max(ttl, 2)',
    fails: ["Granting > uses each lessor's own minimum TTL (rule 2)"],
  },
  {
    name: 'grants-what-was-asked-for',
    find: '{ ttl: granted, expiry: now + granted * 1000 }',
    replace: '{ ttl, expiry: now + granted * 1000 }',
    fails: ['Granting > raises a TTL below the minimum to the minimum (rule 2)'],
  },
  {
    name: 'tells-what-was-asked-for-as-granted',
    find: 'return { id, ttl: granted };',
    replace: 'return { id, ttl };',
    fails: ['Granting > raises a TTL below the minimum to the minimum (rule 2)'],
  },
  {
    name: 'takes-the-ttl-for-milliseconds',
    find: 'now + granted * 1000',
    replace: 'now + granted',
    fails: ['Granting > returns the remaining seconds, rounded down, and the granted TTL (rule 4)'],
  },
  {
    name: 'counts-the-ttl-from-0',
    find: 'expiry: now + granted * 1000',
    replace: 'expiry: granted * 1000',
    fails: ['Granting > returns the remaining seconds, rounded down, and the granted TTL (rule 4)'],
  },
  {
    name: 'grants-id-0',
    find: "    if (id === 0) throw new EtcdError('LeaseNotFound');\n",
    replace: '',
    fails: ['Granting > rejects id 0, which means "no lease" (rule 3)'],
  },
  {
    name: 'refuses-the-longest-ttl',
    find: 'ttl > maxTtl',
    replace: 'ttl >= maxTtl',
    fails: [
      'Granting > grants a TTL of 9,000,000,000 seconds, but rejects one second more (rule 3)',
    ],
  },
  {
    name: 'grants-an-id-that-exists',
    find: "    if (this.has(id)) throw new EtcdError('LeaseExist');\n",
    replace: '',
    fails: ['Granting > rejects an existing id, and leaves its lease unchanged (rule 3)'],
  },
  {
    name: 'looks-for-the-id-before-the-ttl',
    find: "    if (ttl > maxTtl) throw new EtcdError('LeaseTTLTooLarge');\n    if (this.has(id)) throw new EtcdError('LeaseExist');",
    replace:
      "    if (this.has(id)) throw new EtcdError('LeaseExist');\n    if (ttl > maxTtl) throw new EtcdError('LeaseTTLTooLarge');",
    fails: ['Granting > throws the first error when a grant has two problems (rule 3)'],
  },
  {
    name: 'rounds-the-seconds-left-up',
    find: 'Math.floor(',
    replace: 'Math.ceil(',
    fails: ['Granting > returns the remaining seconds, rounded down, and the granted TTL (rule 4)'],
  },
  {
    name: 'refuses-to-tell-of-an-unknown-lease',
    find: '    const lease = this.#leases.get(id);\n    if (!lease) return { id, ttl: -1, grantedTtl: 0, keys: [] };',
    replace: '    const lease = this.#find(id);',
    fails: [
      'Granting > returns -1 from timeToLive for a nonexistent lease, without throwing (rule 5)',
    ],
  },
  {
    name: 'renews-a-lease-that-is-only-looked-at',
    find: '    return { id, ttl, grantedTtl: lease.ttl, keys: this.#keysOf(id) };',
    replace:
      '    lease.expiry = now + lease.ttl * 1000;\n    return { id, ttl, grantedTtl: lease.ttl, keys: this.#keysOf(id) };',
    fails: ["Granting > doesn't renew a lease on timeToLive (rule 4)"],
  },
  {
    name: 'leaves-a-key-on-its-former-lease',
    find: '    this.#leaseOf.set(key, id);',
    replace: '    if (!this.#leaseOf.has(key)) this.#leaseOf.set(key, id);',
    fails: ['Revoking > keeps a key only on the lease it was last attached to (rule 6)'],
  },
  {
    name: 'attaches-before-it-refuses',
    find: '    this.#find(id);\n    this.#leaseOf.set(key, id);',
    replace: '    this.#leaseOf.set(key, id);\n    this.#find(id);',
    fails: [
      'Revoking > rejects attaching to a nonexistent lease, and leaves the key where it was (rule 6)',
    ],
  },
  {
    name: 'makes-a-revision-for-each-key',
    find: '    const txn = this.#store.write();\n    // Every server deletes in the same order, so their histories stay identical.\n    for (const key of this.#keysOf(id).sort(compareBytes)) {\n      txn.deleteRange(key);\n',
    replace:
      '    let txn = this.#store.write();\n    for (const key of this.#keysOf(id).sort(compareBytes)) {\n      txn.deleteRange(key);\n      txn.end();\n      txn = this.#store.write();\n',
    fails: ["Revoking > deletes all of a revoked lease's keys in one revision (rule 7)"],
  },
  {
    name: 'deletes-in-the-order-of-attaching',
    find: '.sort(compareBytes)',
    replace: '',
    fails: ["Revoking > deletes all of a revoked lease's keys in one revision (rule 7)"],
  },
  {
    name: 'deletes-in-the-order-of-utf16-units',
    find: '.sort(compareBytes)',
    replace: '.sort()',
    fails: ['Revoking > deletes the keys in byte order (rule 8)'],
  },
  {
    name: 'deletes-what-begins-with-the-key',
    find: 'txn.deleteRange(key);\n',
    replace: 'txn.deleteRange(key, { rangeEnd: key + String.fromCharCode(0x30) });\n',
    fails: ['Revoking > deletes neither the keys in between nor those on other leases (rule 7)'],
  },
  {
    name: 'opens-a-write-before-it-refuses',
    find: '    this.#find(id);\n    const txn = this.#store.write();\n',
    replace: '    const txn = this.#store.write();\n    this.#find(id);\n',
    fails: ['Revoking > ends every write that revoke opens, exactly once (rules 7 and 8)'],
  },
  {
    name: 'leaves-the-keys-on-the-revoked-lease',
    find: '      txn.deleteRange(key);\n      this.detach(key);',
    replace: '      txn.deleteRange(key);',
    fails: [
      'Revoking > removes a revoked lease and detaches its keys (rule 9)',
      'Revoking > grants a revoked id again, without the old keys (rule 9)',
    ],
  },
  {
    name: 'keeps-the-revoked-lease',
    find: '    this.#leases.delete(id);\n',
    replace: '',
    fails: ['Revoking > removes a revoked lease and detaches its keys (rule 9)'],
  },
  {
    name: 'runs-out-a-millisecond-late',
    find: 'now >= this.#find(id).expiry',
    replace: 'now > this.#find(id).expiry',
    fails: [
      'Expiring > expires a lease at exactly its expiry time, and not a millisecond earlier (rule 10)',
    ],
  },
  {
    name: 'revokes-when-it-is-only-asked',
    find: '    return this.leases().filter((id) => now >= this.#find(id).expiry);',
    replace:
      '    const ids = this.leases().filter((id) => now >= this.#find(id).expiry);\n    for (const id of ids) this.revoke(id);\n    return ids;',
    fails: ['Expiring > leaves a lease and its keys in place when expired is called (rule 10)'],
  },
  {
    name: 'tells-an-expired-lease-only-once',
    find: '    return this.leases().filter((id) => now >= this.#find(id).expiry);',
    replace:
      '    const ids = this.leases().filter((id) => now >= this.#find(id).expiry);\n    for (const id of ids) this.#find(id).expiry = Infinity;\n    return ids;',
    fails: ['Expiring > leaves a lease and its keys in place when expired is called (rule 10)'],
  },
  {
    name: 'tells-expired-leases-by-id',
    find: '    return this.leases().filter((id) => now >= this.#find(id).expiry);',
    replace:
      '    return this.leases().filter((id) => now >= this.#find(id).expiry).sort((a, b) => a - b);',
    fails: [
      'Expiring > expires each lease at its own time, and returns them in that order (rule 10)',
    ],
  },
  {
    name: 'lets-leases-run-out-on-a-follower',
    find: '    if (!this.#primary) return [];\n',
    replace: '',
    fails: ['Expiring > expires nothing on a follower (rule 11)'],
  },
  {
    name: 'keeps-nothing-alive',
    find: '    this.#renew(lease, now);\n    return',
    replace: '    return',
    fails: [
      'Expiring > resets the full TTL on keepAlive, counting from now (rules 12 and 13)',
      'Expiring > matches a simple model for random calls to the lessor',
    ],
  },
  {
    name: 'adds-the-ttl-to-what-is-left',
    find: 'lease.expiry = now + lease.ttl * 1000;',
    replace: 'lease.expiry += lease.ttl * 1000;',
    fails: [
      'Expiring > resets the full TTL on keepAlive, counting from now (rules 12 and 13)',
      "Expiring > doesn't accumulate time over repeated keepAlive calls (rule 12)",
    ],
  },
  {
    name: 'never-shortens-what-is-left',
    find: 'lease.expiry = now + lease.ttl * 1000;',
    replace: 'lease.expiry = Math.max(lease.expiry, now + lease.ttl * 1000);',
    fails: [
      "Expiring > uses only the new leader's clock, even if it shows an earlier time (rule 12)",
    ],
  },
  {
    name: 'renews-only-what-has-not-run-out',
    find: '    lease.expiry = now + lease.ttl * 1000;',
    replace: '    if (now < lease.expiry) lease.expiry = now + lease.ttl * 1000;',
    fails: ['Expiring > revives a lease that expired under the old leader (rule 12)'],
  },
  {
    name: 'revives-a-lease-that-has-run-out',
    find: "    if (now >= lease.expiry) throw new EtcdError('LeaseNotFound');\n",
    replace: '',
    fails: ['Expiring > rejects keepAlive for an expired lease, even if it still exists (rule 13)'],
  },
  {
    name: 'keeps-alive-at-the-moment-of-the-end',
    find: 'if (now >= lease.expiry)',
    replace: 'if (now > lease.expiry)',
    fails: ['Expiring > rejects keepAlive for an expired lease, even if it still exists (rule 13)'],
  },
  {
    name: 'revokes-a-lease-whose-client-is-late',
    find: "    if (now >= lease.expiry) throw new EtcdError('LeaseNotFound');\n",
    replace: '    if (now >= lease.expiry) this.revoke(id);\n    this.#find(id);\n',
    fails: ['Expiring > rejects keepAlive for an expired lease, even if it still exists (rule 13)'],
  },
  {
    name: 'checks-the-lease-after-the-put',
    find: "    if (lease && !this.#leases.has(lease)) throw new EtcdError('LeaseNotFound');\n",
    replace: '',
    fails: [
      'Putting with a lease > rejects a put with a nonexistent lease, and changes nothing (rule 16)',
    ],
  },
  {
    name: 'keeps-the-lease-when-a-put-names-none',
    find: '    else this.#leases.detach(key);\n',
    replace: '',
    fails: ['Putting with a lease > detaches a key when a put specifies no lease (rule 14)'],
  },
  {
    name: 'drops-the-lease-with-ignore-lease',
    find: '      lease = present.lease;\n',
    replace: '',
    fails: ["Putting with a lease > keeps a key's lease with ignoreLease (rule 15)"],
  },
  {
    name: 'keeps-the-lease-but-does-not-store-it',
    find: 'on.put(key, value, { lease, prevKv })',
    replace: 'on.put(key, value, { lease: options.lease, prevKv })',
    fails: ["Putting with a lease > keeps a key's lease with ignoreLease (rule 15)"],
  },
  {
    name: 'makes-a-key-with-ignore-lease',
    find: "      if (!present) throw new EtcdError('KeyNotFound');\n      lease = present.lease;",
    replace: '      lease = present?.lease ?? 0;',
    fails: ["Putting with a lease > rejects ignoreLease for a key that doesn't exist (rule 16)"],
  },
  {
    name: 'takes-the-lease-despite-ignore-lease',
    find: "      if (lease) throw new EtcdError('LeaseProvided');\n",
    replace: '',
    fails: ['Putting with a lease > throws the first error when a put has two problems (rule 16)'],
  },
  {
    name: 'refuses-lease-0-beside-ignore-lease',
    find: "      if (lease) throw new EtcdError('LeaseProvided');\n",
    replace: "      if (options.lease !== undefined) throw new EtcdError('LeaseProvided');\n",
    fails: [
      'Putting with a lease > leaves a key without a lease unattached with ignoreLease (rule 15)',
    ],
  },
  {
    name: 'leaves-deleted-keys-on-their-lease',
    find: '    for (const gone of prevKvs) this.#leases.detach(gone.key);\n',
    replace: '',
    fails: [
      'Putting with a lease > detaches the keys that deleteRange deletes (rule 17)',
      'Putting with a lease > keeps the lessor and the store consistent through random puts, deletions, writes and revokes',
    ],
  },
  {
    name: 'detaches-only-the-first-key-of-a-range',
    find: 'this.#leases.detach(gone.key)',
    replace: 'gone.key === key && this.#leases.detach(key)',
    fails: ['Putting with a lease > detaches the keys that deleteRange deletes (rule 17)'],
  },
  {
    name: 'gives-what-it-deleted-unasked',
    find: 'return options.prevKv ? { ...response, prevKvs } : response;',
    replace: 'return { ...response, prevKvs };',
    fails: [
      'Putting with a lease > detaches the keys that deleteRange deletes (rule 17)',
      'Putting with a lease > keeps the lessor and the store consistent through random puts, deletions, writes and revokes',
    ],
  },
  {
    name: 'asks-for-prev-kvs-in-the-options-of-the-caller',
    find: 'on.deleteRange(key, { ...options, prevKv: true })',
    replace: 'on.deleteRange(key, Object.assign(options, { prevKv: true }))',
    fails: ["Putting with a lease > doesn't modify the caller's options"],
  },
  {
    name: 'reads-the-store-instead-of-the-write',
    find: 'on.range(key).kvs',
    replace: 'this.#store.range(key).kvs',
    fails: [
      'Putting with a lease > lets ignoreLease see earlier changes in the same write (rule 15)',
      'Putting with a lease > keeps the lessor and the store consistent through random puts, deletions, writes and revokes',
    ],
  },
  {
    name: 'cuts-the-time-to-32-bits',
    find: 'lease.expiry = now + lease.ttl * 1000',
    replace: 'lease.expiry = now + ((lease.ttl * 1000) | 0)',
    fails: [
      'Expiring > keeps a one-year lease for a year, including after a renewal (rules 10 and 12)',
    ],
  },
  {
    name: 'finds-only-a-thousand-leases',
    find: 'return this.leases().filter(',
    replace: 'return this.leases().slice(0, 1000).filter(',
    fails: [
      "Expiring > keeps one client's lease alive while all the others expire (rules 10 and 13)",
    ],
  },
  {
    name: 'deletes-only-some-hundred-keys',
    find: 'this.#keysOf(id).sort(compareBytes)',
    replace: 'this.#keysOf(id).sort(compareBytes).slice(0, 200)',
    fails: ['Revoking > deletes all the keys, however many or long they are (rule 7)'],
  },
  {
    name: 'detaches-only-some-hundred-keys',
    find: 'for (const gone of prevKvs)',
    replace: 'for (const gone of prevKvs.slice(0, 200))',
    fails: ['Putting with a lease > detaches every key in a large range (rule 17)'],
  },
  {
    name: 'cuts-the-time-that-is-left-to-32-bits',
    find: 'now >= this.#find(id).expiry',
    replace: '((this.#find(id).expiry - now) | 0) <= 0',
    fails: ["Expiring > doesn't expire a 30-day lease after one day (rule 10)"],
  },
  {
    name: 'takes-an-empty-value-for-no-key',
    find: 'if (!present)',
    replace: 'if (!present?.value)',
    fails: ['Putting with a lease > handles an empty value and a long lease id (rules 14 and 15)'],
  },
  {
    name: 'cuts-the-lease-of-a-put-to-32-bits',
    find: "    if (key === '') throw new EtcdError('EmptyKey');\n",
    replace: "    if (key === '') throw new EtcdError('EmptyKey');\n    lease |= 0;\n",
    fails: ['Putting with a lease > handles an empty value and a long lease id (rules 14 and 15)'],
  },
  {
    name: 'looks-for-deleted-keys-in-the-store-instead-of-the-write',
    find: '    const { prevKvs = [], ...response } = on.deleteRange(key, { ...options, prevKv: true });\n    for (const gone of prevKvs)',
    replace:
      '    const found = this.#store.range(key, { rangeEnd: options.rangeEnd }).kvs;\n    const { prevKvs = [], ...response } = on.deleteRange(key, { ...options, prevKv: true });\n    for (const gone of found)',
    fails: [
      'Putting with a lease > applies the same rules within a write of several changes (rules 14 and 17)',
    ],
  },
  {
    name: 'takes-a-key-that-begins-alike-for-the-same',
    find: 'on.range(key).kvs',
    replace: "on.range(key, { rangeEnd: key + '\\xff' }).kvs",
    fails: ["Putting with a lease > rejects ignoreLease for a key that doesn't exist (rule 16)"],
  },
  {
    name: 'deletes-short-keys-first',
    find: '.sort(compareBytes)',
    replace: '.sort((a, b) => a.length - b.length || compareBytes(a, b))',
    fails: ['Revoking > deletes the keys in byte order (rule 8)'],
  },
  {
    name: 'cuts-the-time-of-a-grant-to-32-bits',
    find: 'now + granted * 1000',
    replace: '(now >>> 0) + granted * 1000',
    fails: ['Expiring > accepts a real 13-digit timestamp as now (rules 4, 10 and 12)'],
  },
  {
    name: 'cuts-the-time-of-a-renewal-to-32-bits',
    find: 'now + lease.ttl * 1000',
    replace: '(now >>> 0) + lease.ttl * 1000',
    fails: ['Expiring > accepts a real 13-digit timestamp as now (rules 4, 10 and 12)'],
  },
  {
    name: 'forgets-a-lease-that-ran-out-long-ago',
    find: 'now >= this.#find(id).expiry',
    replace: 'now >= this.#find(id).expiry && now < this.#find(id).expiry + 3_600_000',
    fails: ['Expiring > accepts a real 13-digit timestamp as now (rules 4, 10 and 12)'],
  },
  {
    name: 'tells-only-100-keys-of-a-lease',
    find: 'keys: this.#keysOf(id) }',
    replace: 'keys: this.#keysOf(id).slice(0, 100) }',
    fails: ['Putting with a lease > detaches every key in a large range (rule 17)'],
  },
  {
    name: 'takes-false-for-ignore-lease',
    find: 'if (ignoreLease) {',
    replace: 'if (ignoreLease !== undefined) {',
    fails: ['Putting with a lease > treats ignoreLease: false like no ignoreLease (rule 14)'],
  },
  {
    name: 'skips-a-put-of-the-same-value-and-lease',
    find: '    const response = on.put',
    replace:
      '    const { kvs, revision } = on.range(key);\n    if (lease && kvs[0]?.lease === lease && kvs[0].value === value) return { revision };\n    const response = on.put',
    fails: [
      'Putting with a lease > treats a put of the same value and lease like any other put (rule 14)',
    ],
  },
  {
    name: 'detaches-only-keys-that-the-store-had',
    find: '      txn.deleteRange(key);\n      this.detach(key);',
    replace: '      if (txn.deleteRange(key).deleted > 0) this.detach(key);',
    fails: [
      'Revoking > revokes a lease with no keys in the store without creating a revision (rules 8 and 9)',
    ],
  },
  {
    name: 'skips-a-renewal-soon-after-the-last',
    find: '    this.#renew(lease, now);\n    return',
    replace:
      '    if (now + lease.ttl * 1000 - lease.expiry >= 100) this.#renew(lease, now);\n    return',
    fails: ['Expiring > accepts a real 13-digit timestamp as now (rules 4, 10 and 12)'],
  },
  {
    name: 'remembers-that-a-lease-existed',
    find: "    if (lease && !this.#leases.has(lease)) throw new EtcdError('LeaseNotFound');\n",
    replace:
      "    const self = this as { known?: number };\n    if (lease && lease !== self.known && !this.#leases.has(lease)) throw new EtcdError('LeaseNotFound');\n    self.known = lease;\n",
    fails: [
      'Putting with a lease > rejects a put with a revoked lease, and changes nothing (rule 16)',
    ],
  },
];
