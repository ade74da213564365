import type { Mutant } from '../../../author/mutant.ts';

/** Mistakes that people make in flow control. */
export const mutants: Mutant[] = [
  {
    name: 'starts-one-too-many',
    find: 'this.#running.size < this.#seats',
    replace: 'this.#running.size <= this.#seats',
    fails: ['Seats > a request waits until a seat is free'],
  },
  {
    name: 'gives-each-level-all-seats',
    find: 'this.#running.size < this.#seats',
    replace: 'level.running < this.#seats',
    fails: ['Seats > all levels use the same seats'],
  },
  {
    name: 'keeps-seats-for-idle-levels',
    find: 'this.#running.size < this.#seats',
    replace:
      'this.#running.size < this.#seats && level.running < (this.#seats * level.shares) / 100',
    fails: ['Seats > a level with few shares can have all seats if it is alone'],
  },
  {
    name: 'leaves-a-started-request-in-its-queue',
    find: 'return queue.shift()!;',
    replace: 'return queue[0]!;',
    fails: ['Seats > a request waits until a seat is free'],
  },
  {
    name: 'returns-nothing-for-a-waiting-request',
    find: '[refuse(takeFromLongest(level))] : []',
    replace: '[refuse(takeFromLongest(level))] : undefined',
    fails: ['Seats > a request waits until a seat is free'],
  },
  {
    name: 'starts-a-request-without-its-id',
    find: "return { id, do: 'start' };",
    replace: "return { id: level.id, do: 'start' };",
    fails: ['Seats > a request waits until a seat is free'],
  },
  {
    name: 'lets-one-more-of-a-flow-wait',
    find: 'queue.length >= level.maxWaitingPerFlow',
    replace: 'queue.length > level.maxWaitingPerFlow',
    fails: ['Refusals > a flow has only so much room'],
  },
  {
    name: 'counts-running-requests-as-waiting',
    find: 'level.waiting > level.maxWaiting ?',
    replace: 'level.waiting + level.running > level.maxWaiting ?',
    fails: ['Refusals > a level has only so much room'],
  },
  {
    name: 'looks-at-the-room-before-the-seats',
    find: 'if (this.#running.size <',
    replace:
      'if (level.waiting >= level.maxWaiting) return [refuse(id)];\n    if (this.#running.size <',
    fails: ['Refusals > a level without room can use a free seat'],
  },
  {
    name: 'gives-retry-after-a-fraction',
    find: "'Retry-After': '1'",
    replace: "'Retry-After': '0.5'",
    fails: ['Refusals > a flow has only so much room'],
  },
  {
    name: 'refuses-with-503',
    find: 'code: 429',
    replace: 'code: 503',
    fails: ['Refusals > a flow has only so much room'],
  },
  {
    name: 'serves-a-level-in-order-of-arrival',
    find: 'const [flow, queue] = level.queues.entries().next().value!;',
    replace: 'const [flow, queue] = [...level.queues].sort((a, b) => a[1][0] - b[1][0])[0];',
    fails: ['Fair to flows > a quiet client does not wait behind a flood'],
  },
  {
    name: 'serves-the-shortest-queue',
    find: 'const [flow, queue] = level.queues.entries().next().value!;',
    replace:
      'const [flow, queue] = [...level.queues].sort((a, b) => a[1].length - b[1].length)[0];',
    fails: ['Fair to flows > a flow that sends more does not get more'],
  },
  {
    name: 'refuses-the-newcomer',
    find: 'b[1].length >= a[1].length',
    replace: 'b[1].at(-1) > a[1].at(-1)',
    fails: ['Fair to flows > a quiet client is not refused in place of a flood'],
  },
  {
    name: 'lets-a-new-flow-count-from-0',
    find: 'const [flow, queue] = level.queues.entries().next().value!;',
    replace:
      'const served = (level.served ??= new Map());\n  const [flow, queue] = [...level.queues].sort((a, b) => (served.get(a[0]) ?? 0) - (served.get(b[0]) ?? 0))[0];\n  served.set(flow, (served.get(flow) ?? 0) + 1);',
    fails: [
      'Fair to flows > a flow saves up nothing while it is idle',
      'Fair to flows > a flow owes nothing for the time when it was alone',
    ],
  },
  {
    name: 'sends-a-flow-to-the-back-on-each-arrival',
    find: 'queue.push(id);',
    replace: 'queue.push(id);\n    level.queues.delete(flow);',
    fails: ['Fair to flows > a flow that sends faster than it is served still gets its turns'],
  },
  {
    name: 'sends-a-flow-to-the-back-when-it-is-full',
    find: 'if (queue.length >= level.maxWaitingPerFlow) return [refuse(id)];',
    replace:
      'if (queue.length >= level.maxWaitingPerFlow) {\n      if (level.queues.delete(flow)) level.queues.set(flow, queue);\n      return [refuse(id)];\n    }',
    fails: ['Fair to flows > a flow that sends faster than it is served still gets its turns'],
  },
  {
    name: 'counts-a-refusal-as-a-turn',
    find: 'if (queue.length === 1) level.queues.delete(flow);',
    replace: 'level.queues.delete(flow);\n  if (queue.length > 1) level.queues.set(flow, queue);',
    fails: ['Fair to flows > a flow that sends faster than it is served still gets its turns'],
  },
  {
    name: 'lets-a-flow-save-up-while-others-compete',
    find: 'const [flow, queue] = level.queues.entries().next().value!;',
    replace:
      'const [flow, queue] = [...level.queues].sort((a, b) => (a[1].turns ?? 0) - (b[1].turns ?? 0))[0];\n  if (level.queues.size > 1) queue.turns = (queue.turns ?? 0) + 1;',
    fails: ['Fair to flows > a flow saves up nothing while other flows compete'],
  },
  {
    name: 'always-prefers-more-shares',
    find: '.sort((a, b) => a.used - b.used)',
    replace: '.sort((a, b) => b.shares - a.shares)',
    fails: ['Fair to levels > the lease of a node gets through a flood'],
  },
  {
    name: 'prefers-the-level-of-nodes-by-name',
    find: '.sort((a, b) => a.used - b.used)',
    replace:
      ".sort((a, b) => (b.name === 'node-high') - (a.name === 'node-high') || a.used - b.used)",
    fails: ['Fair to levels > each level gets through, whatever its name'],
  },
  {
    name: 'gives-a-level-turns-for-each-flow',
    find: 'ms / level.shares',
    replace: 'ms / level.shares / Math.max(1, level.queues.size)',
    fails: ['Fair to levels > it also does if the flood is slow, or has many flow names'],
  },
  {
    name: 'ignores-the-shares',
    find: 'ms / level.shares',
    replace: 'ms',
    fails: ['Fair to levels > busy levels get seats by their shares'],
  },
  {
    name: 'counts-starts-and-not-time',
    find: 'level.running * (now - this.#lastNow)',
    replace: '0',
    fails: ['Fair to levels > slow requests do not win more seats'],
  },
  {
    name: 'looks-only-at-the-seats-held-now',
    find: '.sort((a, b) => a.used - b.used)',
    replace: '.sort((a, b) => a.running / a.shares - b.running / b.shares)',
    fails: ['Fair to levels > busy levels take turns on one seat by their shares'],
  },
  {
    name: 'lets-an-idle-level-save-up',
    find: 'Math.max(0, level.used - least)',
    replace: 'level.used',
    fails: [
      'Fair to levels > a level saves up nothing while it is idle',
      'Fair to levels > a level owes nothing for the time when it was alone',
    ],
  },
  {
    name: 'lets-a-level-save-up-while-others-compete',
    find: 'const level = this.#nextLevel();',
    replace:
      'const busy = this.#levels.filter((it) => it.waiting > 0);\n    const load = (it) => it.running / it.shares;\n    const [level] = busy.sort((a, b) => load(a) - load(b) || (a.turns ?? 0) - (b.turns ?? 0));\n    if (busy.length > 1 && level.running === 0) level.turns = (level.turns ?? 0) + 1 / level.shares;',
    fails: ['Fair to levels > a level saves up nothing while other levels compete'],
  },
  {
    name: 'lets-an-idle-account-go-negative-while-others-compete',
    find: 'Math.max(0, level.used - least)',
    replace:
      'Math.max(this.#levels.filter((it) => it.waiting > 0).length > 1 ? -Infinity : 0, level.used - least)',
    fails: ['Fair to levels > a level saves up nothing while other levels compete'],
  },
  {
    name: 'charges-a-level-for-its-refusals',
    find: 'if (queue.length >= level.maxWaitingPerFlow) return [refuse(id)];',
    replace:
      'if (queue.length >= level.maxWaitingPerFlow) {\n      charge(level, 10);\n      return [refuse(id)];\n    }',
    fails: ['Fair to levels > a level that sends faster than it is served still gets its seats'],
  },
  {
    name: 'charges-nothing-for-instant-requests',
    find: 'charge(level, 1);',
    replace: '',
    fails: ['A bad day > requests can take no time'],
  },
  {
    name: 'remembers-each-flow',
    find: 'queue.push(id);',
    replace: 'queue.push(id);\n    (level.lastSeen ??= new Map()).set(flow, now);',
    fails: ['A bad day > nothing is kept of flows that were served (rule 12)'],
  },
  {
    name: 'keeps-the-empty-queue-of-a-refused-flow',
    find: 'if (queue.length === 1) level.queues.delete(flow);',
    replace: '',
    fails: ['A bad day > nothing is kept of flows that were refused (rule 12)'],
  },
];
