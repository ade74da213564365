import type { Mutant } from '../../../author/mutant.ts';

/** Mistakes that people make with heartbeats, taints and rates. */
export const mutants: Mutant[] = [
  {
    name: 'believes-the-stamp-on-the-node',
    find: 'const first = ready ? now : parseTime(node.metadata!.creationTimestamp!);',
    replace:
      'const first = parseTime(ready?.lastHeartbeatTime ?? node.metadata!.creationTimestamp!);',
    fails: [
      'Heartbeats > the first look at a node that has told of itself is a heartbeat, whatever its stamps say',
    ],
  },
  {
    name: 'a-node-that-is-not-ready-was-heard-of-at-its-creation',
    find: 'const first = ready ? now',
    replace: "const first = ready?.status === 'True' ? now",
    fails: [
      'Heartbeats > the first look at a node that has told of itself is a heartbeat, whatever its stamps say',
    ],
  },
  {
    name: 'a-new-node-was-heard-of-now',
    find: 'const first = ready ? now : parseTime(node.metadata!.creationTimestamp!);',
    replace: 'const first = now;',
    fails: ['Heartbeats > a node without condition Ready was last heard of when it was created'],
  },
  {
    name: 'only-a-later-stamp-is-a-heartbeat',
    find: 'seen && seen.ready?.lastHeartbeatTime !== ready?.lastHeartbeatTime;',
    replace: "seen && (seen.ready?.lastHeartbeatTime ?? '') < (ready?.lastHeartbeatTime ?? '');",
    fails: ['Heartbeats > a stamp that went back is a heartbeat too'],
  },
  {
    name: 'ready-that-comes-is-no-heartbeat',
    find: 'seen && seen.ready?.lastHeartbeatTime !== ready?.lastHeartbeatTime;',
    replace: 'seen?.ready && ready && seen.ready.lastHeartbeatTime !== ready.lastHeartbeatTime;',
    fails: ['Heartbeats > Ready that comes or goes is a heartbeat'],
  },
  {
    name: 'a-change-of-status-is-a-heartbeat',
    find: 'seen && seen.ready?.lastHeartbeatTime !== ready?.lastHeartbeatTime;',
    replace:
      'seen && (seen.ready?.status !== ready?.status || seen.ready?.lastHeartbeatTime !== ready?.lastHeartbeatTime);',
    fails: [
      'Heartbeats > another status with the same stamp is not from the kubelet: no heartbeat',
    ],
  },
  {
    name: 'every-lease-is-a-heartbeat',
    find: 'const renewed = renewTime !== seen?.renewTime;',
    replace: 'const renewed = lease?.spec?.renewTime !== undefined;',
    fails: ['Heartbeats > a Lease that is renewed is a heartbeat, the same Lease again is none'],
  },
  {
    name: 'an-older-lease-counts',
    find: 'const renewTime = laterTime(seen?.renewTime, lease?.spec?.renewTime);',
    replace: 'const renewTime = lease?.spec?.renewTime ?? seen?.renewTime;',
    fails: ['Heartbeats > only a Lease that is later than all before it counts'],
  },
  {
    name: 'forgets-the-lease-when-there-is-none',
    find: 'const renewTime = laterTime(seen?.renewTime, lease?.spec?.renewTime);',
    replace: 'const renewTime = lease && laterTime(seen?.renewTime, lease.spec?.renewTime);',
    fails: ['Heartbeats > no Lease for a while: nothing is forgotten'],
  },
  {
    name: 'leases-do-not-count',
    find: 'return { at: posted || renewed ? now : (seen?.at ?? first), ready, renewTime };',
    replace: 'return { at: posted ? now : (seen?.at ?? first), ready, renewTime };',
    fails: ['Heartbeats > a Lease that is renewed is a heartbeat, the same Lease again is none'],
  },
  {
    name: 'both-kinds-of-heartbeat-are-needed',
    find: 'return { at: posted || renewed ? now : (seen?.at ?? first), ready, renewTime };',
    replace: 'return { at: posted && renewed ? now : (seen?.at ?? first), ready, renewTime };',
    fails: ['Heartbeats > another stamp is a heartbeat, noticed now; the same stamp is none'],
  },
  {
    name: 'compares-with-the-first-look',
    find: 'return { at: posted || renewed ? now : (seen?.at ?? first), ready, renewTime };',
    replace:
      'return { at: posted || renewed ? now : (seen?.at ?? first), ready: seen?.ready ?? ready, renewTime };',
    fails: ['Heartbeats > another stamp is a heartbeat, noticed now; the same stamp is none'],
  },
  {
    name: 'each-look-begins-anew',
    find: 'return { at: posted || renewed ? now : (seen?.at ?? first), ready, renewTime };',
    replace: 'return { at: posted || renewed ? now : first, ready, renewTime };',
    fails: ['Heartbeats > another stamp is a heartbeat, noticed now; the same stamp is none'],
  },
  {
    name: 'grace-of-older-releases',
    find: 'return now - sighting.at > (readyOf(node) ? 50_000 : 60_000);',
    replace: 'return now - sighting.at > (readyOf(node) ? 40_000 : 60_000);',
    fails: ['Heartbeats > a node is silent after more than 50 seconds'],
  },
  {
    name: 'silent-at-the-grace-period',
    find: 'return now - sighting.at > (readyOf(node) ? 50_000 : 60_000);',
    replace: 'return now - sighting.at >= (readyOf(node) ? 50_000 : 60_000);',
    fails: ['Heartbeats > a node is silent after more than 50 seconds'],
  },
  {
    name: 'new-nodes-get-no-more-time',
    find: 'return now - sighting.at > (readyOf(node) ? 50_000 : 60_000);',
    replace: 'return now - sighting.at > 50_000;',
    fails: ['Heartbeats > a node that has never told how it is gets 60 seconds'],
  },
  {
    name: 'compares-the-stamp-with-the-clock',
    find: 'return now - sighting.at > (readyOf(node) ? 50_000 : 60_000);',
    replace:
      'return now - (sighting.renewTime ? parseTime(sighting.renewTime) : sighting.at) > (readyOf(node) ? 50_000 : 60_000);',
    fails: ['Heartbeats > what the clock of the node says is no matter'],
  },
  {
    name: 'unknown-counts-as-ready',
    find: "const notReady = statuses.filter((status) => status !== 'True').length;",
    replace: "const notReady = statuses.filter((status) => status === 'False').length;",
    fails: ['Zones > nobody is ready: full disruption, even of one node'],
  },
  {
    name: 'a-node-without-ready-counts-as-ready',
    find: "const notReady = statuses.filter((status) => status !== 'True').length;",
    replace: "const notReady = statuses.filter((status) => status && status !== 'True').length;",
    fails: ['Zones > only True is ready'],
  },
  {
    name: 'two-bad-nodes-disrupt-a-zone',
    find: 'notReady > 2 &&',
    replace: 'notReady > 1 &&',
    fails: ['Zones > up to two that are not ready disrupt nothing while one is'],
  },
  {
    name: 'more-than-55-percent',
    find: '>= 0.55',
    replace: '> 0.55',
    fails: ['Zones > exactly 55 % is a partial disruption'],
  },
  {
    name: 'small-zones-slow-down-too',
    find: 'statuses.length > 50 ? 0.01 : 0',
    replace: '0.01',
    fails: ['Zones > a partial disruption slows a large zone down and stops a small one'],
  },
  {
    name: 'a-zone-that-is-down-stops',
    find: "if (zoneState(statuses) !== 'PartialDisruption') return 0.1;",
    replace:
      "if (zoneState(statuses) === 'FullDisruption') return 0;\n  if (zoneState(statuses) === 'Normal') return 0.1;",
    fails: [
      'Zones > a zone that is wholly down goes on at the normal rate, as long as another is not',
    ],
  },
  {
    name: 'goes-on-when-all-zones-are-down',
    find: 'cutOff ? 0 : rateOf(each)',
    replace: 'cutOff && !zone ? 0 : rateOf(each)',
    fails: ['Zones > all zones are wholly down: it all stops'],
  },
  {
    name: 'one-zone-that-is-down-stops-all',
    find: "return zoneState([...readyByZone(nodes).values()].flat()) === 'FullDisruption';",
    replace:
      "return [...readyByZone(nodes).values()].some((each) => zoneState(each) === 'FullDisruption');",
    fails: [
      'Zones > a zone that is wholly down goes on at the normal rate, as long as another is not',
    ],
  },
  {
    name: 'an-excluded-node-proves-the-connection',
    find: "return zoneState([...readyByZone(nodes).values()].flat()) === 'FullDisruption';",
    replace: "return nodes.length > 0 && nodes.every((node) => readyOf(node)?.status !== 'True');",
    fails: ['Zones > a node that is excluded counts neither as ready nor as a node'],
  },
  {
    name: 'added-again-goes-to-the-end',
    find: '    this.#names.add(name);',
    replace: '    this.#names.delete(name);\n    this.#names.add(name);',
    fails: ['Rate > they go in the order in which they came, each once'],
  },
  {
    name: 'an-empty-queue-uses-its-turn',
    find: 'if (name === undefined || now < this.#turnAt) return undefined;\n    this.#names.delete(name);\n    this.#turnAt = now + 1000 / this.#rate;\n    return name;',
    replace:
      "if (now < this.#turnAt) return undefined;\n    this.#turnAt = now + 1000 / this.#rate;\n    this.#names.delete(name ?? '');\n    return name;",
    fails: ['Rate > while nobody waits no turn is used up'],
  },
  {
    name: 'turns-add-up',
    find: '    this.#turnAt = now + 1000 / this.#rate;\n    return name;',
    replace: '    this.#turnAt = Math.max(this.#turnAt, 0) + 1000 / this.#rate;\n    return name;',
    fails: ['Rate > the first goes at once, the second 10 seconds later'],
  },
  {
    name: 'the-first-turn-has-to-be-waited-for',
    find: '#turnAt = Number.NEGATIVE_INFINITY;',
    replace: '#turnAt = Number.POSITIVE_INFINITY;',
    fails: ['Rate > the first goes at once, the second 10 seconds later'],
  },
  {
    name: 'the-same-rate-begins-anew',
    find: 'if (perSecond === this.#rate) return;\n',
    replace: '',
    fails: ['Rate > the same rate again changes nothing'],
  },
  {
    name: 'a-new-rate-is-a-new-turn',
    find: 'if (perSecond === 0 || now < this.#turnAt) this.#turnAt = now + 1000 / perSecond;',
    replace: 'this.#turnAt = perSecond === 0 ? Number.POSITIVE_INFINITY : now;',
    fails: ['Rate > another rate while waiting: a full wait begins, by the new rate'],
  },
  {
    name: 'a-new-rate-keeps-the-old-wait',
    find: 'if (perSecond === 0 || now < this.#turnAt) this.#turnAt = now + 1000 / perSecond;',
    replace:
      'if (perSecond === 0 || this.#turnAt === Number.POSITIVE_INFINITY) this.#turnAt = now + 1000 / perSecond;',
    fails: ['Rate > another rate while waiting: a full wait begins, by the new rate'],
  },
  {
    name: 'a-new-rate-always-waits',
    find: 'if (perSecond === 0 || now < this.#turnAt) this.#turnAt = now + 1000 / perSecond;',
    replace: 'this.#turnAt = now + 1000 / perSecond;',
    fails: ['Rate > another rate while a turn is there: it is still there'],
  },
  {
    name: 'rate-0-keeps-the-turn',
    find: 'if (perSecond === 0 || now < this.#turnAt) this.#turnAt = now + 1000 / perSecond;',
    replace: 'if (now < this.#turnAt) this.#turnAt = now + 1000 / perSecond;',
    fails: ['Rate > at rate 0 nobody goes'],
  },
  {
    name: 'gives-taints-without-a-turn',
    find: 'this.#queueOf(zoneOf(node)).add(keyOf(node))',
    replace: 'this.#writer.giveEvictionTaint(node)',
    fails: ['NoExecute taints > one node in 10 seconds gets the taint'],
  },
  {
    name: 'one-queue-for-all-zones',
    find: 'this.#queueOf(zoneOf(node)).add(keyOf(node))',
    replace: "this.#queueOf('').add(keyOf(node))",
    fails: ['NoExecute taints > each zone has its own turns'],
  },
  {
    name: 'each-call-has-new-queues',
    find: '    const cutOff = isCutOff(nodes);\n    for',
    replace: '    const cutOff = isCutOff(nodes);\n    this.#queues.clear();\n    for',
    fails: ['NoExecute taints > one node in 10 seconds gets the taint'],
  },
  {
    name: 'the-rate-never-changes',
    find: 'this.#queueOf(zone).setRate(rate, now);',
    replace: 'this.#queueOf(zone).setRate(rate || 0.1, now);',
    fails: ['NoExecute taints > more than half of a small zone is not ready: nobody gets a taint'],
  },
  {
    name: 'excluded-nodes-get-no-taint',
    find: 'if (!healthy && ready && !tainted) this',
    replace: 'if (!healthy && ready && !tainted && readyByZone([node]).size > 0) this',
    fails: ['NoExecute taints > a node that is excluded gets its taint like any other'],
  },
  {
    name: 'a-node-without-ready-waits-on',
    find: 'if (!healthy && ready && !tainted) this',
    replace: 'if (!healthy && !tainted) this',
    fails: ['NoExecute taints > a node that loses its condition Ready waits no more'],
  },
  {
    name: 'a-node-with-a-taint-waits-on',
    find: '    else this.#stopWaiting(keyOf(node));\n',
    replace: '    else if (healthy || !tainted) this.#stopWaiting(keyOf(node));\n',
    fails: [
      'NoExecute taints > a node that waits and is given the taint by somebody else waits no more',
    ],
  },
  {
    name: 'only-zones-with-a-rate-have-turns',
    find: '    for (const queue of this.#queues.values()) {\n      const name',
    replace:
      '    for (const zone of Object.keys(evictionRates(nodes))) {\n      const queue = this.#queueOf(zone);\n      const name',
    fails: ['NoExecute taints > a zone in which all nodes are excluded has turns, too'],
  },
  {
    name: 'silence-alone-gets-a-taint',
    find: 'if (!healthy && ready && !tainted) this',
    replace: "if (ready === 'Unknown' && !healthy && !tainted) this",
    fails: ['NoExecute taints > one node in 10 seconds gets the taint'],
  },
  {
    name: 'waits-to-exchange-the-taint',
    find: '\n    else if (tainted) this.#writer.giveEvictionTaint(node);',
    replace: '',
    fails: ['NoExecute taints > unreachable and not-ready are exchanged at once, without a turn'],
  },
  {
    name: 'recovery-keeps-the-taint',
    find: 'if (healthy) this.#writer.removeEvictionTaint(node);\n    else if',
    replace: 'if',
    fails: ['NoExecute taints > a node that is back loses the taint at once, and only that'],
  },
  {
    name: 'recovery-leaves-it-waiting',
    find: '    else this.#stopWaiting(keyOf(node));\n',
    replace: '',
    fails: ['NoExecute taints > a node that is back before its turn gets no taint'],
  },
  {
    name: 'takes-no-rate-for-no-connection',
    find: 'const cutOff = isCutOff(nodes);\n    for',
    replace:
      'const cutOff = Object.values(evictionRates(nodes)).every((rate) => rate === 0);\n    for',
    fails: ['NoExecute taints > taints that are there stay when a zone slows down'],
  },
  {
    name: 'keeps-taints-when-cut-off',
    find: "const healthy = cutOff || ready === 'True';",
    replace: "const healthy = ready === 'True';",
    fails: ['NoExecute taints > nobody is ready: no taints, and those that are there go'],
  },
  {
    name: 'keeps-taints-without-ready-when-cut-off',
    find: "const healthy = cutOff || ready === 'True';",
    replace: "const healthy = (cutOff && ready !== undefined) || ready === 'True';",
    fails: [
      'NoExecute taints > nobody is ready: a node without the condition Ready loses its taint, too',
    ],
  },
  {
    name: 'never-removes-a-taint',
    find: 'this.#writer.setTaints(node, withConditionTaints(node));',
    replace:
      '{\n      const wanted = withConditionTaints(node);\n      const isGone = (taint: unknown) => !wanted.includes(taint as (typeof wanted)[number]);\n      this.#writer.setTaints(node, [...wanted, ...(node.spec?.taints ?? []).filter(isGone)]);\n    }',
    fails: ['NoExecute taints > the node comes back in time: nothing was lost but traffic'],
  },
  {
    name: 'forgives-a-silence-of-weeks',
    find: 'return now - sighting.at > (',
    replace: 'return ((now - sighting.at) | 0) > (',
    fails: ['Heartbeats > a node that was silent for weeks is still silent'],
  },
  {
    name: 'rounds-the-share-of-nodes-that-are-not-ready',
    find: 'notReady / statuses.length >= 0.55',
    replace: 'Math.round((100 * notReady) / statuses.length) >= 55',
    fails: ['Zones > exactly 55 % is a partial disruption'],
  },
  {
    name: 'takes-n10-for-n1',
    find: '(each) => keyOf(each) === name',
    replace: "(each) => keyOf(each).startsWith(name ?? '?')",
    fails: ['NoExecute taints > names of nodes can begin or end alike'],
  },
  {
    name: 'only-the-first-zone-slows-down',
    find: 'of Object.entries(evictionRates(nodes)))',
    replace: 'of Object.entries(evictionRates(nodes)).slice(0, 1))',
    fails: ['NoExecute taints > each zone has its own rate'],
  },
  {
    name: 'a-new-transition-time-is-a-heartbeat',
    find: 'seen.ready?.lastHeartbeatTime !== ready?.lastHeartbeatTime',
    replace:
      '(seen.ready?.lastHeartbeatTime !== ready?.lastHeartbeatTime || seen.ready?.lastTransitionTime !== ready?.lastTransitionTime)',
    fails: [
      'Heartbeats > another status with the same stamp is not from the kubelet: no heartbeat',
    ],
  },
  {
    name: 'takes-the-first-condition-for-ready',
    find: 'const ready = readyOf(node);',
    replace: 'const ready = node.status?.conditions?.[0];',
    fails: ['Heartbeats > only the condition Ready counts, wherever it is in the list'],
  },
  {
    name: 'takes-the-last-condition-for-ready',
    find: 'const ready = readyOf(node);',
    replace: 'const ready = node.status?.conditions?.at(-1);',
    fails: ['Heartbeats > only the condition Ready counts, wherever it is in the list'],
  },
  {
    name: 'any-condition-is-a-first-heartbeat',
    find: 'const first = ready ?',
    replace: 'const first = node.status?.conditions?.length ?',
    fails: ['Heartbeats > only the condition Ready counts, wherever it is in the list'],
  },
  {
    name: 'spares-cordoned-nodes',
    find: '    const healthy =',
    replace: '    if (node.spec?.unschedulable) return;\n    const healthy =',
    fails: [
      'NoExecute taints > a node that has other taints, or is cordoned, waits for its turn like all others',
    ],
  },
  {
    name: 'any-no-execute-taint-skips-the-queue',
    find: 'hasEvictionTaint(node);',
    replace: "node.spec?.taints?.some((t) => t.effect === 'NoExecute');",
    fails: [
      'NoExecute taints > a node that has other taints, or is cordoned, waits for its turn like all others',
    ],
  },
  {
    name: 'a-node-waits-under-its-hostname',
    find: 'add(keyOf(node));\n    else',
    replace: "add(node.metadata.labels?.['kubernetes.io/hostname'] ?? keyOf(node));\n    else",
    fails: ['NoExecute taints > a silent node gets the taint, the others do not'],
  },
];
