import {
  alignText,
  banner,
  type Drawing,
  line,
  padSpan,
  pluralize,
  type Span,
  span,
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
}

const columns = [0, 14, 23, 43, 53];
const header = ['level', 'flow', 'waiting', 'last wait', 'rejected'];

type ClientRow = [level: string, flow: string, waiting: Span, wait: Span, rejected: Span];

/**
 * Draws the seats and each flow's queue. A waiting request appears as the first letter of its flow.
 */
export function drawQueues({ clients, seats, waiting, isFirstCome }: Queues): Drawing {
  const order = isFirstCome ? 'one first-come queue' : 'flow control';
  const occupants = seats.map((client) =>
    client ? span(client.flow, 'accent') : span('free', 'dim'),
  );
  const queue = isFirstCome ? [span('front ', 'dim'), drawInitials(waiting)] : [];
  const rows = clients.map((client) => buildClientRow(client, waiting));
  const cards = occupants.map((flow, i) => ({
    name: `seat ${i + 1}`,
    facts: [flow],
    tone: flow.tone,
  }));
  return {
    picture: [
      line('order  ', span(order, 'strong')),
      line('seats  ', ...occupants.map(({ text, tone }) => span(`[${text.padEnd(7)}] `, tone))),
      isFirstCome ? line('queue  ', ...queue) : line(),
      line(),
      line(span(alignText(columns, header), 'dim')),
      ...rows.map(([level, flow, requests, wait, rejected]) =>
        line(
          alignText(columns, [level, flow, '']),
          padSpan(requests, 20),
          padSpan(wait, 11),
          rejected,
        ),
      ),
    ],
    panels: [
      { kind: 'cards', cards },
      banner(order, ...queue),
      { kind: 'table', widths: [8, 5, 10, 5, 5], header, rows },
    ],
  };
}

function buildClientRow(client: Client, waiting: readonly Client[]): ClientRow {
  const { level, flow, lastWait, rejected } = client;
  const wait = lastWait === undefined ? '-' : pluralize(lastWait, 'step');
  return [
    level,
    flow,
    drawInitials(waiting.filter((other) => other === client)),
    span(wait, (lastWait ?? 0) > 2 ? 'bad' : 'plain'),
    span(String(rejected), rejected > 0 ? 'bad' : 'plain'),
  ];
}

function drawInitials(requests: readonly Client[]): Span {
  return span(requests.map(({ flow }) => flow[0]).join(''), 'accent');
}
