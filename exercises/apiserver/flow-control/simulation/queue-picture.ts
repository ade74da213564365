import { countNoun, type Line, line, span } from '#simulation';

/** A sender, and how it has fared. */
export interface Client {
  readonly flow: string;
  readonly level: string;
  /** Of its last request that started, in steps. */
  lastWait?: number;
  refused: number;
}

/** The apiserver at one moment, with a client for each request. */
export interface Queues {
  readonly clients: readonly Client[];
  readonly seats: readonly (Client | undefined)[];
  /** Oldest first. */
  readonly waiting: readonly Client[];
  readonly isFirstCome: boolean;
}

/** The seats, and what waits of each flow. A request is the first letter of its flow. */
export function drawQueues({ clients, seats, waiting, isFirstCome }: Queues): Line[] {
  const letters = (all: readonly Client[]) => all.map(({ flow }) => flow[0]).join('');
  const drawSeat = (it: Client | undefined) =>
    span(`[${(it?.flow ?? 'free').padEnd(7)}] `, it ? 'accent' : 'dim');
  const drawClient = (client: Client) => {
    const { level, flow, lastWait, refused } = client;
    const wait = lastWait === undefined ? '-' : countNoun(lastWait, 'step');
    return line(
      `${level.padEnd(14)}${flow.padEnd(9)}`,
      span(letters(waiting.filter((it) => it === client)).padEnd(20), 'accent'),
      span(wait.padEnd(11), (lastWait ?? 0) > 2 ? 'bad' : 'plain'),
      span(String(refused), refused > 0 ? 'bad' : 'plain'),
    );
  };
  return [
    line('order  ', span(isFirstCome ? 'one first-come queue' : 'flow control', 'strong')),
    line('seats  ', ...seats.map(drawSeat)),
    isFirstCome ? line('queue  ', span('front ', 'dim'), span(letters(waiting), 'accent')) : line(),
    line(),
    line(span('level         flow     waiting             last wait rejected', 'dim')),
    ...clients.map(drawClient),
  ];
}
