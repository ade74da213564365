import { Canvas, type Line } from '#simulation';
import type { Machine } from './machine.ts';
import { pluginNames, type ScorerName, scorerNames, type Verdict } from './plugins.ts';
import type { Workload } from './workload.ts';

/** The state that the picture and the choices are derived from. */
export interface ClusterView {
  readonly machines: readonly Machine[];
  readonly queue: readonly Workload[];
  readonly unschedulable: readonly Workload[];
  readonly weights: Readonly<Record<ScorerName, number>>;
  /** The Pod of the last scheduling attempt. `verdicts` and `chosen` hold the result. */
  readonly lastAttempt?: { readonly workload: Workload; readonly size: string };
  readonly verdicts: readonly Verdict[];
  readonly chosen?: string;
  used(machine: Machine): { readonly cpu: number; readonly memory: number };
}

/** The table's column positions: the filters, then the scorers. */
const filterColumn = { cordon: 7, taints: 15, affinity: 23, room: 33 } as const;
const scoreColumn = { taints: 40, affinity: 50, room: 61 } as const;
const totalColumn = 69;
const barWidth = 8;

/**
 * Draws the queue, each plugin's result (verdict) on each node for the last Pod, and the nodes'
 * resource usage. The `room` plugin checks free CPU and memory, and the `aside` row lists
 * unschedulable Pods. `canvas.put` takes a column, then a row.
 */
export function drawScheduler(view: ClusterView): Line[] {
  const canvas = new Canvas();
  const formatNames = (pods: ClusterView['queue']) =>
    pods.map(({ name }) => name).join('  ') || 'none';
  canvas.put(1, 0, 'queue', 'dim');
  canvas.put(7, 0, truncate(formatNames(view.queue)));
  canvas.put(1, 1, 'aside', 'dim');
  canvas.put(
    7,
    1,
    truncate(formatNames(view.unschedulable)),
    view.unschedulable.length > 0 ? 'warn' : 'dim',
  );
  drawHeading(canvas, view);
  for (const [i, verdict] of view.verdicts.entries()) drawVerdictRow(canvas, 5 + i, verdict, view);
  canvas.put(1, 10, 'zone  node  cpu requested       memory requested   disk taints', 'dim');
  for (const [i, machine] of view.machines.entries()) drawNodeRow(canvas, 11 + i, machine, view);
  return canvas.lines();
}

function drawHeading(canvas: Canvas, { lastAttempt, weights }: ClusterView): void {
  if (!lastAttempt) {
    canvas.put(1, 3, 'No Pod has been tried yet.', 'dim');
    return;
  }
  const { workload, size } = lastAttempt;
  canvas.put(1, 3, `Pod ${workload.name}: ${size}; ${workload.constraintText}`, 'strong');
  canvas.put(1, 4, 'node', 'dim');
  for (const name of pluginNames) canvas.put(filterColumn[name], 4, name, 'dim');
  for (const name of scorerNames)
    canvas.put(scoreColumn[name], 4, `${name}×${weights[name]}`, 'dim');
  canvas.put(totalColumn, 4, 'total', 'dim');
}

/**
 * Draws one node's results. A rejection ends the row with its reason, because later plugins don't
 * run.
 */
function drawVerdictRow(
  canvas: Canvas,
  row: number,
  verdict: Verdict,
  { chosen }: ClusterView,
): void {
  const { node, rejectedBy, reasons, points, total } = verdict;
  const isChosen = node === chosen;
  canvas.put(1, row, isChosen ? `${node} ◂` : node, isChosen ? 'strong' : 'plain');
  for (const name of pluginNames) {
    if (name === rejectedBy) {
      const text = `no: ${reasons.join(', ')}`;
      // Shift left if needed, because the longest reason doesn't fit to the right of its column.
      canvas.put(Math.min(filterColumn[name], 76 - text.length), row, text, 'bad');
      return;
    }
    canvas.put(filterColumn[name], row, '✓', 'good');
  }
  const put = (name: ScorerName) => canvas.put(scoreColumn[name], row, String(points![name]));
  scorerNames.forEach(put);
  canvas.put(totalColumn, row, String(total), isChosen ? 'strong' : 'plain');
}

function drawNodeRow(canvas: Canvas, row: number, machine: Machine, view: ClusterView): void {
  const { name, zone, cpu, memory, ssd, gpu, old, cordoned } = machine;
  const used = view.used(machine);
  const gib = used.memory / 2 ** 30;
  canvas.put(1, row, `${zone}  ${name}`);
  canvas.put(13, row, `${formatUsageBar(used.cpu / cpu)} ${used.cpu}/${cpu}m`);
  canvas.put(33, row, `${formatUsageBar(gib / memory)} ${Number(gib.toFixed(1))}/${memory}Gi`);
  canvas.put(52, row, ssd ? 'ssd' : 'hdd');
  const marks = [gpu && '!gpu', old && '~old', cordoned && 'cordoned'].filter(Boolean);
  canvas.put(57, row, marks.join(' '), 'warn');
}

function formatUsageBar(share: number): string {
  const filled = Math.min(barWidth, Math.round(share * barWidth));
  return '█'.repeat(filled) + '░'.repeat(barWidth - filled);
}

/** Truncates text with an ellipsis so that it fits next to its label. */
function truncate(text: string): string {
  return text.length <= 68 ? text : `${text.slice(0, 66)} …`;
}
