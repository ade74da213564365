import { averageLoad, type LoadTarget, type PodLoad } from 'course/kit';

/** Explains the ratios that `replicasForMetric` should compute, and which Pods they come from. */
export function describeRatios(pods: readonly PodLoad[], target: LoadTarget): string {
  const known = pods.filter(({ used, isStarting }) => used !== undefined && !isStarting);
  if (known.length === 0) return 'No Pod is known.';
  const unit = target.type === 'Utilization' ? '%' : '';
  const ratioOf = (some: readonly PodLoad[]): string =>
    `${averageLoad(some, target)}${unit} / ${target.value}${unit}`;
  if (known.length === pods.length)
    return `Every Pod is known, so both ratios are ${ratioOf(known)} (average load / target), and count is ${pods.length}.`;
  const isUp = averageLoad(known, target) > target.value;
  const counted = pods
    .filter(({ isStarting }) => isUp || !isStarting)
    .map((pod) => (known.includes(pod) ? pod : { ...pod, used: isUp ? 0 : pod.worstCase }));
  const ratio = averageLoad(counted, target) / target.value;
  const outcome =
    ratio > 1 === isUp ? describeScaling(counted.length, ratio) : 'Only one ratio is above 1.';
  const guesses = new Set(counted.filter((pod) => !known.includes(pod)).map(({ used }) => used));
  const guessed = guesses.size > 0 ? ` (unknown ones as using ${[...guesses].join(' or ')})` : '';
  return `The first ratio is ${ratioOf(known)} (average load / target), which ${isUp ? 'is' : "isn't"} above 1. The second is ${ratioOf(counted)}, counting ${counted.length} of the ${pods.length} Pods${guessed}. ${outcome}`;
}

function describeScaling(count: number, ratio: number): string {
  if (ratio >= 0.9 && ratio <= 1.1) return "That's within the tolerance.";
  return `So count is ${count}, and ${count} times the second ratio is ${Number((count * ratio).toFixed(3))}.`;
}

/** Formats a call to `replicasForMetric`, with one line for each run of identical Pods. */
export function formatMetricCall(
  current: number,
  pods: readonly PodLoad[],
  target: LoadTarget,
): string {
  const runs: { description: string; count: number }[] = [];
  for (const description of pods.map(describePod)) {
    const last = runs.at(-1);
    if (last?.description === description) last.count += 1;
    else runs.push({ description, count: 1 });
  }
  return [
    `replicasForMetric(${current}, pods, { type: "${target.type}", value: ${target.value} })`,
    ...runs.map(({ description, count }) => `${count} Pod${count > 1 ? 's' : ''}: ${description}`),
  ].join('\n  ');
}

function describePod({ used, requested, worstCase, isStarting }: PodLoad): string {
  return `used ${used}, requested ${requested}, worstCase ${worstCase}${isStarting ? ', isStarting' : ''}`;
}
