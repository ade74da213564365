import { type Deployment, parseTime, type ReplicaSet, revisionOf, type Stored } from 'course/kit';
import { alignText, banner, Canvas, type Cell, type Drawing, type Span, span } from '#simulation';
import { sizeOf, versionOf } from './part.ts';
import type { PodSimulator } from './pod-simulator.ts';

/** The state shown in the picture. */
export interface RolloutSnapshot {
  readonly deployment: Stored<Deployment>;
  /** Newest revision first. */
  readonly sets: readonly Stored<ReplicaSet>[];
  readonly podSimulator: PodSimulator;
  readonly maxPods: number;
  readonly minAvailable: number;
  readonly now: number;
}

const symbols = { available: '●', starting: '○', failing: '✗', terminating: '◌' } as const;
const tones = {
  available: 'good',
  starting: 'accent',
  failing: 'bad',
  terminating: 'dim',
} as const;
const setColumns = [1, 14, 24, 30];
const header = ['ReplicaSet', 'revision', 'size', 'Pods'];
const legend = ['● available', '○ starting', '✗ unavailable', '◌ terminating'];

/**
 * Draws the Deployment, its ReplicaSets and their Pods, the surge and availability limits, and the
 * conditions.
 */
export function drawRollout(snapshot: RolloutSnapshot): Drawing {
  const { deployment, sets, podSimulator, maxPods, minAvailable } = snapshot;
  const { maxSurge, maxUnavailable } = deployment.spec?.strategy?.rollingUpdate ?? {};
  const title = `Deployment ${versionOf(deployment)}`;
  const settings = [
    `replicas ${sizeOf(deployment)}`,
    `maxSurge ${maxSurge}`,
    `maxUnavailable ${maxUnavailable}`,
  ];
  const paused = span(deployment.spec?.paused ? 'PAUSED' : '', 'warn');
  const requested = sets.reduce((sum, set) => sum + sizeOf(set), 0);
  const available = podSimulator.listAvailable().length;
  const limits = [
    [span('requested', 'dim'), drawBar(requested, maxPods), `${requested}, at most ${maxPods}`],
    [
      span('available', 'dim'),
      drawBar(available, minAvailable),
      `${available}, at least ${minAvailable}`,
    ],
  ];
  const rows = sets.map((set) => buildSetRow(set, snapshot));
  const conditions = ['Available', 'Progressing'].map((type) => buildConditionRow(type, snapshot));

  const canvas = new Canvas();
  const heading = [span([title, ...settings].join('  '), 'strong'), paused];
  canvas.putRows([1], 0, [[heading]], 2);
  canvas.putRows([1, 12, 46], 1, limits);
  canvas.put(1, 4, alignText(setColumns, header), 'dim');
  canvas.putRows(setColumns, 5, rows, 0);
  canvas.putRows([1, 13, 48], 11, conditions);
  canvas.put(1, 14, legend.join('  '), 'dim');
  return {
    picture: canvas.lines(),
    panels: [
      banner(title, ...settings, paused),
      { kind: 'table', widths: [4, 9, 5], rows: limits },
      { kind: 'table', widths: [4, 3, 2, 9], header, rows, legend },
      { kind: 'table', widths: [4, 9, 5], rows: conditions },
    ],
  };
}

function buildSetRow(
  set: Stored<ReplicaSet>,
  { deployment, podSimulator }: RolloutSnapshot,
): Cell[] {
  const version = versionOf(set);
  const owned = podSimulator.pods.filter(({ set: name }) => name === set.metadata.name);
  return [
    version === versionOf(deployment) ? span(`${version} ◂ new`, 'strong') : version,
    String(revisionOf(set)),
    String(sizeOf(set)),
    (['available', 'starting', 'failing', 'terminating'] as const).flatMap((state) =>
      owned.filter((pod) => pod.state === state).map(() => span(symbols[state], tones[state])),
    ),
  ];
}

/**
 * Draws a block for each Pod and a vertical line at the limit. Dots fill the gap up to the limit.
 */
function drawBar(count: number, limit: number): Span[] {
  const blocks = Array.from({ length: Math.max(count, limit) }, (_, i) =>
    i < count ? span('■') : span('·', 'dim'),
  );
  return blocks.toSpliced(limit, 0, span('│', 'strong'));
}

function buildConditionRow(type: string, { deployment, now }: RolloutSnapshot): Cell[] {
  const condition = deployment.status?.conditions?.find((each) => each.type === type);
  if (!condition) return [];
  const { status, reason, lastUpdateTime } = condition;
  const { paused, progressDeadlineSeconds } = deployment.spec ?? {};
  const row = [
    span(type, 'dim'),
    span(`${status}  ${reason}`, status === 'False' ? 'bad' : 'plain'),
  ];
  if (type !== 'Progressing' || reason === 'NewReplicaSetAvailable' || paused) return row;
  const elapsedSeconds = Math.round((now - parseTime(lastUpdateTime ?? '')) / 1000);
  return [...row, span(`${elapsedSeconds} s of ${progressDeadlineSeconds} s elapsed`, 'dim')];
}
