import type { Mutant } from '../../../author/mutant.ts';

/** Mistakes that people make with ratios, missing numbers and windows. */
export const mutants: Mutant[] = [
  {
    name: 'rounds-to-the-nearest',
    find: 'Math.ceil(count * ratio)',
    replace: 'Math.round(count * ratio)',
    fails: ['The ratio > a part of a Pod is a whole Pod'],
  },
  {
    name: 'rounds-down',
    find: 'Math.ceil(count * ratio)',
    replace: 'Math.floor(count * ratio)',
    fails: ['The ratio > a part of a Pod is a whole Pod'],
  },
  {
    name: 'multiplies-the-replicas-that-should-be-there',
    find: 'Math.ceil(count * ratio)',
    replace: 'Math.ceil(current * ratio)',
    fails: ['The ratio > the ratio is multiplied with the Pods that were measured'],
  },
  {
    name: 'every-difference-counts',
    find: 'if (Math.abs(ratio - 1) <= 0.1) return current;',
    replace: 'if (ratio === 1) return current;',
    fails: ['The ratio > a small difference changes nothing'],
  },
  {
    name: 'tolerates-only-too-much',
    find: 'Math.abs(ratio - 1) <= 0.1',
    replace: 'ratio >= 1 && ratio <= 1.1',
    fails: ['The ratio > a small difference changes nothing'],
  },
  {
    name: 'too-much-load-can-remove-pods',
    find: 'return ratio > 1 ? Math.max(current, wanted) : Math.min(current, wanted);',
    replace: 'return ratio > 1 ? wanted : Math.min(current, wanted);',
    fails: ['The ratio > too much load never removes Pods, and too little never adds any'],
  },
  {
    name: 'too-little-load-can-add-pods',
    find: 'return ratio > 1 ? Math.max(current, wanted) : Math.min(current, wanted);',
    replace: 'return ratio > 1 ? Math.max(current, wanted) : wanted;',
    fails: ['The ratio > too much load never removes Pods, and too little never adds any'],
  },
  {
    name: 'a-pod-that-uses-nothing-is-unknown',
    find: 'const known = pods.filter(({ used, isStarting }) => used !== undefined && !isStarting);',
    replace: 'const known = pods.filter(({ used, isStarting }) => used && !isStarting);',
    fails: ['Missing numbers > a Pod that uses nothing is known'],
  },
  {
    name: 'believes-pods-that-are-starting',
    find: 'const known = pods.filter(({ used, isStarting }) => used !== undefined && !isStarting);',
    replace: 'const known = pods.filter(({ used }) => used !== undefined);',
    fails: [
      'Missing numbers > if there is too much load, a Pod that is starting counts as idle, whatever it uses',
    ],
  },
  {
    name: 'leaves-out-what-is-unknown',
    find: '...unmeasured.map((pod) => ({ ...pod, used: isUp ? 0 : pod.worstCase })),',
    replace: '',
    fails: [
      'Missing numbers > the second ratio can also be too small to act',
      'Missing numbers > if there is too little load, a Pod without numbers counts with its worst case',
    ],
  },
  {
    name: 'a-pod-without-numbers-is-always-idle',
    find: 'used: isUp ? 0 : pod.worstCase',
    replace: 'used: 0',
    fails: [
      'Missing numbers > if there is too little load, a Pod without numbers counts with its worst case',
    ],
  },
  {
    name: 'the-request-is-the-worst-case',
    find: 'pod.worstCase',
    replace: 'pod.requested',
    fails: [
      'Missing numbers > if there is too little load, a Pod without numbers counts with its worst case',
    ],
  },
  {
    name: 'the-right-load-is-too-much',
    find: 'used: isUp ? 0 : pod.worstCase',
    replace: 'used: ratio >= 1 ? 0 : pod.worstCase',
    fails: [
      'Missing numbers > if the load is exactly right, a Pod without numbers is no reason to remove one',
    ],
  },
  {
    name: 'pods-that-start-always-count',
    find: '...(isUp ? starting.map((pod) => ({ ...pod, used: 0 })) : []),',
    replace: '...starting.map((pod) => ({ ...pod, used: 0 })),',
    fails: ['Missing numbers > if there is too little load, Pods that are starting do not count'],
  },
  {
    name: 'turns-around',
    find: 'return careful > 1 === isUp ? replicasForRatio(current, all.length, careful) : current;',
    replace: 'return replicasForRatio(current, all.length, careful);',
    fails: ['Missing numbers > if the worst case would need more Pods, nothing changes'],
  },
  {
    name: 'multiplies-only-the-known-pods',
    find: 'replicasForRatio(current, all.length, careful)',
    replace: 'replicasForRatio(current, known.length, careful)',
    fails: ['Missing numbers > the second ratio is multiplied with all Pods that count'],
  },
  {
    name: 'guesses-in-the-pods-themselves',
    find: '...unmeasured.map((pod) => ({ ...pod, used: isUp ? 0 : pod.worstCase })),',
    replace: '...unmeasured.map((pod) => Object.assign(pod, { used: isUp ? 0 : pod.worstCase })),',
    fails: ['Missing numbers > the Pods are not changed'],
  },
  {
    name: 'the-last-metric-wins',
    find: 'const highest = Math.max(...known);',
    replace: 'const highest = known.at(-1)!;',
    fails: ['Several metrics > the highest proposal wins'],
  },
  {
    name: 'sorts-the-proposals-themselves',
    find: 'const highest = Math.max(...known);',
    replace: 'const highest = (proposals as number[]).sort((a, b) => b - a)[0]!;',
    fails: ['Several metrics > the proposals are not changed'],
  },
  {
    name: 'takes-unknown-for-none',
    find: 'return known.length < proposals.length && highest < current ? undefined : highest;',
    replace: 'return highest;',
    fails: ['Several metrics > if one is unknown, the others cannot remove Pods'],
  },
  {
    name: 'one-unknown-metric-stops-all',
    find: 'known.length < proposals.length && highest < current ? undefined',
    replace: 'known.length < proposals.length ? undefined',
    fails: ['Several metrics > if one is unknown, the others can add Pods'],
  },
  {
    name: 'waits-before-it-adds-pods',
    find: 'this.#notes.push({ replicas: wanted, at: now });\n    this.#notes = this.#notes.filter(({ at }) => now - at <= windowMs);\n    return Math.max(...this.#notes.map(({ replicas }) => replicas));',
    replace:
      'const most = Math.max(0, ...this.#notes.filter(({ at }) => now - at <= windowMs).map(({ replicas }) => replicas));\n    this.#notes.push({ replicas: wanted, at: now });\n    return most;',
    fails: ['The window > more Pods are there at once, and they stay while the window is open'],
  },
  {
    name: 'forgets-a-moment-too-early',
    find: 'now - at <= windowMs',
    replace: 'now - at < windowMs',
    fails: ['The window > what is exactly as old as the window still counts'],
  },
  {
    name: 'never-forgets',
    find: 'this.#notes = this.#notes.filter(({ at }) => now - at <= windowMs);\n',
    replace: '',
    fails: ['The window > when the window has passed, the next highest one counts'],
  },
  {
    name: 'a-new-controller-remembers-nothing',
    find: 'this.#notes = [{ replicas: current, at: now }];',
    replace: 'this.#notes = [];',
    fails: ['The window > a new window remembers how many there are'],
  },
  {
    name: 'a-new-controller-forgets-when-it-began',
    find: 'this.#notes = [{ replicas: current, at: now }];',
    replace: 'this.#notes = [{ replicas: current, at: 0 }];',
    fails: ['The window > a new window remembers when it began'],
  },
  {
    name: 'no-window-is-five-minutes',
    find: 'now - at <= windowMs',
    replace: 'now - at <= (windowMs || 300_000)',
    fails: ['The window > without a window, only the newest wish counts'],
  },
  {
    name: 'always-five-minutes',
    find: 'now - at <= windowMs',
    replace: 'now - at <= 300_000',
    fails: ['The window > a window can have another length'],
  },
  {
    name: 'turns-on-what-is-switched-off',
    find: 'if (current === 0) return 0;\n',
    replace: '',
    fails: ['Limits > what is switched off stays off'],
  },
  {
    name: 'idle-is-switched-off',
    find: 'if (current === 0) return 0;',
    replace: 'if (current === 0 || wanted === 0) return 0;',
    fails: ['Limits > there are never too few and never too many'],
  },
  {
    name: 'at-most-half-of-the-pods-go',
    find: 'return Math.max(minReplicas, Math.min(wanted, maxReplicas, fastest));',
    replace:
      'return Math.max(minReplicas, Math.ceil(current / 2), Math.min(wanted, maxReplicas, fastest));',
    fails: ['Limits > many Pods can go at once'],
  },
  {
    name: 'grows-without-limit',
    find: 'Math.min(wanted, maxReplicas, fastest)',
    replace: 'Math.min(wanted, maxReplicas)',
    fails: ['Limits > the number at most doubles'],
  },
  {
    name: 'one-pod-becomes-two',
    find: 'const fastest = Math.max(2 * current, 4);',
    replace: 'const fastest = 2 * current;',
    fails: ['Limits > up to 4 Pods are always allowed'],
  },
  {
    name: 'the-speed-is-more-important-than-the-bounds',
    find: 'return Math.max(minReplicas, Math.min(wanted, maxReplicas, fastest));',
    replace: 'return Math.min(fastest, Math.max(minReplicas, Math.min(wanted, maxReplicas)));',
    fails: ['Limits > the lower bound can demand more'],
  },
  {
    name: 'leaves-out-pods-that-start-without-numbers',
    find: 'const starting = pods.filter(({ isStarting }) => isStarting);',
    replace:
      'const starting = pods.filter(({ used, isStarting }) => used !== undefined && isStarting);',
    fails: ['Missing numbers > the second ratio can also be too small to act'],
  },
  {
    name: 'divides-the-first-ratio-by-all-pods',
    find: 'const careful = averageLoad(all, target) / target.value;',
    replace:
      'const careful = isUp ? (ratio * known.length) / all.length : averageLoad(all, target) / target.value;',
    fails: ['Missing numbers > a large Pod counts more than a small one, also without numbers'],
  },
  {
    name: 'guesses-for-ten-pods',
    find: '...unmeasured.map(',
    replace: '...unmeasured.slice(0, 10).map(',
    fails: [
      'Missing numbers > if there is too little load, a Pod without numbers counts with its worst case',
    ],
  },
  {
    name: 'sorts-wishes-as-text',
    find: 'return Math.max(...this.#notes.map(({ replicas }) => replicas));',
    replace: 'return this.#notes.map(({ replicas }) => replicas).sort().at(-1)!;',
    fails: ['The window > more Pods are there at once, and they stay while the window is open'],
  },
  {
    name: 'keeps-times-in-32-bits',
    find: 'this.#notes = this.#notes.filter(({ at }) => now - at <= windowMs);',
    replace: 'this.#notes = this.#notes.filter(({ at }) => (now | 0) - (at | 0) <= windowMs);',
    fails: ['The window > any wishes, at any date'],
  },
  {
    name: 'keeps-all-wishes-for-ever',
    find: 'this.#notes = this.#notes.filter(({ at }) => now - at <= windowMs);\n    return Math.max(...this.#notes.map(({ replicas }) => replicas));',
    replace:
      'return Math.max(...this.#notes.filter(({ at }) => now - at <= windowMs).map(({ replicas }) => replicas));',
    fails: ['The window > a wish that is too old is forgotten'],
  },
  {
    name: 'rounds-the-ratio-to-whole-percents',
    find: 'Math.abs(ratio - 1) <= 0.1',
    replace: 'Math.abs(Math.round(ratio * 100) - 100) <= 10',
    fails: ['The ratio > only the answer is rounded, and the ratio can have any size'],
  },
  {
    name: 'rounds-a-small-part-of-a-pod-down',
    find: 'Math.ceil(count * ratio)',
    replace: 'Math.max(0, Math.ceil(count * ratio - 0.01))',
    fails: ['The ratio > only the answer is rounded, and the ratio can have any size'],
  },
  {
    name: 'leaves-out-pods-that-request-nothing',
    find: '  const known = pods.filter(({ used,',
    replace: '  pods = pods.filter((p) => p.requested > 0);\n  const known = pods.filter(({ used,',
    fails: ['Missing numbers > for an amount, a Pod counts even if it requests nothing'],
  },
  {
    name: 'takes-an-equal-proposal-for-a-missing-one',
    find: 'known.length < proposals.length',
    replace: 'new Set(known).size < proposals.length',
    fails: ['Several metrics > the highest proposal wins'],
  },
  {
    name: 'keeps-the-first-length-of-the-window',
    find: 'now - at <= windowMs',
    replace: 'now - at <= (this.windowMs ??= windowMs)',
    fails: ['The window > a window can become shorter'],
  },
  {
    name: 'keeps-one-wish-for-each-time',
    find: 'this.#notes.push(',
    replace: 'this.#notes = this.#notes.filter((n) => n.at !== now); this.#notes.push(',
    fails: ['The window > two wishes at the same time both count'],
  },
];
