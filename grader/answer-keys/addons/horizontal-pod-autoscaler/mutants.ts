import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes with usage ratios, missing metrics and the stabilization window. */
export const mutants: Mutant[] = [
  {
    name: 'rounds-to-the-nearest',
    find: 'Math.ceil(count * ratio)',
    replace: 'Math.round(count * ratio)',
    fails: ['The ratio > rounds up to a whole Pod'],
  },
  {
    name: 'rounds-down',
    find: 'Math.ceil(count * ratio)',
    replace: 'Math.floor(count * ratio)',
    fails: ['The ratio > rounds up to a whole Pod'],
  },
  {
    name: 'multiplies-the-replicas-that-should-be-there',
    find: 'Math.ceil(count * ratio)',
    replace: 'Math.ceil(current * ratio)',
    fails: ['The ratio > multiplies the ratio by the number of measured Pods'],
  },
  {
    name: 'every-difference-counts',
    find: 'if (Math.abs(ratio - 1) <= 0.1) return current;',
    replace: 'if (ratio === 1) return current;',
    fails: ['The ratio > changes nothing within the tolerance'],
  },
  {
    name: 'tolerates-only-too-much',
    find: 'Math.abs(ratio - 1) <= 0.1',
    replace: 'ratio >= 1 && ratio <= 1.1',
    fails: ['The ratio > changes nothing within the tolerance'],
  },
  {
    name: 'too-much-load-can-remove-pods',
    find: 'return ratio > 1 ? Math.max(current, wanted) : Math.min(current, wanted);',
    replace: 'return ratio > 1 ? wanted : Math.min(current, wanted);',
    fails: ['The ratio > never removes Pods under high load, or adds Pods under low load'],
  },
  {
    name: 'too-little-load-can-add-pods',
    find: 'return ratio > 1 ? Math.max(current, wanted) : Math.min(current, wanted);',
    replace: 'return ratio > 1 ? Math.max(current, wanted) : wanted;',
    fails: ['The ratio > never removes Pods under high load, or adds Pods under low load'],
  },
  {
    name: 'a-pod-that-uses-nothing-is-unknown',
    find: 'const known = pods.filter(({ used, isStarting }) => used !== undefined && !isStarting);',
    replace: 'const known = pods.filter(({ used, isStarting }) => used && !isStarting);',
    fails: ['Missing metrics > treats a Pod with zero usage as known'],
  },
  {
    name: 'believes-pods-that-are-starting',
    find: 'const known = pods.filter(({ used, isStarting }) => used !== undefined && !isStarting);',
    replace: 'const known = pods.filter(({ used }) => used !== undefined);',
    fails: ['Missing metrics > counts a starting Pod as idle when load is high, whatever it uses'],
  },
  {
    name: 'leaves-out-what-is-unknown',
    find: '...unmeasured.map((pod) => ({ ...pod, used: isUp ? 0 : pod.worstCase })),',
    replace: '',
    fails: [
      'Missing metrics > applies the tolerance to the second ratio',
      'Missing metrics > assumes the worst case for a Pod without metrics when load is low',
    ],
  },
  {
    name: 'a-pod-without-numbers-is-always-idle',
    find: 'used: isUp ? 0 : pod.worstCase',
    replace: 'used: 0',
    fails: ['Missing metrics > assumes the worst case for a Pod without metrics when load is low'],
  },
  {
    name: 'the-request-is-the-worst-case',
    find: 'pod.worstCase',
    replace: 'pod.requested',
    fails: ['Missing metrics > assumes the worst case for a Pod without metrics when load is low'],
  },
  {
    name: 'the-right-load-is-too-much',
    find: 'used: isUp ? 0 : pod.worstCase',
    replace: 'used: ratio >= 1 ? 0 : pod.worstCase',
    fails: [
      "Missing metrics > doesn't scale down because of a Pod without metrics when load is on target",
    ],
  },
  {
    name: 'pods-that-start-always-count',
    find: '...(isUp ? starting.map((pod) => ({ ...pod, used: 0 })) : []),',
    replace: '...starting.map((pod) => ({ ...pod, used: 0 })),',
    fails: ['Missing metrics > ignores starting Pods when load is low'],
  },
  {
    name: 'turns-around',
    find: 'return adjusted > 1 === isUp ? replicasForRatio(current, all.length, adjusted) : current;',
    replace: 'return replicasForRatio(current, all.length, adjusted);',
    fails: ['Missing metrics > changes nothing if the worst case would need more Pods'],
  },
  {
    name: 'multiplies-only-the-known-pods',
    find: 'replicasForRatio(current, all.length, adjusted)',
    replace: 'replicasForRatio(current, known.length, adjusted)',
    fails: ['Missing metrics > multiplies the second ratio by all the Pods that count'],
  },
  {
    name: 'guesses-in-the-pods-themselves',
    find: '...unmeasured.map((pod) => ({ ...pod, used: isUp ? 0 : pod.worstCase })),',
    replace: '...unmeasured.map((pod) => Object.assign(pod, { used: isUp ? 0 : pod.worstCase })),',
    fails: ["Missing metrics > doesn't modify the Pods"],
  },
  {
    name: 'the-last-metric-wins',
    find: 'const highest = Math.max(...known);',
    replace: 'const highest = known.at(-1)!;',
    fails: ['Several metrics > returns the highest proposal'],
  },
  {
    name: 'sorts-the-proposals-themselves',
    find: 'const highest = Math.max(...known);',
    replace: 'const highest = (proposals as number[]).sort((a, b) => b - a)[0]!;',
    fails: ["Several metrics > doesn't modify the proposals"],
  },
  {
    name: 'takes-unknown-for-none',
    find: 'return known.length < proposals.length && highest < current ? undefined : highest;',
    replace: 'return highest;',
    fails: ["Several metrics > doesn't remove Pods when one metric is unknown"],
  },
  {
    name: 'one-unknown-metric-stops-all',
    find: 'known.length < proposals.length && highest < current ? undefined',
    replace: 'known.length < proposals.length ? undefined',
    fails: ['Several metrics > can still add Pods when one metric is unknown'],
  },
  {
    name: 'waits-before-it-adds-pods',
    find: 'this.#recommendations.push({ replicas: wanted, at: now });\n    this.#recommendations = this.#recommendations.filter(({ at }) => now - at <= windowMs);\n    return Math.max(...this.#recommendations.map(({ replicas }) => replicas));',
    replace:
      'const most = Math.max(0, ...this.#recommendations.filter(({ at }) => now - at <= windowMs).map(({ replicas }) => replicas));\n    this.#recommendations.push({ replicas: wanted, at: now });\n    return most;',
    fails: ['Stabilization window > scales up immediately, and holds that count for the window'],
  },
  {
    name: 'forgets-a-moment-too-early',
    find: 'now - at <= windowMs',
    replace: 'now - at < windowMs',
    fails: ["Stabilization window > keeps a recommendation that's exactly as old as the window"],
  },
  {
    name: 'never-forgets',
    find: 'this.#recommendations = this.#recommendations.filter(({ at }) => now - at <= windowMs);\n',
    replace: '',
    fails: [
      'Stabilization window > falls back to the next highest recommendation when one expires',
    ],
  },
  {
    name: 'a-new-controller-remembers-nothing',
    find: 'this.#recommendations = [{ replicas: current, at: now }];',
    replace: 'this.#recommendations = [];',
    fails: ['Stabilization window > remembers the initial replica count'],
  },
  {
    name: 'a-new-controller-forgets-when-it-began',
    find: 'this.#recommendations = [{ replicas: current, at: now }];',
    replace: 'this.#recommendations = [{ replicas: current, at: 0 }];',
    fails: ['Stabilization window > remembers when the window was created'],
  },
  {
    name: 'no-window-is-five-minutes',
    find: 'now - at <= windowMs',
    replace: 'now - at <= (windowMs || 300_000)',
    fails: ['Stabilization window > uses only the latest recommendation when the window is 0'],
  },
  {
    name: 'always-five-minutes',
    find: 'now - at <= windowMs',
    replace: 'now - at <= 300_000',
    fails: ['Stabilization window > supports other window lengths'],
  },
  {
    name: 'turns-on-what-is-switched-off',
    find: 'if (current === 0) return 0;\n',
    replace: '',
    fails: ['Limits > keeps a workload that was scaled to 0 at 0'],
  },
  {
    name: 'idle-is-switched-off',
    find: 'if (current === 0) return 0;',
    replace: 'if (current === 0 || wanted === 0) return 0;',
    fails: ['Limits > never goes below minReplicas or above maxReplicas'],
  },
  {
    name: 'at-most-half-of-the-pods-go',
    find: 'return Math.max(minReplicas, Math.min(wanted, maxReplicas, fastest));',
    replace:
      'return Math.max(minReplicas, Math.ceil(current / 2), Math.min(wanted, maxReplicas, fastest));',
    fails: ['Limits > allows removing many Pods at once'],
  },
  {
    name: 'grows-without-limit',
    find: 'Math.min(wanted, maxReplicas, fastest)',
    replace: 'Math.min(wanted, maxReplicas)',
    fails: ['Limits > at most doubles the count'],
  },
  {
    name: 'one-pod-becomes-two',
    find: 'const fastest = Math.max(2 * current, 4);',
    replace: 'const fastest = 2 * current;',
    fails: ['Limits > always allows scaling up to 4 Pods'],
  },
  {
    name: 'the-speed-is-more-important-than-the-bounds',
    find: 'return Math.max(minReplicas, Math.min(wanted, maxReplicas, fastest));',
    replace: 'return Math.min(fastest, Math.max(minReplicas, Math.min(wanted, maxReplicas)));',
    fails: ['Limits > lets minReplicas override the growth limit'],
  },
  {
    name: 'leaves-out-pods-that-start-without-numbers',
    find: 'const starting = pods.filter(({ isStarting }) => isStarting);',
    replace:
      'const starting = pods.filter(({ used, isStarting }) => used !== undefined && isStarting);',
    fails: ['Missing metrics > applies the tolerance to the second ratio'],
  },
  {
    name: 'divides-the-first-ratio-by-all-pods',
    find: 'const adjusted = averageLoad(all, target) / target.value;',
    replace:
      'const adjusted = isUp ? (ratio * known.length) / all.length : averageLoad(all, target) / target.value;',
    fails: ['Missing metrics > weights a large Pod more than a small one, even without metrics'],
  },
  {
    name: 'guesses-for-ten-pods',
    find: '...unmeasured.map(',
    replace: '...unmeasured.slice(0, 10).map(',
    fails: ['Missing metrics > assumes the worst case for a Pod without metrics when load is low'],
  },
  {
    name: 'sorts-wishes-as-text',
    find: 'return Math.max(...this.#recommendations.map(({ replicas }) => replicas));',
    replace: 'return this.#recommendations.map(({ replicas }) => replicas).sort().at(-1)!;',
    fails: ['Stabilization window > scales up immediately, and holds that count for the window'],
  },
  {
    name: 'keeps-times-in-32-bits',
    find: 'this.#recommendations = this.#recommendations.filter(({ at }) => now - at <= windowMs);',
    replace:
      'this.#recommendations = this.#recommendations.filter(({ at }) => (now | 0) - (at | 0) <= windowMs);',
    fails: ['Stabilization window > handles random recommendations at random times'],
  },
  {
    name: 'keeps-all-wishes-for-ever',
    find: 'this.#recommendations = this.#recommendations.filter(({ at }) => now - at <= windowMs);\n    return Math.max(...this.#recommendations.map(({ replicas }) => replicas));',
    replace:
      'return Math.max(...this.#recommendations.filter(({ at }) => now - at <= windowMs).map(({ replicas }) => replicas));',
    fails: ['Stabilization window > discards expired recommendations'],
  },
  {
    name: 'rounds-the-ratio-to-whole-percents',
    find: 'Math.abs(ratio - 1) <= 0.1',
    replace: 'Math.abs(Math.round(ratio * 100) - 100) <= 10',
    fails: ['The ratio > rounds only the result, and accepts any ratio'],
  },
  {
    name: 'rounds-a-small-part-of-a-pod-down',
    find: 'Math.ceil(count * ratio)',
    replace: 'Math.max(0, Math.ceil(count * ratio - 0.01))',
    fails: ['The ratio > rounds only the result, and accepts any ratio'],
  },
  {
    name: 'leaves-out-pods-that-request-nothing',
    find: '  const known = pods.filter(({ used,',
    replace: '  pods = pods.filter((p) => p.requested > 0);\n  const known = pods.filter(({ used,',
    fails: ['Missing metrics > counts a Pod with no request when the target is an amount'],
  },
  {
    name: 'takes-an-equal-proposal-for-a-missing-one',
    find: 'known.length < proposals.length',
    replace: 'new Set(known).size < proposals.length',
    fails: ['Several metrics > returns the highest proposal'],
  },
  {
    name: 'keeps-the-first-length-of-the-window',
    find: 'now - at <= windowMs',
    replace: 'now - at <= (this.windowMs ??= windowMs)',
    fails: ['Stabilization window > allows the window to shrink'],
  },
  {
    name: 'keeps-one-wish-for-each-time',
    find: 'this.#recommendations.push(',
    replace:
      'this.#recommendations = this.#recommendations.filter((n) => n.at !== now); this.#recommendations.push(',
    fails: ['Stabilization window > counts both of two recommendations made at the same time'],
  },
];
