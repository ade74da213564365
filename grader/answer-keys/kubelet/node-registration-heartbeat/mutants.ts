import type { Mutant } from '../../../author/mutant.ts';

/**
 * Common mistakes with node registration and heartbeats, each a single change to the reference
 * solution.
 */
export const mutants: Mutant[] = [
  {
    name: 'every-heartbeat-is-a-transition',
    find: 'if (old?.status !== fresh.status) next',
    replace: 'next',
    fails: ['Conditions > updates only the heartbeat time when the status is unchanged (rule 2)'],
  },
  {
    name: 'a-transition-keeps-its-old-time',
    find: 'if (old?.status !== fresh.status) next',
    replace: 'if (!old) next',
    fails: ['Conditions > updates the transition time when the status changes (rule 2)'],
  },
  {
    name: 'the-condition-moves-to-the-end',
    find: 'return old ? conditions.map((each) => (each === old ? next : each)) : [...conditions, next];',
    replace: 'return [...conditions.filter((each) => each !== old), next];',
    fails: [
      'Conditions > keeps the condition in its position and leaves the others alone (rule 1)',
    ],
  },
  {
    name: 'makes-up-the-time-of-a-transition',
    find: 'if (old?.status !== fresh.status) next',
    replace: 'if (old?.status !== fresh.status || !old.lastTransitionTime) next',
    fails: [
      'Conditions > leaves a missing transition time unset while the status is unchanged (rule 2)',
    ],
  },
  {
    name: 'changes-the-old-condition',
    find: 'const next: NodeCondition = { ...old, ...fresh, lastHeartbeatTime: time };',
    replace:
      'const next: NodeCondition = Object.assign(old ?? {}, fresh, { lastHeartbeatTime: time });',
    fails: ["Conditions > doesn't modify its argument (rule 1)"],
  },
  {
    name: 'pressure-ends-at-once',
    find: 'now - at < pressureTransitionMs',
    replace: 'at === now',
    fails: [
      'Pressure > reports a pressure immediately, and clears it five minutes after it was last seen (rule 3)',
    ],
  },
  {
    name: 'pressure-ends-a-moment-late',
    find: 'now - at < pressureTransitionMs',
    replace: 'now - at <= pressureTransitionMs',
    fails: [
      'Pressure > reports a pressure immediately, and clears it five minutes after it was last seen (rule 3)',
    ],
  },
  {
    name: 'counts-from-the-first-sight',
    find: '{ ...memory, ...Object.fromEntries(seen.map((type) => [type, now])) }',
    replace: '{ ...Object.fromEntries(seen.map((type) => [type, now])), ...memory }',
    fails: ['Pressure > counts from when a pressure was last seen, not first seen (rule 3)'],
  },
  {
    name: 'writes-into-the-memory',
    find: '{ ...memory, ...Object.fromEntries(seen.map((type) => [type, now])) }',
    replace: 'Object.assign(memory, Object.fromEntries(seen.map((type) => [type, now])))',
    fails: ["Pressure > doesn't modify its arguments (rule 4)"],
  },
  {
    name: 'every-heartbeat-is-news',
    find: 'conditions.map(({ lastHeartbeatTime: _, ...each }) => [each.type, each])',
    replace: 'conditions.map((each) => [each.type, each])',
    fails: ['Detecting changes > ignores a later heartbeat time (rule 5)'],
  },
  {
    name: 'takes-no-status-for-an-empty-one',
    find: 'return before === undefined || !deepEqual(comparable(before),',
    replace: 'return !deepEqual(comparable(before ?? {}),',
    fails: [
      'Detecting changes > treats empty and missing as equal, but no previous status as a change (rule 5)',
    ],
  },
  {
    name: 'looks-at-conditions-only',
    find: 'return { ...rest, conditions: Object.fromEntries(byType) };',
    replace: 'return { conditions: Object.fromEntries(byType) };',
    fails: ['Detecting changes > detects a change in any field outside the conditions (rule 5)'],
  },
  {
    name: 'sorts-in-place',
    find: 'const byType = conditions.map(',
    replace: 'const byType = conditions.sort((a, b) => (a.type < b.type ? -1 : 1)).map(',
    fails: ["Detecting changes > doesn't modify its arguments (rule 5)"],
  },
  {
    name: 'does-not-ask-whether-it-may-register',
    find: 'this.#isRegistered = !parts.registerNode;',
    replace: 'this.#isRegistered = false;',
    fails: ['Registering > sends no request with --register-node=false (rule 8)'],
  },
  {
    name: 'registers-every-time',
    find: `this.#isRegistered ||= tryTimes(1, () => this.#createOrUpdate());
    return this.#isRegistered;`,
    replace: 'return this.#isRegistered || tryTimes(1, () => this.#createOrUpdate());',
    fails: ['Registering > does nothing more once the node is registered (rule 8)'],
  },
  {
    name: 'takes-any-refusal-for-an-existing-node',
    find: "if (!isRefusal(error, 'AlreadyExists')) throw error;",
    replace: '',
    fails: [
      'Registering > returns false if the create is rejected, and starts over on the next call (rule 7)',
    ],
  },
  {
    name: 'takes-any-409-for-an-existing-node',
    find: "if (!isRefusal(error, 'AlreadyExists')) throw error;",
    replace: 'if (!(error instanceof ApiError) || error.code !== 409) throw error;',
    fails: [
      'Registering > returns false if the create is rejected, and starts over on the next call (rule 7)',
    ],
  },
  {
    name: 'writes-a-node-that-is-right',
    find: "if (corrected) client.update('nodes', corrected);",
    replace: "client.update('nodes', corrected ?? node);",
    fails: ["Registering > doesn't update a Node that is already correct (rule 6)"],
  },
  {
    name: 'writes-the-status-every-time',
    find: 'if (!isDue && !statusHasChanged(node.status, status)) return;',
    replace: '',
    fails: ['Reporting > writes nothing for five minutes if nothing changes (rule 10)'],
  },
  {
    name: 'never-repeats-itself',
    find: 'if (!isDue && !statusHasChanged(node.status, status)) return;',
    replace: 'if (!statusHasChanged(node.status, status)) return;',
    fails: ['Reporting > writes nothing for five minutes if nothing changes (rule 10)'],
  },
  {
    name: 'waits-for-news-after-a-restart',
    find: '#reportedAt = Number.NEGATIVE_INFINITY;',
    replace: '#reportedAt = Number.POSITIVE_INFINITY;',
    fails: [
      'Reporting > writes on the first call after a restart, even if nothing changed (rule 10)',
    ],
  },
  {
    name: 'counts-a-refused-write',
    find: `client.updateStatus('nodes', { ...node, status });
    this.#reportedAt = now;`,
    replace: `this.#reportedAt = now;
    client.updateStatus('nodes', { ...node, status });`,
    fails: ["Reporting > doesn't count a rejected write as the last write (rule 10)"],
  },
  {
    name: 'writes-over-others',
    find: "client.updateStatus('nodes', { ...node, status });",
    replace: "client.updateStatus('nodes', { metadata: { name: this.#name }, status });",
    fails: [
      "Reporting > rereads after a conflict and keeps the other client's change (rules 10 and 11)",
    ],
  },
  {
    name: 'forgets-the-pressure',
    find: 'this.#memory = memory;',
    replace: '',
    fails: ['Reporting > remembers a pressure between calls (rules 3 and 9)'],
  },
  {
    name: 'forgets-a-pressure-that-it-could-not-report',
    find: `this.#memory = memory;
    return tryTimes(mostTries, () => this.#report(found, pressures, now));`,
    replace: `const isDone = tryTimes(mostTries, () => this.#report(found, pressures, now));
    if (isDone) this.#memory = memory;
    return isDone;`,
    fails: ['Reporting > remembers a pressure even if reporting it failed (rule 9)'],
  },
  {
    name: 'looks-at-the-machine-before-it-registers',
    find: `if (!this.register()) return false;
    const { clock, machine, reservations } = this.#parts;
    const found = machine();`,
    replace: `const { clock, machine, reservations } = this.#parts;
    const found = machine();
    if (!this.register()) return false;`,
    fails: ['Reporting > sends nothing more if registration fails (rule 9)'],
  },
  {
    name: 'keeps-old-addresses',
    find: 'addresses: [...machine.addresses],',
    replace:
      'addresses: machine.addresses.length > 0 ? [...machine.addresses] : (old?.addresses ?? []),',
    fails: ['Reporting > keeps what others wrote, but drops old addresses (rule 10)'],
  },
  {
    name: 'tries-once',
    find: 'return tryTimes(mostTries, () => this.#report(found, pressures, now));',
    replace: 'return tryTimes(1, () => this.#report(found, pressures, now));',
    fails: ['Reporting > gives up after five rejected writes (rule 11)'],
  },
  {
    name: 'registers-a-deleted-node-again',
    find: `    const node = client.get('nodes', '', this.#name);
    const status =`,
    replace: `    this.#isRegistered = !this.#parts.registerNode;
    const node = client.get('nodes', '', this.#name);
    this.#isRegistered = true;
    const status =`,
    fails: [
      'Reporting > tries five times to read a deleted Node, and never recreates it (rules 8 and 11)',
    ],
  },
  {
    name: 'takes-a-deleted-node-for-an-answer',
    find: `    const node = client.get('nodes', '', this.#name);
    const status =`,
    replace: `    if (client.list('nodes').items.length === 0) return;
    const node = client.get('nodes', '', this.#name);
    const status =`,
    fails: [
      'Reporting > tries five times to read a deleted Node, and never recreates it (rules 8 and 11)',
    ],
  },
  {
    name: 'reads-the-lease-every-time',
    find: 'this.#lease ?? this.#readLease()',
    replace: 'this.#readLease()',
    fails: ['The Lease > renews the Lease without reading it (rule 13)'],
  },
  {
    name: 'keeps-what-it-has-sent',
    find: "this.#lease = client.update('leases', { ...known, spec });",
    replace: `client.update('leases', { ...known, spec });
      this.#lease = { ...known, spec };`,
    fails: ['The Lease > renews the Lease without reading it (rule 13)'],
  },
  {
    name: 'a-lease-without-a-fraction',
    find: 'renewTime: formatMicroTime(clock.now()) };',
    replace: 'renewTime: formatTime(clock.now()) };',
    fails: ['The Lease > renews the Lease without reading it (rule 13)'],
  },
  {
    name: 'keeps-a-stale-lease',
    find: 'this.#lease = undefined;',
    replace: 'this.#lease = known;',
    fails: ['The Lease > rereads the Lease if another client changed it (rule 14)'],
  },
  {
    name: 'gives-up-a-lease-at-once',
    find: 'return tryTimes(mostTries, () => this.#renewOrCreate());',
    replace: 'return tryTimes(1, () => this.#renewOrCreate());',
    fails: ['The Lease > gives up after five rejected updates, whatever the reason (rule 14)'],
  },
  {
    name: 'sends-a-refused-create-again',
    find: "this.#lease = client.create('leases', newLease(node, clock.now()));",
    replace: `tryTimes(mostTries, () => {
        this.#lease = client.create('leases', newLease(node, clock.now()));
      });`,
    fails: ['The Lease > reads before retrying a rejected create (rule 14)'],
  },
  {
    name: 'replaces-a-type-that-begins-alike',
    find: 'conditions.find(({ type }) => type === fresh.type)',
    replace: 'conditions.find(({ type }) => type.startsWith(fresh.type))',
    fails: ['Conditions > appends a new condition (rules 1 and 2)'],
  },
  {
    name: 'new-addresses-are-no-news',
    find: 'function comparable({ conditions = [], ...rest }: NodeStatus): object {',
    replace:
      'function comparable({ conditions = [], addresses: _, ...rest }: NodeStatus): object {',
    fails: ['Detecting changes > detects a change in any field outside the conditions (rule 5)'],
  },
  {
    name: 'keeps-times-in-32-bits',
    find: 'now - at < pressureTransitionMs',
    replace: '(now | 0) - (at | 0) < pressureTransitionMs',
    fails: ['Pressure > clears a pressure on any day of the year (rule 3)'],
  },
  {
    name: 'does-not-tell-unknown-from-false',
    find: 'if (old?.status !== fresh.status)',
    replace: "if (!old || (old.status === 'True') !== (fresh.status === 'True'))",
    fails: ['Conditions > updates the transition time when the status changes (rule 2)'],
  },
  {
    name: 'gives-the-lease-to-a-node-that-is-gone',
    find: "const node = client.get('nodes', '', this.#name);\n      this.#lease",
    replace:
      "const node = ((this as any).owner ??= client.get('nodes', '', this.#name));\n      this.#lease",
    fails: ['The Lease > makes the current Node the owner, even if it was recreated (rule 12)'],
  },
];
