import type { Mutant } from '../../../author/mutant.ts';

/** Mistakes that people make with leases, each as one change to the reference. */
export const mutants: Mutant[] = [
  {
    name: 'forgets-the-minimum',
    find: 'Math.max(ttl, this.#minTtl)',
    replace: 'ttl',
    fails: ['Granting > a TTL below the minimum becomes the minimum (rule 2)'],
  },
  {
    name: 'has-a-minimum-of-its-own',
    find: 'Math.max(ttl, this.#minTtl)',
    replace: 'Math.max(ttl, 2)',
    fails: ['Granting > each lessor has its own minimum (rule 2)'],
  },
  {
    name: 'grants-what-was-asked-for',
    find: '{ ttl: granted, expiry: now + granted * 1000 }',
    replace: '{ ttl, expiry: now + granted * 1000 }',
    fails: ['Granting > a TTL below the minimum becomes the minimum (rule 2)'],
  },
  {
    name: 'tells-what-was-asked-for-as-granted',
    find: 'return { id, ttl: granted };',
    replace: 'return { id, ttl };',
    fails: ['Granting > a TTL below the minimum becomes the minimum (rule 2)'],
  },
  {
    name: 'takes-the-ttl-for-milliseconds',
    find: 'now + granted * 1000',
    replace: 'now + granted',
    fails: [
      'Granting > timeToLive gives the whole seconds that are left, rounded down, and those granted (rule 4)',
    ],
  },
  {
    name: 'counts-the-ttl-from-0',
    find: 'expiry: now + granted * 1000',
    replace: 'expiry: granted * 1000',
    fails: [
      'Granting > timeToLive gives the whole seconds that are left, rounded down, and those granted (rule 4)',
    ],
  },
  {
    name: 'grants-id-0',
    find: "    if (id === 0) throw new EtcdError('LeaseNotFound');\n",
    replace: '',
    fails: ['Granting > id 0 is refused: it means "no lease" (rule 3)'],
  },
  {
    name: 'refuses-the-longest-ttl',
    find: 'ttl > maxTtl',
    replace: 'ttl >= maxTtl',
    fails: [
      'Granting > a TTL of 9,000,000,000 seconds is granted, and one second more is refused (rule 3)',
    ],
  },
  {
    name: 'grants-an-id-that-exists',
    find: "    if (this.has(id)) throw new EtcdError('LeaseExist');\n",
    replace: '',
    fails: ['Granting > an id that exists is refused, and its lease stays as it was (rule 3)'],
  },
  {
    name: 'looks-for-the-id-before-the-ttl',
    find: "    if (ttl > maxTtl) throw new EtcdError('LeaseTTLTooLarge');\n    if (this.has(id)) throw new EtcdError('LeaseExist');",
    replace:
      "    if (this.has(id)) throw new EtcdError('LeaseExist');\n    if (ttl > maxTtl) throw new EtcdError('LeaseTTLTooLarge');",
    fails: ['Granting > if there are two reasons to refuse, the first one counts (rule 3)'],
  },
  {
    name: 'rounds-the-seconds-left-up',
    find: 'Math.floor(',
    replace: 'Math.ceil(',
    fails: [
      'Granting > timeToLive gives the whole seconds that are left, rounded down, and those granted (rule 4)',
    ],
  },
  {
    name: 'refuses-to-tell-of-an-unknown-lease',
    find: '    const lease = this.#leases.get(id);\n    if (!lease) return { id, ttl: -1, grantedTtl: 0, keys: [] };',
    replace: '    const lease = this.#find(id);',
    fails: [
      'Granting > for a lease that does not exist, timeToLive gives -1 and refuses nothing (rule 5)',
    ],
  },
  {
    name: 'renews-a-lease-that-is-only-looked-at',
    find: '    return { id, ttl, grantedTtl: lease.ttl, keys: this.#keysOf(id) };',
    replace:
      '    lease.expiry = now + lease.ttl * 1000;\n    return { id, ttl, grantedTtl: lease.ttl, keys: this.#keysOf(id) };',
    fails: ['Granting > timeToLive only looks: the time goes on (rule 4)'],
  },
  {
    name: 'leaves-a-key-on-its-former-lease',
    find: '    this.#leaseOf.set(key, id);',
    replace: '    if (!this.#leaseOf.has(key)) this.#leaseOf.set(key, id);',
    fails: ['Revoking > a key is only on the lease to which it was attached last (rule 6)'],
  },
  {
    name: 'attaches-before-it-refuses',
    find: '    this.#find(id);\n    this.#leaseOf.set(key, id);',
    replace: '    this.#leaseOf.set(key, id);\n    this.#find(id);',
    fails: [
      'Revoking > attach refuses a lease that does not exist, and the key stays where it was (rule 6)',
    ],
  },
  {
    name: 'makes-a-revision-for-each-key',
    find: '    const txn = this.#store.write();\n    // Every server deletes in the same order, so their histories stay identical.\n    for (const key of this.#keysOf(id).sort(compareBytes)) {\n      txn.deleteRange(key);\n',
    replace:
      '    let txn = this.#store.write();\n    for (const key of this.#keysOf(id).sort(compareBytes)) {\n      txn.deleteRange(key);\n      txn.end();\n      txn = this.#store.write();\n',
    fails: ['Revoking > revoke deletes all keys of the lease at one revision (rule 7)'],
  },
  {
    name: 'deletes-in-the-order-of-attaching',
    find: '.sort(compareBytes)',
    replace: '',
    fails: ['Revoking > revoke deletes all keys of the lease at one revision (rule 7)'],
  },
  {
    name: 'deletes-in-the-order-of-utf16-units',
    find: '.sort(compareBytes)',
    replace: '.sort()',
    fails: ['Revoking > the keys are deleted in the order of their bytes (rule 8)'],
  },
  {
    name: 'deletes-what-begins-with-the-key',
    find: 'txn.deleteRange(key);\n',
    replace: 'txn.deleteRange(key, { rangeEnd: key + String.fromCharCode(0x30) });\n',
    fails: [
      'Revoking > revoke deletes nothing else: not the keys between, nor those of other leases (rule 7)',
    ],
  },
  {
    name: 'opens-a-write-before-it-refuses',
    find: '    this.#find(id);\n    const txn = this.#store.write();\n',
    replace: '    const txn = this.#store.write();\n    this.#find(id);\n',
    fails: ['Revoking > revoke ends each write that it opens, once (rules 7 and 8)'],
  },
  {
    name: 'leaves-the-keys-on-the-revoked-lease',
    find: '      txn.deleteRange(key);\n      this.detach(key);',
    replace: '      txn.deleteRange(key);',
    fails: [
      'Revoking > after revoke, the lease does not exist and its keys have no lease (rule 9)',
      'Revoking > a lease with the same id can be granted again, without the old keys (rule 9)',
    ],
  },
  {
    name: 'keeps-the-revoked-lease',
    find: '    this.#leases.delete(id);\n',
    replace: '',
    fails: [
      'Revoking > after revoke, the lease does not exist and its keys have no lease (rule 9)',
    ],
  },
  {
    name: 'runs-out-a-millisecond-late',
    find: 'now >= this.#find(id).expiry',
    replace: 'now > this.#find(id).expiry',
    fails: [
      'Expiring > a lease runs out in the very millisecond of its time, and not one earlier (rule 10)',
    ],
  },
  {
    name: 'revokes-when-it-is-only-asked',
    find: '    return this.leases().filter((id) => now >= this.#find(id).expiry);',
    replace:
      '    const ids = this.leases().filter((id) => now >= this.#find(id).expiry);\n    for (const id of ids) this.revoke(id);\n    return ids;',
    fails: [
      'Expiring > expired changes nothing: until revoke, the lease exists and has its keys (rule 10)',
    ],
  },
  {
    name: 'tells-an-expired-lease-only-once',
    find: '    return this.leases().filter((id) => now >= this.#find(id).expiry);',
    replace:
      '    const ids = this.leases().filter((id) => now >= this.#find(id).expiry);\n    for (const id of ids) this.#find(id).expiry = Infinity;\n    return ids;',
    fails: [
      'Expiring > expired changes nothing: until revoke, the lease exists and has its keys (rule 10)',
    ],
  },
  {
    name: 'tells-expired-leases-by-id',
    find: '    return this.leases().filter((id) => now >= this.#find(id).expiry);',
    replace:
      '    return this.leases().filter((id) => now >= this.#find(id).expiry).sort((a, b) => a - b);',
    fails: [
      'Expiring > each lease runs out at its own time, and they come in this order (rule 10)',
    ],
  },
  {
    name: 'lets-leases-run-out-on-a-follower',
    find: '    if (!this.#primary) return [];\n',
    replace: '',
    fails: ['Expiring > on a follower, nothing runs out (rule 11)'],
  },
  {
    name: 'keeps-nothing-alive',
    find: '    this.#renew(lease, now);\n    return',
    replace: '    return',
    fails: [
      'Expiring > keepAlive gives the full TTL again, counted from now (rules 12 and 13)',
      'Expiring > random calls of the lessor give what a simple model gives',
    ],
  },
  {
    name: 'adds-the-ttl-to-what-is-left',
    find: 'lease.expiry = now + lease.ttl * 1000;',
    replace: 'lease.expiry += lease.ttl * 1000;',
    fails: [
      'Expiring > keepAlive gives the full TTL again, counted from now (rules 12 and 13)',
      'Expiring > keepAlive adds nothing up, however often it is called (rule 12)',
    ],
  },
  {
    name: 'never-shortens-what-is-left',
    find: 'lease.expiry = now + lease.ttl * 1000;',
    replace: 'lease.expiry = Math.max(lease.expiry, now + lease.ttl * 1000);',
    fails: [
      'Expiring > only the clock of the new leader counts, even if it shows an earlier time (rule 12)',
    ],
  },
  {
    name: 'renews-only-what-has-not-run-out',
    find: '    lease.expiry = now + lease.ttl * 1000;',
    replace: '    if (now < lease.expiry) lease.expiry = now + lease.ttl * 1000;',
    fails: ['Expiring > a lease that had run out under the old leader lives again (rule 12)'],
  },
  {
    name: 'revives-a-lease-that-has-run-out',
    find: "    if (now >= lease.expiry) throw new EtcdError('LeaseNotFound');\n",
    replace: '',
    fails: [
      'Expiring > keepAlive comes too late when the lease has run out, even if it still exists (rule 13)',
    ],
  },
  {
    name: 'keeps-alive-at-the-moment-of-the-end',
    find: 'if (now >= lease.expiry)',
    replace: 'if (now > lease.expiry)',
    fails: [
      'Expiring > keepAlive comes too late when the lease has run out, even if it still exists (rule 13)',
    ],
  },
  {
    name: 'revokes-a-lease-whose-client-is-late',
    find: "    if (now >= lease.expiry) throw new EtcdError('LeaseNotFound');\n",
    replace: '    if (now >= lease.expiry) this.revoke(id);\n    this.#find(id);\n',
    fails: [
      'Expiring > keepAlive comes too late when the lease has run out, even if it still exists (rule 13)',
    ],
  },
  {
    name: 'checks-the-lease-after-the-put',
    find: "    if (lease && !this.#leases.has(lease)) throw new EtcdError('LeaseNotFound');\n",
    replace: '',
    fails: [
      'Putting with a lease > a put with a lease that does not exist is refused, and nothing changes (rule 16)',
    ],
  },
  {
    name: 'keeps-the-lease-when-a-put-names-none',
    find: '    else this.#leases.detach(key);\n',
    replace: '',
    fails: [
      'Putting with a lease > a put that names no lease takes the key off its lease (rule 14)',
    ],
  },
  {
    name: 'drops-the-lease-with-ignore-lease',
    find: '      lease = present.lease;\n',
    replace: '',
    fails: ['Putting with a lease > with ignoreLease, the key keeps its lease (rule 15)'],
  },
  {
    name: 'keeps-the-lease-but-does-not-store-it',
    find: 'on.put(key, value, { lease, prevKv })',
    replace: 'on.put(key, value, { lease: options.lease, prevKv })',
    fails: ['Putting with a lease > with ignoreLease, the key keeps its lease (rule 15)'],
  },
  {
    name: 'makes-a-key-with-ignore-lease',
    find: "      if (!present) throw new EtcdError('KeyNotFound');\n      lease = present.lease;",
    replace: '      lease = present?.lease ?? 0;',
    fails: ['Putting with a lease > ignoreLease needs a key that exists (rule 16)'],
  },
  {
    name: 'takes-the-lease-despite-ignore-lease',
    find: "      if (lease) throw new EtcdError('LeaseProvided');\n",
    replace: '',
    fails: [
      'Putting with a lease > if there are two reasons to refuse, the first one counts (rule 16)',
    ],
  },
  {
    name: 'refuses-lease-0-beside-ignore-lease',
    find: "      if (lease) throw new EtcdError('LeaseProvided');\n",
    replace: "      if (options.lease !== undefined) throw new EtcdError('LeaseProvided');\n",
    fails: [
      'Putting with a lease > with ignoreLease, a key without a lease stays without one (rule 15)',
    ],
  },
  {
    name: 'leaves-deleted-keys-on-their-lease',
    find: '    for (const gone of prevKvs) this.#leases.detach(gone.key);\n',
    replace: '',
    fails: [
      'Putting with a lease > the keys that deleteRange deletes have no lease after that (rule 17)',
      'Putting with a lease > after random puts, deletions, writes and revokes, the lessor and the store agree',
    ],
  },
  {
    name: 'detaches-only-the-first-key-of-a-range',
    find: 'this.#leases.detach(gone.key)',
    replace: 'gone.key === key && this.#leases.detach(key)',
    fails: [
      'Putting with a lease > the keys that deleteRange deletes have no lease after that (rule 17)',
    ],
  },
  {
    name: 'gives-what-it-deleted-unasked',
    find: 'return options.prevKv ? { ...response, prevKvs } : response;',
    replace: 'return { ...response, prevKvs };',
    fails: [
      'Putting with a lease > the keys that deleteRange deletes have no lease after that (rule 17)',
      'Putting with a lease > after random puts, deletions, writes and revokes, the lessor and the store agree',
    ],
  },
  {
    name: 'asks-for-prev-kvs-in-the-options-of-the-caller',
    find: 'on.deleteRange(key, { ...options, prevKv: true })',
    replace: 'on.deleteRange(key, Object.assign(options, { prevKv: true }))',
    fails: ['Putting with a lease > the options of a call stay as they are'],
  },
  {
    name: 'reads-the-store-instead-of-the-write',
    find: 'on.range(key).kvs',
    replace: 'this.#store.range(key).kvs',
    fails: [
      'Putting with a lease > in a write, ignoreLease sees what the write has already changed (rule 15)',
      'Putting with a lease > after random puts, deletions, writes and revokes, the lessor and the store agree',
    ],
  },
  {
    name: 'cuts-the-time-to-32-bits',
    find: 'lease.expiry = now + lease.ttl * 1000',
    replace: 'lease.expiry = now + ((lease.ttl * 1000) | 0)',
    fails: [
      'Expiring > a lease of a year lasts a year, also when it is renewed (rules 10 and 12)',
    ],
  },
  {
    name: 'finds-only-a-thousand-leases',
    find: 'return this.leases().filter(',
    replace: 'return this.leases().slice(0, 1000).filter(',
    fails: [
      'Expiring > one client calls again and again, and all others are silent (rules 10 and 13)',
    ],
  },
  {
    name: 'deletes-only-some-hundred-keys',
    find: 'this.#keysOf(id).sort(compareBytes)',
    replace: 'this.#keysOf(id).sort(compareBytes).slice(0, 200)',
    fails: ['Revoking > revoke deletes all keys, however many and however long (rule 7)'],
  },
  {
    name: 'detaches-only-some-hundred-keys',
    find: 'for (const gone of prevKvs)',
    replace: 'for (const gone of prevKvs.slice(0, 200))',
    fails: ['Putting with a lease > a range of many keys leaves its lease as a whole (rule 17)'],
  },
  {
    name: 'cuts-the-time-that-is-left-to-32-bits',
    find: 'now >= this.#find(id).expiry',
    replace: '((this.#find(id).expiry - now) | 0) <= 0',
    fails: ['Expiring > a lease of 30 days has not run out after a day (rule 10)'],
  },
  {
    name: 'takes-an-empty-value-for-no-key',
    find: 'if (!present)',
    replace: 'if (!present?.value)',
    fails: [
      'Putting with a lease > an empty value is a value, and a lease can have a long id (rules 14 and 15)',
    ],
  },
  {
    name: 'cuts-the-lease-of-a-put-to-32-bits',
    find: "    if (key === '') throw new EtcdError('EmptyKey');\n",
    replace: "    if (key === '') throw new EtcdError('EmptyKey');\n    lease |= 0;\n",
    fails: [
      'Putting with a lease > an empty value is a value, and a lease can have a long id (rules 14 and 15)',
    ],
  },
  {
    name: 'looks-for-deleted-keys-in-the-store-instead-of-the-write',
    find: '    const { prevKvs = [], ...response } = on.deleteRange(key, { ...options, prevKv: true });\n    for (const gone of prevKvs)',
    replace:
      '    const found = this.#store.range(key, { rangeEnd: options.rangeEnd }).kvs;\n    const { prevKvs = [], ...response } = on.deleteRange(key, { ...options, prevKv: true });\n    for (const gone of found)',
    fails: [
      'Putting with a lease > a write of several changes follows the same rules (rules 14 and 17)',
    ],
  },
  {
    name: 'takes-a-key-that-begins-alike-for-the-same',
    find: 'on.range(key).kvs',
    replace: "on.range(key, { rangeEnd: key + '\\xff' }).kvs",
    fails: ['Putting with a lease > ignoreLease needs a key that exists (rule 16)'],
  },
  {
    name: 'deletes-short-keys-first',
    find: '.sort(compareBytes)',
    replace: '.sort((a, b) => a.length - b.length || compareBytes(a, b))',
    fails: ['Revoking > the keys are deleted in the order of their bytes (rule 8)'],
  },
  {
    name: 'cuts-the-time-of-a-grant-to-32-bits',
    find: 'now + granted * 1000',
    replace: '(now >>> 0) + granted * 1000',
    fails: [
      'Expiring > now can be the time of a real clock, with 13 digits (rules 4, 10 and 12)',
    ],
  },
  {
    name: 'cuts-the-time-of-a-renewal-to-32-bits',
    find: 'now + lease.ttl * 1000',
    replace: '(now >>> 0) + lease.ttl * 1000',
    fails: [
      'Expiring > now can be the time of a real clock, with 13 digits (rules 4, 10 and 12)',
    ],
  },
  {
    name: 'forgets-a-lease-that-ran-out-long-ago',
    find: 'now >= this.#find(id).expiry',
    replace: 'now >= this.#find(id).expiry && now < this.#find(id).expiry + 3_600_000',
    fails: [
      'Expiring > now can be the time of a real clock, with 13 digits (rules 4, 10 and 12)',
    ],
  },
  {
    name: 'tells-only-100-keys-of-a-lease',
    find: 'keys: this.#keysOf(id) }',
    replace: 'keys: this.#keysOf(id).slice(0, 100) }',
    fails: ['Putting with a lease > a range of many keys leaves its lease as a whole (rule 17)'],
  },
  {
    name: 'takes-false-for-ignore-lease',
    find: 'if (ignoreLease) {',
    replace: 'if (ignoreLease !== undefined) {',
    fails: ['Putting with a lease > ignoreLease: false means the same as no ignoreLease (rule 14)'],
  },
  {
    name: 'skips-a-put-of-the-same-value-and-lease',
    find: '    const response = on.put',
    replace:
      '    const { kvs, revision } = on.range(key);\n    if (lease && kvs[0]?.lease === lease && kvs[0].value === value) return { revision };\n    const response = on.put',
    fails: [
      'Putting with a lease > a put of the same value and lease is a put like any other (rule 14)',
    ],
  },
  {
    name: 'detaches-only-keys-that-the-store-had',
    find: '      txn.deleteRange(key);\n      this.detach(key);',
    replace: '      if (txn.deleteRange(key).deleted > 0) this.detach(key);',
    fails: [
      'Revoking > a lease without keys in the store makes no revision, and is revoked like any other (rules 8 and 9)',
    ],
  },
  {
    name: 'skips-a-renewal-soon-after-the-last',
    find: '    this.#renew(lease, now);\n    return',
    replace:
      '    if (now + lease.ttl * 1000 - lease.expiry >= 100) this.#renew(lease, now);\n    return',
    fails: [
      'Expiring > now can be the time of a real clock, with 13 digits (rules 4, 10 and 12)',
    ],
  },
  {
    name: 'remembers-that-a-lease-existed',
    find: "    if (lease && !this.#leases.has(lease)) throw new EtcdError('LeaseNotFound');\n",
    replace:
      "    const self = this as { known?: number };\n    if (lease && lease !== self.known && !this.#leases.has(lease)) throw new EtcdError('LeaseNotFound');\n    self.known = lease;\n",
    fails: [
      'Putting with a lease > a put with a lease that was revoked is refused, and nothing changes (rule 16)',
    ],
  },
];
