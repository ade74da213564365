import {
  Canvas,
  type Card,
  clipText,
  joinClauses,
  joinItems,
  type Line,
  type Panel,
  padText,
  type Step,
  span,
  type Tone,
  t,
  textWidth,
} from '#simulation';
import type { ApiView } from './choices.ts';
import { formatSpec } from './deployment-strategy.ts';
import { formatContent, formatSubject, names, tokenLabels } from './request.ts';
import { type RequestStage, type StageResult, stageNames, stages } from './stages.ts';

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
  const { number, response } = view;
  const [subject, content] = summarizeRequest(view);
  drawRow(canvas, 0, t('request {number}', { number }), subject, 'strong');
  putTruncated(canvas, noteColumn, 1, content);
  for (const [i, stage] of stages.entries())
    drawStep(canvas, 2 + i, toStep(stage, view.stageResults));
  drawRow(canvas, 9, t('api::answer'), shortenResponse(response ?? ''), 'strong');
  for (const [i, { number, selector, received }] of view.watchers.entries())
    drawRow(
      canvas,
      10 + i,
      t('watcher {id}', { id: number }),
      padText(selector || t('selector::all'), 12) + joinItems(received),
      received.length > 0 ? 'accent' : 'dim',
    );
  for (const [i, name] of names.entries())
    drawRow(canvas, 13 + i, t('stored {name}', { name }), describeStored(view, name));
  return canvas.lines();
}

/** Describes what `drawApi` draws. */
export function buildApiPanels(view: ApiView): Panel[] {
  const [subject, content] = summarizeRequest(view);
  const request: Card = {
    name: t('request {number}', { number: view.number }),
    facts: [span(subject), span(content, 'dim')],
    tone: 'accent',
  };
  const response: Step = {
    name: t('api::response'),
    facts: [span(view.response ?? '', 'strong')],
    ...(view.response && { mark: span('←', 'accent') }),
  };
  const stored = names.map(
    (name): Card => ({
      name: t('stored {name}', { name }),
      facts: [span(describeStored(view, name))],
    }),
  );
  const watchers = view.watchers.map(
    ({ number, selector, received }): Card => ({
      name: t('watcher {id}', { id: number }),
      facts: [
        span(selector || t('selector::all'), 'dim'),
        ...received.map((event) => span(event, 'accent')),
      ],
      ...(received.length > 0 && { tone: 'accent' }),
    }),
  );
  return [
    { kind: 'cards', cards: [request] },
    {
      kind: 'steps',
      steps: [...stages.map((stage) => toStep(stage, view.stageResults)), response],
    },
    { kind: 'cards', cards: [...stored, ...watchers] },
  ];
}

/** Leaves out an error's message if it doesn't fit. The narration has it in full. */
function shortenResponse(response: string): string {
  return textWidth(response) <= columns - noteColumn ? response : response.replace(/: .*/, '');
}

function summarizeRequest({ request }: ApiView): [subject: string, content: string] {
  return [
    t('{action}, with {token}', {
      action: formatSubject(request),
      token: t(tokenLabels[request.token]),
    }),
    [formatContent(request), request.rival && t('someone writes first')]
      .filter(Boolean)
      .join(t('clauses::; ')),
  ];
}

/** Describes a stage's latest result. The registry's stages start over after a retry. */
function toStep(stage: RequestStage, results: readonly StageResult[]): Step {
  const lastRetry = results.findLastIndex(({ outcome }) => outcome === 'retried');
  const current = results.filter(
    (each, index) => index >= lastRetry || isBeforeRegistry(each.stage),
  );
  const result = current.findLast((each) => each.stage === stage);
  const name = t(stageNames[stage]);
  if (!result) return { name, facts: [] };
  const { symbol, tone } = outcomeStyles[result.outcome];
  const note = span(result.note, result.outcome === 'passed' ? 'plain' : tone);
  return { name, mark: span(symbol, tone), facts: [note] };
}

function drawStep(canvas: Canvas, rowIndex: number, { name, mark, facts: [note] }: Step): void {
  canvas.put(1, rowIndex, mark?.text ?? '·', mark?.tone ?? 'dim');
  canvas.put(3, rowIndex, name, mark ? 'plain' : 'dim');
  if (note) putTruncated(canvas, noteColumn, rowIndex, note.text, note.tone);
}

function isBeforeRegistry(stage: RequestStage): boolean {
  return stage === 'authentication' || stage === 'authorization';
}

function describeStored({ cache }: ApiView, name: string): string {
  const object = cache.objects.find(({ metadata }) => metadata.name === name);
  if (!object) return '–';
  const { resourceVersion, generation } = object.metadata;
  return joinClauses([
    t('version {version}, generation {generation}', {
      version: resourceVersion,
      generation: String(generation),
    }),
    formatSpec(object),
    object.status !== undefined && '+status',
  ]);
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
  canvas.put(
    column,
    rowIndex,
    textWidth(text) <= width ? text : `${clipText(text, width - 1)}…`,
    tone,
  );
}
