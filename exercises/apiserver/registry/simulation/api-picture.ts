import { Canvas, type Line, type Tone } from '#simulation';
import type { ApiView } from './choices.ts';
import { formatSpec } from './deployment-strategy.ts';
import { formatContent, formatSubject, names, tokenLabels } from './request.ts';
import { type RequestStage, type StageResult, stages } from './stages.ts';

const columns = 76;
const noteColumn = 19;

/** The symbol and color for each outcome. */
const outcomeStyles: Readonly<
  Record<StageResult['outcome'], { readonly symbol: string; readonly tone: Tone }>
> = {
  passed: { symbol: '✓', tone: 'good' },
  rejected: { symbol: '✗', tone: 'bad' },
  retried: { symbol: '↪', tone: 'warn' },
};

/** Draws the request, each stage's result, the response, the watchers and the stored objects. */
export function drawApi(view: ApiView): Line[] {
  const canvas = new Canvas();
  const { request, number, response } = view;
  drawRow(
    canvas,
    0,
    `request ${number}`,
    `${formatSubject(request)}, with ${tokenLabels[request.token]}`,
    'strong',
  );
  putTruncated(
    canvas,
    noteColumn,
    1,
    [formatContent(request), request.rival && 'another client writes first']
      .filter(Boolean)
      .join('; '),
  );
  for (const [i, stage] of stages.entries()) drawStageRow(canvas, 2 + i, stage, view.stageResults);
  drawRow(canvas, 9, 'answer', response ?? '', 'strong');
  for (const [i, { number, selector, received }] of view.watchers.entries())
    drawRow(
      canvas,
      10 + i,
      `watcher ${number}`,
      [`${selector || 'all'}`.padEnd(12), received.join(', ')].join(''),
      received.length > 0 ? 'accent' : 'dim',
    );
  for (const [i, name] of names.entries())
    drawRow(canvas, 13 + i, `stored ${name}`, describeStored(view, name));
  return canvas.lines();
}

/** Draws a stage's latest result. The registry's stages show only results since the last retry. */
function drawStageRow(
  canvas: Canvas,
  rowIndex: number,
  stage: RequestStage,
  results: readonly StageResult[],
): void {
  const lastRetry = results.findLastIndex(({ outcome }) => outcome === 'retried');
  const current = results.filter(
    (each, index) => index >= lastRetry || isBeforeRegistry(each.stage),
  );
  const result = current.findLast((each) => each.stage === stage);
  const { symbol, tone } = result
    ? outcomeStyles[result.outcome]
    : ({ symbol: '·', tone: 'dim' } as const);
  canvas.put(1, rowIndex, symbol, tone);
  canvas.put(3, rowIndex, stage, result ? 'plain' : 'dim');
  putTruncated(
    canvas,
    noteColumn,
    rowIndex,
    result?.note ?? '',
    result?.outcome === 'passed' ? 'plain' : tone,
  );
}

function isBeforeRegistry(stage: RequestStage): boolean {
  return stage === 'authentication' || stage === 'authorization';
}

function describeStored({ cache }: ApiView, name: string): string {
  const object = cache.objects.find(({ metadata }) => metadata.name === name);
  if (!object) return '–';
  const { resourceVersion, generation } = object.metadata;
  const status = object.status === undefined ? '' : ', with a status';
  return `version ${resourceVersion}, generation ${generation}, ${formatSpec(object)}${status}`;
}

function drawRow(
  canvas: Canvas,
  rowIndex: number,
  label: string,
  text: string,
  tone: Tone = 'plain',
): void {
  canvas.put(3, rowIndex, label, 'dim');
  putTruncated(canvas, noteColumn, rowIndex, text, tone);
}

/** Writes text to the canvas, truncating it with an ellipsis if it doesn't fit. */
function putTruncated(
  canvas: Canvas,
  column: number,
  rowIndex: number,
  text: string,
  tone: Tone = 'plain',
): void {
  const width = columns - column;
  canvas.put(column, rowIndex, text.length <= width ? text : `${text.slice(0, width - 1)}…`, tone);
}
