import { type Line, line, pluralize, span } from '#simulation';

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

/**
 * Draws the seats and each flow's queue. A waiting request appears as the first letter of its flow.
 */
export function drawQueues({ clients, seats, waiting, isFirstCome }: Queues): Line[] {
  const formatInitials = (requests: readonly Client[]) =>
    requests.map(({ flow }) => flow[0]).join('');
  const drawSeat = (occupant: Client | undefined) =>
    span(`[${(occupant?.flow ?? 'free').padEnd(7)}] `, occupant ? 'accent' : 'dim');
  const drawClient = (client: Client) => {
    const { level, flow, lastWait, rejected } = client;
    const wait = lastWait === undefined ? '-' : pluralize(lastWait, 'step');
    return line(
      `${level.padEnd(14)}${flow.padEnd(9)}`,
      span(formatInitials(waiting.filter((other) => other === client)).padEnd(20), 'accent'),
      span(wait.padEnd(11), (lastWait ?? 0) > 2 ? 'bad' : 'plain'),
      span(String(rejected), rejected > 0 ? 'bad' : 'plain'),
    );
  };
  return [
    line('order  ', span(isFirstCome ? 'one first-come queue' : 'flow control', 'strong')),
    line('seats  ', ...seats.map(drawSeat)),
    isFirstCome
      ? line('queue  ', span('front ', 'dim'), span(formatInitials(waiting), 'accent'))
      : line(),
    line(),
    line(span('level         flow     waiting             last wait rejected', 'dim')),
    ...clients.map(drawClient),
  ];
}
