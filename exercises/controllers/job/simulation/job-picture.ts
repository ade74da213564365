import type { Job, Pod } from 'course/kit';
import { Canvas, type Line, type Tone } from '#simulation';

/** The state that the picture shows. */
export interface JobSnapshot {
  readonly job: Job;
  readonly pods: readonly Pod[];
  readonly nameOf: (uid: string) => string;
}

const podRows = 9;

/** Draws the Job's counters, its lists of uncounted Pods, and the Pods themselves. */
export function drawJob({ job, pods, nameOf }: JobSnapshot): Line[] {
  const canvas = new Canvas();
  const { completions, parallelism, backoffLimit } = job.spec!;
  const { status = {} } = job;
  const specText = `completions ${completions}  parallelism ${parallelism}  backoffLimit ${backoffLimit}`;
  canvas.put(1, 0, `Job sum  ${specText}`, 'strong');
  canvas.put(1, 1, 'counted', 'dim');
  canvas.put(10, 1, `succeeded ${status.succeeded ?? 0}`, 'good');
  canvas.put(34, 1, `failed ${status.failed ?? 0}`, 'bad');
  canvas.put(1, 2, 'listed', 'dim');
  const { succeeded = [], failed = [] } = status.uncountedTerminatedPods ?? {};
  canvas.put(10, 2, succeeded.map(nameOf).join(' ') || '-');
  canvas.put(34, 2, failed.map(nameOf).join(' ') || '-');
  const condition = status.conditions?.findLast(
    ({ status: conditionStatus }) => conditionStatus === 'True',
  );
  if (condition) canvas.put(1, 3, `${condition.type}: ${condition.reason}`, 'warn');
  canvas.put(1, 4, 'Pod          phase       finalizer', 'dim');
  const shown = pods.slice(-podRows);
  for (const [row, pod] of shown.entries()) drawPod(canvas, 5 + row, pod);
  const hiddenCount = pods.length - shown.length;
  if (hiddenCount > 0) canvas.put(1, 5 + podRows, `and ${hiddenCount} older`, 'dim');
  return canvas.lines();
}

const tones: Readonly<Record<string, Tone>> = {
  Succeeded: 'good',
  Failed: 'bad',
  Running: 'accent',
};

function drawPod(canvas: Canvas, row: number, { metadata, status }: Pod): void {
  const phase = status?.phase ?? 'Pending';
  canvas.put(1, row, metadata?.name ?? '');
  canvas.put(14, row, phase, tones[phase] ?? 'dim');
  canvas.put(26, row, metadata?.finalizers?.length ? 'yes' : 'no');
  if (metadata?.deletionTimestamp) canvas.put(34, row, 'being deleted', 'warn');
}
