import { type Deployment, parseTime, type ReplicaSet, revisionOf, type Stored } from 'course/kit';
import { Canvas, type Line, type Tone } from '#simulation';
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
const barColumn = 12;
const textColumn = 46;

/**
 * Draws the Deployment, its ReplicaSets and their Pods, the surge and availability limits, and the
 * conditions.
 */
export function drawRollout(snapshot: RolloutSnapshot): Line[] {
  const canvas = new Canvas();
  drawHeading(canvas, snapshot.deployment);
  canvas.put(1, 4, 'ReplicaSet   revision  size  Pods', 'dim');
  for (const [index, set] of snapshot.sets.entries())
    drawReplicaSet(canvas, 5 + index, set, snapshot);
  const requested = snapshot.sets.reduce((sum, set) => sum + sizeOf(set), 0);
  const available = snapshot.podSimulator.listAvailable().length;
  drawBar(canvas, 1, 'requested', requested, snapshot.maxPods);
  canvas.put(textColumn, 1, `${requested}, at most ${snapshot.maxPods}`);
  drawBar(canvas, 2, 'available', available, snapshot.minAvailable);
  canvas.put(textColumn, 2, `${available}, at least ${snapshot.minAvailable}`);
  drawConditions(canvas, snapshot);
  canvas.put(1, 14, '● available  ○ starting  ✗ unavailable  ◌ terminating', 'dim');
  return canvas.lines();
}

function drawHeading(canvas: Canvas, deployment: Stored<Deployment>): void {
  const { maxSurge, maxUnavailable } = deployment.spec?.strategy?.rollingUpdate ?? {};
  const title = `Deployment ${versionOf(deployment)}  replicas ${sizeOf(deployment)}  maxSurge ${maxSurge}  maxUnavailable ${maxUnavailable}`;
  canvas.put(1, 0, title, 'strong');
  if (deployment.spec?.paused) canvas.put(title.length + 3, 0, 'PAUSED', 'warn');
}

function drawReplicaSet(
  canvas: Canvas,
  rowIndex: number,
  set: Stored<ReplicaSet>,
  snapshot: RolloutSnapshot,
): void {
  const version = versionOf(set);
  const isNew = version === versionOf(snapshot.deployment);
  canvas.put(1, rowIndex, isNew ? `${version} ◂ new` : version, isNew ? 'strong' : 'plain');
  canvas.put(14, rowIndex, String(revisionOf(set)));
  canvas.put(24, rowIndex, String(sizeOf(set)));
  const owned = snapshot.podSimulator.pods.filter(({ set: name }) => name === set.metadata.name);
  let column = 30;
  for (const state of ['available', 'starting', 'failing', 'terminating'] as const)
    for (const pod of owned) {
      if (pod.state !== state) continue;
      canvas.put(column, rowIndex, symbols[state], tones[state]);
      column += 1;
    }
}

/**
 * Draws a block for each Pod and a vertical line at the limit. Dots fill the gap up to the limit.
 */
function drawBar(
  canvas: Canvas,
  rowIndex: number,
  label: string,
  count: number,
  limit: number,
): void {
  canvas.put(1, rowIndex, label, 'dim');
  for (let index = 0; index < Math.max(count, limit); index++) {
    const column = barColumn + 2 * index + (index >= limit ? 2 : 0);
    canvas.put(column, rowIndex, index < count ? '■' : '·', index < count ? 'plain' : 'dim');
  }
  canvas.put(barColumn + 2 * limit, rowIndex, '│', 'strong');
}

function drawConditions(canvas: Canvas, { deployment, now }: RolloutSnapshot): void {
  const { status, spec } = deployment;
  for (const [index, type] of ['Available', 'Progressing'].entries()) {
    const condition = status?.conditions?.find((each) => each.type === type);
    if (!condition) continue;
    const tone: Tone = condition.status === 'False' ? 'bad' : 'plain';
    canvas.put(1, 11 + index, type, 'dim');
    canvas.put(barColumn + 1, 11 + index, `${condition.status}  ${condition.reason}`, tone);
    if (type !== 'Progressing' || condition.reason === 'NewReplicaSetAvailable' || spec?.paused)
      continue;
    const elapsedSeconds = Math.round((now - parseTime(condition.lastUpdateTime ?? '')) / 1000);
    canvas.put(
      textColumn + 2,
      11 + index,
      `${elapsedSeconds} s of ${spec?.progressDeadlineSeconds} s elapsed`,
      'dim',
    );
  }
}
