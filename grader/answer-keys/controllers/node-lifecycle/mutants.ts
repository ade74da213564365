import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in handling heartbeats, taints and rate limits. */
export const mutants: Mutant[] = [
  {
    name: 'believes-the-stamp-on-the-node',
    find: 'const first = ready ? now : parseTime(node.metadata!.creationTimestamp!);',
    replace:
      'const first = parseTime(ready?.lastHeartbeatTime ?? node.metadata!.creationTimestamp!);',
    fails: [
      'Heartbeats > counts the first observation of a node that has reported as a heartbeat, whatever its timestamps',
    ],
  },
  {
    name: 'a-node-that-is-not-ready-was-heard-of-at-its-creation',
    find: 'const first = ready ? now',
    replace: "const first = ready?.status === 'True' ? now",
    fails: [
      'Heartbeats > counts the first observation of a node that has reported as a heartbeat, whatever its timestamps',
    ],
  },
  {
    name: 'a-new-node-was-heard-of-now',
    find: 'const first = ready ? now : parseTime(node.metadata!.creationTimestamp!);',
    replace: 'const first = now;',
    fails: ['Heartbeats > falls back to the creation time for a node with no Ready condition'],
  },
  {
    name: 'only-a-later-stamp-is-a-heartbeat',
    find: 'seen && seen.ready?.lastHeartbeatTime !== ready?.lastHeartbeatTime;',
    replace: "seen && (seen.ready?.lastHeartbeatTime ?? '') < (ready?.lastHeartbeatTime ?? '');",
    fails: ['Heartbeats > counts a timestamp that moved backward as a heartbeat'],
  },
  {
    name: 'ready-that-comes-is-no-heartbeat',
    find: 'seen && seen.ready?.lastHeartbeatTime !== ready?.lastHeartbeatTime;',
    replace: 'seen?.ready && ready && seen.ready.lastHeartbeatTime !== ready.lastHeartbeatTime;',
    fails: ['Heartbeats > counts Ready appearing or disappearing as a heartbeat'],
  },
  {
    name: 'a-change-of-status-is-a-heartbeat',
    find: 'seen && seen.ready?.lastHeartbeatTime !== ready?.lastHeartbeatTime;',
    replace:
      'seen && (seen.ready?.status !== ready?.status || seen.ready?.lastHeartbeatTime !== ready?.lastHeartbeatTime);',
    fails: [
      "Heartbeats > ignores a new status with the same timestamp, since the kubelet didn't write it",
    ],
  },
  {
    name: 'every-lease-is-a-heartbeat',
    find: 'const renewed = renewTime !== seen?.renewTime;',
    replace: 'const renewed = lease?.spec?.renewTime !== undefined;',
    fails: ['Heartbeats > counts a renewed Lease as a heartbeat, but not an unchanged one'],
  },
  {
    name: 'an-older-lease-counts',
    find: 'const renewTime = laterTime(seen?.renewTime, lease?.spec?.renewTime);',
    replace: 'const renewTime = lease?.spec?.renewTime ?? seen?.renewTime;',
    fails: ['Heartbeats > counts a Lease only if its renewTime is later than all previous ones'],
  },
  {
    name: 'forgets-the-lease-when-there-is-none',
    find: 'const renewTime = laterTime(seen?.renewTime, lease?.spec?.renewTime);',
    replace: 'const renewTime = lease && laterTime(seen?.renewTime, lease.spec?.renewTime);',
    fails: ['Heartbeats > remembers the renewTime while the Lease is missing'],
  },
  {
    name: 'leases-do-not-count',
    find: 'return { at: posted || renewed ? now : (seen?.at ?? first), ready, renewTime };',
    replace: 'return { at: posted ? now : (seen?.at ?? first), ready, renewTime };',
    fails: ['Heartbeats > counts a renewed Lease as a heartbeat, but not an unchanged one'],
  },
  {
    name: 'both-kinds-of-heartbeat-are-needed',
    find: 'return { at: posted || renewed ? now : (seen?.at ?? first), ready, renewTime };',
    replace: 'return { at: posted && renewed ? now : (seen?.at ?? first), ready, renewTime };',
    fails: [
      'Heartbeats > records a changed timestamp as a heartbeat now, and ignores an unchanged one',
    ],
  },
  {
    name: 'compares-with-the-first-look',
    find: 'return { at: posted || renewed ? now : (seen?.at ?? first), ready, renewTime };',
    replace:
      'return { at: posted || renewed ? now : (seen?.at ?? first), ready: seen?.ready ?? ready, renewTime };',
    fails: [
      'Heartbeats > records a changed timestamp as a heartbeat now, and ignores an unchanged one',
    ],
  },
  {
    name: 'each-look-begins-anew',
    find: 'return { at: posted || renewed ? now : (seen?.at ?? first), ready, renewTime };',
    replace: 'return { at: posted || renewed ? now : first, ready, renewTime };',
    fails: [
      'Heartbeats > records a changed timestamp as a heartbeat now, and ignores an unchanged one',
    ],
  },
  {
    name: 'grace-of-older-releases',
    find: 'return now - sighting.at > (readyOf(node) ? 50_000 : 60_000);',
    replace: 'return now - sighting.at > (readyOf(node) ? 40_000 : 60_000);',
    fails: ['Heartbeats > considers a node silent after more than 50 seconds'],
  },
  {
    name: 'silent-at-the-grace-period',
    find: 'return now - sighting.at > (readyOf(node) ? 50_000 : 60_000);',
    replace: 'return now - sighting.at >= (readyOf(node) ? 50_000 : 60_000);',
    fails: ['Heartbeats > considers a node silent after more than 50 seconds'],
  },
  {
    name: 'new-nodes-get-no-more-time',
    find: 'return now - sighting.at > (readyOf(node) ? 50_000 : 60_000);',
    replace: 'return now - sighting.at > 50_000;',
    fails: ['Heartbeats > gives a node that has never reported 60 seconds'],
  },
  {
    name: 'compares-the-stamp-with-the-clock',
    find: 'return now - sighting.at > (readyOf(node) ? 50_000 : 60_000);',
    replace:
      'return now - (sighting.renewTime ? parseTime(sighting.renewTime) : sighting.at) > (readyOf(node) ? 50_000 : 60_000);',
    fails: ["Heartbeats > ignores what the node's clock says"],
  },
  {
    name: 'unknown-counts-as-ready',
    find: "const notReady = statuses.filter((status) => status !== 'True').length;",
    replace: "const notReady = statuses.filter((status) => status === 'False').length;",
    fails: ['Zones > reports FullDisruption when no node is ready, even in a one-node zone'],
  },
  {
    name: 'a-node-without-ready-counts-as-ready',
    find: "const notReady = statuses.filter((status) => status !== 'True').length;",
    replace: "const notReady = statuses.filter((status) => status && status !== 'True').length;",
    fails: ['Zones > counts only True as ready'],
  },
  {
    name: 'two-bad-nodes-disrupt-a-zone',
    find: 'notReady > 2 &&',
    replace: 'notReady > 1 &&',
    fails: ['Zones > reports Normal with up to two unready nodes, as long as one is ready'],
  },
  {
    name: 'more-than-55-percent',
    find: '>= 0.55',
    replace: '> 0.55',
    fails: ['Zones > reports PartialDisruption at exactly 55%'],
  },
  {
    name: 'small-zones-slow-down-too',
    find: 'statuses.length > 50 ? 0.01 : 0',
    replace: '0.01',
    fails: ['Zones > slows a large zone and stops a small one during a partial disruption'],
  },
  {
    name: 'a-zone-that-is-down-stops',
    find: "if (zoneState(statuses) !== 'PartialDisruption') return 0.1;",
    replace:
      "if (zoneState(statuses) === 'FullDisruption') return 0;\n  if (zoneState(statuses) === 'Normal') return 0.1;",
    fails: [
      "Zones > keeps the normal rate in a zone that is completely down, as long as another isn't",
    ],
  },
  {
    name: 'goes-on-when-all-zones-are-down',
    find: 'cutOff ? 0 : rateOf(each)',
    replace: 'cutOff && !zone ? 0 : rateOf(each)',
    fails: ['Zones > sets every rate to 0 when all zones are completely down'],
  },
  {
    name: 'one-zone-that-is-down-stops-all',
    find: "return zoneState([...readyByZone(nodes).values()].flat()) === 'FullDisruption';",
    replace:
      "return [...readyByZone(nodes).values()].some((each) => zoneState(each) === 'FullDisruption');",
    fails: [
      "Zones > keeps the normal rate in a zone that is completely down, as long as another isn't",
    ],
  },
  {
    name: 'an-excluded-node-proves-the-connection',
    find: "return zoneState([...readyByZone(nodes).values()].flat()) === 'FullDisruption';",
    replace: "return nodes.length > 0 && nodes.every((node) => readyOf(node)?.status !== 'True');",
    fails: ["Zones > doesn't count an excluded node as ready, or toward the zone's size"],
  },
  {
    name: 'added-again-goes-to-the-end',
    find: '    this.#names.add(name);',
    replace: '    this.#names.delete(name);\n    this.#names.add(name);',
    fails: ['Rate limiting > releases names in the order they were added, once each'],
  },
  {
    name: 'an-empty-queue-uses-its-turn',
    find: 'if (name === undefined || now < this.#turnAt) return undefined;\n    this.#names.delete(name);\n    this.#turnAt = now + 1000 / this.#rate;\n    return name;',
    replace:
      "if (now < this.#turnAt) return undefined;\n    this.#turnAt = now + 1000 / this.#rate;\n    this.#names.delete(name ?? '');\n    return name;",
    fails: ["Rate limiting > doesn't use up a turn while no name is waiting"],
  },
  {
    name: 'turns-add-up',
    find: '    this.#turnAt = now + 1000 / this.#rate;\n    return name;',
    replace: '    this.#turnAt = Math.max(this.#turnAt, 0) + 1000 / this.#rate;\n    return name;',
    fails: ['Rate limiting > releases the first name immediately and the second 10 seconds later'],
  },
  {
    name: 'the-first-turn-has-to-be-waited-for',
    find: '#turnAt = Number.NEGATIVE_INFINITY;',
    replace: '#turnAt = Number.POSITIVE_INFINITY;',
    fails: ['Rate limiting > releases the first name immediately and the second 10 seconds later'],
  },
  {
    name: 'the-same-rate-begins-anew',
    find: 'if (perSecond === this.#rate) return;\n',
    replace: '',
    fails: ['Rate limiting > ignores setRate with the same rate'],
  },
  {
    name: 'a-new-rate-is-a-new-turn',
    find: 'if (perSecond === 0 || now < this.#turnAt) this.#turnAt = now + 1000 / perSecond;',
    replace: 'this.#turnAt = perSecond === 0 ? Number.POSITIVE_INFINITY : now;',
    fails: [
      'Rate limiting > restarts the wait at the new rate when the rate changes between turns',
    ],
  },
  {
    name: 'a-new-rate-keeps-the-old-wait',
    find: 'if (perSecond === 0 || now < this.#turnAt) this.#turnAt = now + 1000 / perSecond;',
    replace:
      'if (perSecond === 0 || this.#turnAt === Number.POSITIVE_INFINITY) this.#turnAt = now + 1000 / perSecond;',
    fails: [
      'Rate limiting > restarts the wait at the new rate when the rate changes between turns',
    ],
  },
  {
    name: 'a-new-rate-always-waits',
    find: 'if (perSecond === 0 || now < this.#turnAt) this.#turnAt = now + 1000 / perSecond;',
    replace: 'this.#turnAt = now + 1000 / perSecond;',
    fails: ['Rate limiting > keeps an available turn when the rate changes'],
  },
  {
    name: 'rate-0-keeps-the-turn',
    find: 'if (perSecond === 0 || now < this.#turnAt) this.#turnAt = now + 1000 / perSecond;',
    replace: 'if (now < this.#turnAt) this.#turnAt = now + 1000 / perSecond;',
    fails: ['Rate limiting > releases nothing at rate 0'],
  },
  {
    name: 'gives-taints-without-a-turn',
    find: 'this.#queueOf(zoneOf(node)).add(keyOf(node))',
    replace: 'this.#writer.giveEvictionTaint(node)',
    fails: ['NoExecute taints > taints one node every 10 seconds'],
  },
  {
    name: 'one-queue-for-all-zones',
    find: 'this.#queueOf(zoneOf(node)).add(keyOf(node))',
    replace: "this.#queueOf('').add(keyOf(node))",
    fails: ['NoExecute taints > gives each zone its own turns'],
  },
  {
    name: 'each-call-has-new-queues',
    find: '    const cutOff = isCutOff(nodes);\n    for',
    replace: '    const cutOff = isCutOff(nodes);\n    this.#queues.clear();\n    for',
    fails: ['NoExecute taints > taints one node every 10 seconds'],
  },
  {
    name: 'the-rate-never-changes',
    find: 'this.#queueOf(zone).setRate(rate, now);',
    replace: 'this.#queueOf(zone).setRate(rate || 0.1, now);',
    fails: ["NoExecute taints > taints no nodes when more than half of a small zone isn't ready"],
  },
  {
    name: 'excluded-nodes-get-no-taint',
    find: 'if (!healthy && ready && !tainted) this',
    replace: 'if (!healthy && ready && !tainted && readyByZone([node]).size > 0) this',
    fails: ['NoExecute taints > taints an excluded node like any other'],
  },
  {
    name: 'a-node-without-ready-waits-on',
    find: 'if (!healthy && ready && !tainted) this',
    replace: 'if (!healthy && !tainted) this',
    fails: ['NoExecute taints > dequeues a node that loses its Ready condition'],
  },
  {
    name: 'a-node-with-a-taint-waits-on',
    find: '    else this.#stopWaiting(keyOf(node));\n',
    replace: '    else if (healthy || !tainted) this.#stopWaiting(keyOf(node));\n',
    fails: ['NoExecute taints > dequeues a waiting node that someone else taints'],
  },
  {
    name: 'only-zones-with-a-rate-have-turns',
    find: '    for (const queue of this.#queues.values()) {\n      const name',
    replace:
      '    for (const zone of Object.keys(evictionRates(nodes))) {\n      const queue = this.#queueOf(zone);\n      const name',
    fails: ['NoExecute taints > hands out turns in a zone where every node is excluded'],
  },
  {
    name: 'silence-alone-gets-a-taint',
    find: 'if (!healthy && ready && !tainted) this',
    replace: "if (ready === 'Unknown' && !healthy && !tainted) this",
    fails: ['NoExecute taints > taints one node every 10 seconds'],
  },
  {
    name: 'waits-to-exchange-the-taint',
    find: '\n    else if (tainted) this.#writer.giveEvictionTaint(node);',
    replace: '',
    fails: ['NoExecute taints > swaps unreachable and not-ready immediately, without using a turn'],
  },
  {
    name: 'recovery-keeps-the-taint',
    find: 'if (healthy) this.#writer.removeEvictionTaint(node);\n    else if',
    replace: 'if',
    fails: [
      'NoExecute taints > immediately removes the eviction taint, and no other, from a node that recovers',
    ],
  },
  {
    name: 'recovery-leaves-it-waiting',
    find: '    else this.#stopWaiting(keyOf(node));\n',
    replace: '',
    fails: ["NoExecute taints > doesn't taint a node that recovers before its turn"],
  },
  {
    name: 'takes-no-rate-for-no-connection',
    find: 'const cutOff = isCutOff(nodes);\n    for',
    replace:
      'const cutOff = Object.values(evictionRates(nodes)).every((rate) => rate === 0);\n    for',
    fails: ["NoExecute taints > keeps existing taints when a zone's rate drops"],
  },
  {
    name: 'keeps-taints-when-cut-off',
    find: "const healthy = cutOff || ready === 'True';",
    replace: "const healthy = ready === 'True';",
    fails: ['NoExecute taints > adds no taints and removes existing ones when no node is ready'],
  },
  {
    name: 'keeps-taints-without-ready-when-cut-off',
    find: "const healthy = cutOff || ready === 'True';",
    replace: "const healthy = (cutOff && ready !== undefined) || ready === 'True';",
    fails: [
      'NoExecute taints > also untaints a node with no Ready condition when no node is ready',
    ],
  },
  {
    name: 'never-removes-a-taint',
    find: 'this.#writer.setTaints(node, withConditionTaints(node));',
    replace:
      '{\n      const wanted = withConditionTaints(node);\n      const isGone = (taint: unknown) => !wanted.includes(taint as (typeof wanted)[number]);\n      this.#writer.setTaints(node, [...wanted, ...(node.spec?.taints ?? []).filter(isGone)]);\n    }',
    fails: ['NoExecute taints > scenario: a node recovers in time and loses nothing but traffic'],
  },
  {
    name: 'forgives-a-silence-of-weeks',
    find: 'return now - sighting.at > (',
    replace: 'return ((now - sighting.at) | 0) > (',
    fails: ['Heartbeats > still considers a node silent after weeks'],
  },
  {
    name: 'rounds-the-share-of-nodes-that-are-not-ready',
    find: 'notReady / statuses.length >= 0.55',
    replace: 'Math.round((100 * notReady) / statuses.length) >= 55',
    fails: ['Zones > reports PartialDisruption at exactly 55%'],
  },
  {
    name: 'takes-n10-for-n1',
    find: '(each) => keyOf(each) === name',
    replace: "(each) => keyOf(each).startsWith(name ?? '?')",
    fails: ['NoExecute taints > distinguishes node names that share a prefix or suffix'],
  },
  {
    name: 'only-the-first-zone-slows-down',
    find: 'of Object.entries(evictionRates(nodes)))',
    replace: 'of Object.entries(evictionRates(nodes)).slice(0, 1))',
    fails: ['NoExecute taints > gives each zone its own rate'],
  },
  {
    name: 'a-new-transition-time-is-a-heartbeat',
    find: 'seen.ready?.lastHeartbeatTime !== ready?.lastHeartbeatTime',
    replace:
      '(seen.ready?.lastHeartbeatTime !== ready?.lastHeartbeatTime || seen.ready?.lastTransitionTime !== ready?.lastTransitionTime)',
    fails: [
      "Heartbeats > ignores a new status with the same timestamp, since the kubelet didn't write it",
    ],
  },
  {
    name: 'takes-the-first-condition-for-ready',
    find: 'const ready = readyOf(node);',
    replace: 'const ready = node.status?.conditions?.[0];',
    fails: ['Heartbeats > looks only at the Ready condition, wherever it is in the array'],
  },
  {
    name: 'takes-the-last-condition-for-ready',
    find: 'const ready = readyOf(node);',
    replace: 'const ready = node.status?.conditions?.at(-1);',
    fails: ['Heartbeats > looks only at the Ready condition, wherever it is in the array'],
  },
  {
    name: 'any-condition-is-a-first-heartbeat',
    find: 'const first = ready ?',
    replace: 'const first = node.status?.conditions?.length ?',
    fails: ['Heartbeats > looks only at the Ready condition, wherever it is in the array'],
  },
  {
    name: 'spares-cordoned-nodes',
    find: '    const healthy =',
    replace: '    if (node.spec?.unschedulable) return;\n    const healthy =',
    fails: [
      'NoExecute taints > makes a node that is cordoned or has other taints wait its turn like any other',
    ],
  },
  {
    name: 'any-no-execute-taint-skips-the-queue',
    find: 'hasEvictionTaint(node);',
    replace: "node.spec?.taints?.some((t) => t.effect === 'NoExecute');",
    fails: [
      'NoExecute taints > makes a node that is cordoned or has other taints wait its turn like any other',
    ],
  },
  {
    name: 'a-node-waits-under-its-hostname',
    find: 'add(keyOf(node));\n    else',
    replace: "add(node.metadata.labels?.['kubernetes.io/hostname'] ?? keyOf(node));\n    else",
    fails: ['NoExecute taints > taints a silent node and leaves the others alone'],
  },
];
