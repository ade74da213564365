import type { Pod, Stored } from 'course/kit';
import { Canvas, type Line, type Span, t, textWidth } from '#simulation';
import { markLegend } from './container-timelines.ts';
import { noPodMessage, type PodView, summarizeContainer, summarizePod } from './pod-summary.ts';
import { containerNames } from './web-pod.ts';

const columns = { state: 11, starts: 37, probes: 47, line: 11 } as const;
const timelineWidth = 60;

/**
 * Draws the Pod's status, a timeline of its containers over the last two minutes, and their current
 * states.
 */
export function drawPod(view: PodView): Line[] {
  const canvas = new Canvas();
  if (!view.pod) {
    canvas.put(1, 0, t(noPodMessage), 'dim');
    return canvas.lines();
  }
  drawHeading(canvas, view.pod, view);
  for (const [index, name] of containerNames.entries()) {
    canvas.put(1, 2 + index, name);
    for (const [offset, { text, tone }] of view.timelines.line(name, timelineWidth).entries())
      canvas.put(columns.line + offset, 2 + index, text, tone);
    drawContainerRow(canvas, 6 + index, name, view);
  }
  const headers = {
    state: t('header::state'),
    starts: t('header::starts'),
    probes: t('recent probes'),
  };
  for (const [name, text] of Object.entries(headers))
    canvas.put(columns[name as keyof typeof headers], 5, text, 'dim');
  canvas.put(1, 10, t(markLegend), 'dim');
  return canvas.lines();
}

function drawHeading(canvas: Canvas, pod: Stored<Pod>, view: PodView): void {
  const { title, phase, ready, policy, address, age } = summarizePod(pod, view);
  const put = (x: number, y: number, { text, tone }: Span) => canvas.put(x, y, text, tone);
  put(1, 0, title);
  put(columns.starts, 0, policy);
  canvas.put(70, 0, age.text.padStart(5));
  put(1, 1, phase);
  put(columns.state, 1, ready);
  put(columns.starts, 1, address);
}

function drawContainerRow(canvas: Canvas, y: number, name: string, view: PodView): void {
  const { state, starts, probes } = summarizeContainer(name, view);
  canvas.put(1, y, name, 'strong');
  canvas.put(columns.state, y, state.text, state.tone);
  canvas.put(columns.starts, y, String(starts));
  let column: number = columns.probes;
  for (const { type, results } of probes) {
    canvas.put(column, y, type, 'dim');
    column += textWidth(type) + 1;
    for (const { text, tone } of results) canvas.put(column++, y, text, tone);
    column += 1;
  }
}
