import {
  banner,
  Canvas,
  type Cell,
  chip,
  type Drawing,
  padText,
  plural,
  type Span,
  span,
  t,
} from '#simulation';

/** A client and its statistics. */
export interface Client {
  readonly flow: string;
  readonly level: string;
  /** How many steps its most recently started request had to wait. */
  lastWait?: number;
  rejected: number;
}

/** A snapshot of the apiserver. Each request is represented by its client. */
export interface Queues {
  readonly clients: readonly Client[];
  readonly seats: readonly (Client | undefined)[];
  /** Oldest first. */
  readonly waiting: readonly Client[];
  readonly isFirstCome: boolean;
  /** How many requests can wait, in total or at each level. */
  readonly capacity: string;
}

const columns = [1, 10, 24, 43, 55];

/** Draws the seats, and the requests that wait for them: in one queue, or in a queue per flow. */
export function drawQueues(queues: Queues): Drawing {
  const { clients, seats, waiting, isFirstCome, capacity } = queues;
  const order = isFirstCome ? t('one first-come queue') : t('flow control: one queue per flow');
  const limit = span(t('flow::capacity: {capacity}', { capacity }), 'dim');
  const occupants = seats.map((client) =>
    client ? span(`■ ${client.flow}`, 'accent') : span(t('flow::free'), 'dim'),
  );
  const queue = isFirstCome ? [span(t('flow::front ◂'), 'dim'), ...drawSharedQueue(waiting)] : [];
  const header = [
    t('flow::flow'),
    t('flow::level'),
    t('flow::waiting'),
    t('flow::last wait'),
    t('flow::rejected'),
  ].map((text) => span(text, 'dim'));
  const rows = clients.map((client) => buildClientRow(client, queues));
  const legend = t('flow::■ one request');
  const cards = occupants.map((flow, i) => ({
    name: t('seat {number}', { number: i + 1 }),
    facts: [flow],
    tone: flow.tone,
  }));

  const canvas = new Canvas();
  const boxes = occupants.map(({ text, tone }) => span(`[${padText(text, 9)}]`, tone));
  canvas.putRows(columns, 0, [[span(t('flow::seats'), 'dim'), boxes]]);
  canvas.putRows(columns, 2, [[[span(order, 'strong'), limit]]], 2);
  const runs = queue.map((each) => (each.isChip ? span(`[${each.text}]`, each.tone) : each));
  canvas.putRows(columns, 3, [[runs]]);
  canvas.putRows(columns, 5, [header, ...rows, [span(legend, 'dim')]]);
  return {
    picture: canvas.lines(),
    panels: [
      { kind: 'cards', cards },
      banner(order, limit, ...queue),
      { kind: 'table', widths: [5, 7, 12, 5, 5], header, rows, legend: [legend] },
    ],
  };
}

function buildClientRow(client: Client, { waiting, isFirstCome }: Queues): Cell[] {
  const { level, flow, lastWait, rejected } = client;
  const { length } = waiting.filter((other) => other === client);
  const wait =
    lastWait === undefined ? '-' : plural('flow::{count} step', 'flow::{count} steps', lastWait);
  return [
    flow,
    isFirstCome ? '-' : level,
    [span(String(length)), ...(isFirstCome ? [] : [chip('■'.repeat(length), 'accent')])],
    span(wait, (lastWait ?? 0) > 2 ? 'bad' : 'plain'),
    rejected > 0 ? span(`✗ ${rejected}`, 'bad') : '0',
  ];
}

/** Groups consecutive requests from the same client: `■■■ crawler`, `■ shop`, `■■ crawler`. */
function drawSharedQueue(waiting: readonly Client[]): Span[] {
  const starts = [...waiting.keys()].filter((i) => waiting[i] !== waiting[i - 1]);
  return starts.map((start, i) => {
    const length = (starts[i + 1] ?? waiting.length) - start;
    return chip(`${'■'.repeat(length)} ${waiting[start]!.flow}`, 'accent');
  });
}
