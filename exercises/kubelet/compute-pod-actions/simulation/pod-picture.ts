import { type ContainerStatus, type Pod, parseTime, type Stored } from 'course/kit';
import { Canvas, type Line, type Tone } from '#simulation';
import { type Lifelines, markLegend } from './lifelines.ts';
import { isReady } from './status-news.ts';
import { containerNames, type Programs, probeTypes } from './web-pod.ts';

/** What the picture shows. */
export interface PodScene {
  /** Absent while no Pod is bound to the node. */
  readonly pod: Stored<Pod> | undefined;
  readonly now: number;
  /** When the Pod was bound. */
  readonly since: number;
  readonly programs: Programs;
  readonly lifelines: Lifelines;
  /** When containers that keep ending are started again. */
  readonly startsAt: ReadonlyMap<string, number>;
}

const columns = { state: 11, restarts: 37, answers: 47, line: 11 } as const;
const lineWidth = 60;
const phaseTones: Readonly<Record<string, Tone>> = { Running: 'good', Failed: 'bad' };

/** The Pod as the apiserver knows it, how its containers were in the last two minutes, and how they are now. */
export function podPicture(scene: PodScene): Line[] {
  const canvas = new Canvas();
  if (!scene.pod) {
    canvas.put(1, 0, 'No Pod is bound to n1.', 'dim');
    return canvas.lines();
  }
  heading(canvas, scene.pod, scene);
  for (const [index, name] of containerNames.entries()) {
    canvas.put(1, 2 + index, name);
    for (const [offset, { text, tone }] of scene.lifelines.line(name, lineWidth).entries())
      canvas.put(columns.line + offset, 2 + index, text, tone);
    row(canvas, 6 + index, name, scene.pod, scene);
  }
  const heads = { state: 'state', restarts: 'restarts', answers: 'recent probes' };
  for (const [name, text] of Object.entries(heads))
    canvas.put(columns[name as keyof typeof heads], 5, text, 'dim');
  canvas.put(1, 10, markLegend, 'dim');
  return canvas.lines();
}

/** `1:07` */
export function clockText(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

function heading(canvas: Canvas, pod: Stored<Pod>, scene: PodScene): void {
  const { metadata, spec, status } = pod;
  const ready = isReady(pod);
  const ending = metadata.deletionTimestamp ? ', being deleted' : '';
  canvas.put(1, 0, `Pod web on n1${ending}`, 'strong');
  canvas.put(columns.restarts, 0, `restartPolicy ${spec?.restartPolicy}`);
  canvas.put(70, 0, clockText(scene.now - scene.since).padStart(5));
  const phase = status?.phase ?? 'Pending';
  canvas.put(1, 1, phase, phaseTones[phase] ?? 'plain');
  canvas.put(columns.state, 1, `Ready ${ready ? 'True' : 'False'}`, ready ? 'good' : 'warn');
  canvas.put(columns.restarts, 1, `address ${status?.podIP ?? 'none yet'}`);
}

function row(canvas: Canvas, at: number, name: string, pod: Pod, scene: PodScene): void {
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  const found = [...initContainerStatuses, ...containerStatuses].find((each) => each.name === name);
  const [state, tone] = stateOf(found, scene.startsAt.get(name), scene.now);
  canvas.put(1, at, name, 'strong');
  canvas.put(columns.state, at, state, tone);
  canvas.put(columns.restarts, at, String(found?.restartCount ?? 0));
  if (!found?.state?.running) return;
  let column: number = columns.answers;
  for (const type of probeTypes) {
    const answers = scene.programs.answers(name, type);
    if (answers.length === 0) continue;
    canvas.put(column, at, type, 'dim');
    column += type.length + 1;
    for (const answer of answers) {
      canvas.put(
        column,
        at,
        answer === 'success' ? '✓' : '✗',
        answer === 'success' ? 'good' : 'bad',
      );
      column += 1;
    }
    column += 1;
  }
}

function stateOf(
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
