import { type ContainerStatus, type Pod, parseTime, type Stored } from 'course/kit';
import { Canvas, type Line, type Tone } from '#simulation';
import { type ContainerTimelines, markLegend } from './container-timelines.ts';
import { isReady } from './describe-status-changes.ts';
import { containerNames, type FakeProcesses, probeTypes } from './web-pod.ts';

/** The state that the picture shows. */
export interface PodView {
  /** Undefined while no Pod is bound to the node. */
  readonly pod: Stored<Pod> | undefined;
  readonly now: number;
  /** When the Pod was bound, in milliseconds. */
  readonly boundAt: number;
  readonly processes: FakeProcesses;
  readonly timelines: ContainerTimelines;
  /** When each container in crash loop backoff will restart, by name. */
  readonly startsAt: ReadonlyMap<string, number>;
}

const columns = { state: 11, restarts: 37, probes: 47, line: 11 } as const;
const timelineWidth = 60;
const phaseTones: Readonly<Record<string, Tone>> = { Running: 'good', Failed: 'bad' };

/**
 * Draws the Pod's status, a timeline of its containers over the last two minutes, and their current
 * states.
 */
export function drawPod(view: PodView): Line[] {
  const canvas = new Canvas();
  if (!view.pod) {
    canvas.put(1, 0, 'No Pod is bound to n1.', 'dim');
    return canvas.lines();
  }
  drawHeading(canvas, view.pod, view);
  for (const [index, name] of containerNames.entries()) {
    canvas.put(1, 2 + index, name);
    for (const [offset, { text, tone }] of view.timelines.line(name, timelineWidth).entries())
      canvas.put(columns.line + offset, 2 + index, text, tone);
    drawContainerRow(canvas, 6 + index, name, view.pod, view);
  }
  const headers = { state: 'state', restarts: 'restarts', probes: 'recent probes' };
  for (const [name, text] of Object.entries(headers))
    canvas.put(columns[name as keyof typeof headers], 5, text, 'dim');
  canvas.put(1, 10, markLegend, 'dim');
  return canvas.lines();
}

/** Formats a duration as minutes and seconds, such as `1:07`. */
export function formatElapsed(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

function drawHeading(canvas: Canvas, pod: Stored<Pod>, view: PodView): void {
  const { metadata, spec, status } = pod;
  const ready = isReady(pod);
  const suffix = metadata.deletionTimestamp ? ', being deleted' : '';
  canvas.put(1, 0, `Pod web on n1${suffix}`, 'strong');
  canvas.put(columns.restarts, 0, `restartPolicy ${spec?.restartPolicy}`);
  canvas.put(70, 0, formatElapsed(view.now - view.boundAt).padStart(5));
  const phase = status?.phase ?? 'Pending';
  canvas.put(1, 1, phase, phaseTones[phase] ?? 'plain');
  canvas.put(columns.state, 1, `Ready ${ready ? 'True' : 'False'}`, ready ? 'good' : 'warn');
  canvas.put(columns.restarts, 1, `address ${status?.podIP ?? 'none yet'}`);
}

function drawContainerRow(canvas: Canvas, y: number, name: string, pod: Pod, view: PodView): void {
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  const status = [...initContainerStatuses, ...containerStatuses].find(
    (each) => each.name === name,
  );
  const [state, tone] = describeState(status, view.startsAt.get(name), view.now);
  canvas.put(1, y, name, 'strong');
  canvas.put(columns.state, y, state, tone);
  canvas.put(columns.restarts, y, String(status?.restartCount ?? 0));
  if (!status?.state?.running) return;
  let column: number = columns.probes;
  for (const type of probeTypes) {
    const results = view.processes.recentResults(name, type);
    if (results.length === 0) continue;
    canvas.put(column, y, type, 'dim');
    column += type.length + 1;
    for (const result of results) {
      canvas.put(
        column,
        y,
        result === 'success' ? '✓' : '✗',
        result === 'success' ? 'good' : 'bad',
      );
      column += 1;
    }
    column += 1;
  }
}

function describeState(
  status: ContainerStatus | undefined,
  startsAt: number | undefined,
  now: number,
): [string, Tone] {
  const { running, terminated, waiting } = status?.state ?? {};
  if (running) {
    const seconds = (now - parseTime(running.startedAt!)) / 1000;
    return [`running for ${Math.max(0, seconds)} s`, status?.ready ? 'good' : 'accent'];
  }
  if (terminated)
    return [`exited with ${terminated.exitCode}`, terminated.exitCode === 0 ? 'plain' : 'bad'];
  if (startsAt === undefined || !waiting) return ['waiting for its turn', 'dim'];
  return [`restarts in ${Math.max(0, startsAt - now) / 1000} s`, 'warn'];
}
