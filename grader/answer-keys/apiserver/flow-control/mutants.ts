import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in flow control. */
export const mutants: Mutant[] = [
  {
    name: 'starts-one-too-many',
    find: 'this.#running.size < this.#seats',
    replace: 'this.#running.size <= this.#seats',
    fails: ['Seats > queues a request until a seat is free'],
  },
  {
    name: 'gives-each-level-all-seats',
    find: 'this.#running.size < this.#seats',
    replace: 'level.running < this.#seats',
    fails: ['Seats > shares the same seats among all levels'],
  },
  {
    name: 'keeps-seats-for-idle-levels',
    find: 'this.#running.size < this.#seats',
    replace:
      'this.#running.size < this.#seats && level.running < (this.#seats * level.shares) / 100',
    fails: ['Seats > gives every seat to a lone level, even if it has few shares'],
  },
  {
    name: 'leaves-a-started-request-in-its-queue',
    find: 'return queue.shift()!;',
    replace: 'return queue[0]!;',
    fails: ['Seats > queues a request until a seat is free'],
  },
  {
    name: 'returns-nothing-for-a-waiting-request',
    find: '[reject(takeFromLongest(level))] : []',
    replace: '[reject(takeFromLongest(level))] : undefined',
    fails: ['Seats > queues a request until a seat is free'],
  },
  {
    name: 'starts-a-request-without-its-id',
    find: "return { id, do: 'start' };",
    replace: "return { id: level.id, do: 'start' };",
    fails: ['Seats > queues a request until a seat is free'],
  },
  {
    name: 'lets-one-more-of-a-flow-wait',
    find: 'queue.length >= level.maxWaitingPerFlow',
    replace: 'queue.length > level.maxWaitingPerFlow',
    fails: ['Queue limits > limits the waiting requests per flow'],
  },
  {
    name: 'counts-running-requests-as-waiting',
    find: 'level.waiting > level.maxWaiting ?',
    replace: 'level.waiting + level.running > level.maxWaiting ?',
    fails: ['Queue limits > limits the waiting requests per level'],
  },
  {
    name: 'looks-at-the-room-before-the-seats',
    find: 'if (this.#running.size <',
    replace:
      'if (level.waiting >= level.maxWaiting) return [reject(id)];\n    if (this.#running.size <',
    fails: ['Queue limits > gives a free seat to a level that has no room to wait'],
  },
  {
    name: 'gives-retry-after-a-fraction',
    find: "'Retry-After': '1'",
    replace: "'Retry-After': '0.5'",
    fails: ['Queue limits > limits the waiting requests per flow'],
  },
  {
    name: 'refuses-with-503',
    find: 'code: 429',
    replace: 'code: 503',
    fails: ['Queue limits > limits the waiting requests per flow'],
  },
  {
    name: 'serves-a-level-in-order-of-arrival',
    find: 'const [flow, queue] = level.queues.entries().next().value!;',
    replace: 'const [flow, queue] = [...level.queues].sort((a, b) => a[1][0] - b[1][0])[0];',
    fails: ["Fairness between flows > doesn't make a quiet client wait behind a flood"],
  },
  {
    name: 'serves-the-shortest-queue',
    find: 'const [flow, queue] = level.queues.entries().next().value!;',
    replace:
      'const [flow, queue] = [...level.queues].sort((a, b) => a[1].length - b[1].length)[0];',
    fails: ["Fairness between flows > doesn't reward a flow for sending more"],
  },
  {
    name: 'refuses-the-newcomer',
    find: 'b[1].length >= a[1].length',
    replace: 'b[1].at(-1) > a[1].at(-1)',
    fails: ["Fairness between flows > doesn't reject a quiet client instead of a flood"],
  },
  {
    name: 'lets-a-new-flow-count-from-0',
    find: 'const [flow, queue] = level.queues.entries().next().value!;',
    replace:
      'const served = (level.served ??= new Map());\n  const [flow, queue] = [...level.queues].sort((a, b) => (served.get(a[0]) ?? 0) - (served.get(b[0]) ?? 0))[0];\n  served.set(flow, (served.get(flow) ?? 0) + 1);',
    fails: [
      "Fairness between flows > doesn't let an idle flow save up turns",
      "Fairness between flows > doesn't penalize a flow for the time it was alone",
    ],
  },
  {
    name: 'sends-a-flow-to-the-back-on-each-arrival',
    find: 'queue.push(id);',
    replace: 'queue.push(id);\n    level.queues.delete(flow);',
    fails: ["Fairness between flows > keeps serving a flow that sends faster than it's served"],
  },
  {
    name: 'sends-a-flow-to-the-back-when-it-is-full',
    find: 'if (queue.length >= level.maxWaitingPerFlow) return [reject(id)];',
    replace:
      'if (queue.length >= level.maxWaitingPerFlow) {\n      if (level.queues.delete(flow)) level.queues.set(flow, queue);\n      return [reject(id)];\n    }',
    fails: ["Fairness between flows > keeps serving a flow that sends faster than it's served"],
  },
  {
    name: 'counts-a-refusal-as-a-turn',
    find: 'if (queue.length === 1) level.queues.delete(flow);',
    replace: 'level.queues.delete(flow);\n  if (queue.length > 1) level.queues.set(flow, queue);',
    fails: ["Fairness between flows > keeps serving a flow that sends faster than it's served"],
  },
  {
    name: 'lets-a-flow-save-up-while-others-compete',
    find: 'const [flow, queue] = level.queues.entries().next().value!;',
    replace:
      'const [flow, queue] = [...level.queues].sort((a, b) => (a[1].turns ?? 0) - (b[1].turns ?? 0))[0];\n  if (level.queues.size > 1) queue.turns = (queue.turns ?? 0) + 1;',
    fails: ["Fairness between flows > doesn't let a flow save up turns while other flows compete"],
  },
  {
    name: 'always-prefers-more-shares',
    find: '.sort((a, b) => a.used - b.used)',
    replace: '.sort((a, b) => b.shares - a.shares)',
    fails: ["Fairness between levels > gets a node's lease through a flood"],
  },
  {
    name: 'prefers-the-level-of-nodes-by-name',
    find: '.sort((a, b) => a.used - b.used)',
    replace:
      ".sort((a, b) => (b.name === 'node-high') - (a.name === 'node-high') || a.used - b.used)",
    fails: ['Fairness between levels > serves every level, whatever its name'],
  },
  {
    name: 'gives-a-level-turns-for-each-flow',
    find: 'ms / level.shares',
    replace: 'ms / level.shares / Math.max(1, level.queues.size)',
    fails: [
      "Fairness between levels > gets a lease through a flood that's slow or has many flow names",
    ],
  },
  {
    name: 'ignores-the-shares',
    find: 'ms / level.shares',
    replace: 'ms',
    fails: ['Fairness between levels > divides seats among busy levels by their shares'],
  },
  {
    name: 'counts-starts-and-not-time',
    find: 'level.running * (now - this.#lastNow)',
    replace: '0',
    fails: ["Fairness between levels > doesn't give slow requests more seats"],
  },
  {
    name: 'looks-only-at-the-seats-held-now',
    find: '.sort((a, b) => a.used - b.used)',
    replace: '.sort((a, b) => a.running / a.shares - b.running / b.shares)',
    fails: ['Fairness between levels > divides a single seat among busy levels by their shares'],
  },
  {
    name: 'lets-an-idle-level-save-up',
    find: 'Math.max(0, level.used - minUsed)',
    replace: 'level.used',
    fails: [
      "Fairness between levels > doesn't let an idle level save up turns",
      "Fairness between levels > doesn't penalize a level for the time it was alone",
    ],
  },
  {
    name: 'lets-a-level-save-up-while-others-compete',
    find: 'const level = this.#nextLevel();',
    replace:
      'const busy = this.#levels.filter((it) => it.waiting > 0);\n    const load = (it) => it.running / it.shares;\n    const [level] = busy.sort((a, b) => load(a) - load(b) || (a.turns ?? 0) - (b.turns ?? 0));\n    if (busy.length > 1 && level.running === 0) level.turns = (level.turns ?? 0) + 1 / level.shares;',
    fails: [
      "Fairness between levels > doesn't let a level save up turns while other levels compete",
    ],
  },
  {
    name: 'lets-an-idle-account-go-negative-while-others-compete',
    find: 'Math.max(0, level.used - minUsed)',
    replace:
      'Math.max(this.#levels.filter((it) => it.waiting > 0).length > 1 ? -Infinity : 0, level.used - minUsed)',
    fails: [
      "Fairness between levels > doesn't let a level save up turns while other levels compete",
    ],
  },
  {
    name: 'charges-a-level-for-its-refusals',
    find: 'if (queue.length >= level.maxWaitingPerFlow) return [reject(id)];',
    replace:
      'if (queue.length >= level.maxWaitingPerFlow) {\n      charge(level, 10);\n      return [reject(id)];\n    }',
    fails: ["Fairness between levels > keeps serving a level that sends faster than it's served"],
  },
  {
    name: 'charges-nothing-for-instant-requests',
    find: 'charge(level, 1);',
    replace: '',
    fails: ['Edge cases and cleanup > handles requests that take no time'],
  },
  {
    name: 'remembers-each-flow',
    find: 'queue.push(id);',
    replace: 'queue.push(id);\n    (level.lastSeen ??= new Map()).set(flow, now);',
    fails: ['Edge cases and cleanup > keeps no state for flows that were served (rule 12)'],
  },
  {
    name: 'keeps-the-empty-queue-of-a-refused-flow',
    find: 'if (queue.length === 1) level.queues.delete(flow);',
    replace: '',
    fails: ['Edge cases and cleanup > keeps no state for flows that were rejected (rule 12)'],
  },
];
