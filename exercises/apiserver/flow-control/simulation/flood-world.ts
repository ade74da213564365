import type { FlowDecision, FlowLimits, Random } from 'course/kit';
import { type Choice, type Frame, joinClauses, plural, type SimulationRun, t } from '#simulation';
import { FirstComeQueue } from './first-come-queue.ts';
import { type Client, drawQueues } from './queue-picture.ts';

type Control = Pick<FirstComeQueue, 'arrive' | 'finish'>;

/** The exercise's module. */
export type FlowControlPart = typeof import('#exercise/apiserver/flow-control');

const limits: FlowLimits = {
  seats: 3,
  levels: [
    { name: 'node-high', shares: 40, maxWaiting: 3, maxWaitingPerFlow: 3 },
    { name: 'workload-low', shares: 100, maxWaiting: 12, maxWaitingPerFlow: 12 },
  ],
};
const totalQueueLength = limits.levels.reduce((sum, level) => sum + level.maxWaiting, 0);
const stepMs = 100;
const floodPerStep = 8;

/**
 * Simulates three clients competing for the apiserver's seats (slots for running requests). Each
 * request holds its seat for one step. The node and the shop send one request at a time. The user
 * can make the crawler flood, and compare flow control with a plain first-come queue.
 */
export class FloodWorld implements SimulationRun {
  readonly #part: FlowControlPart;
  readonly #random: Random;
  readonly #node: Client = { flow: 'node-1', level: 'node-high', rejected: 0 };
  readonly #shop: Client = { flow: 'shop', level: 'workload-low', rejected: 0 };
  readonly #crawler: Client = { flow: 'crawler', level: 'workload-low', rejected: 0 };
  readonly #clients = [this.#node, this.#shop, this.#crawler];
  readonly #waiting = new Map<number, { client: Client; since: number }>();
  readonly #running = new Map<number, Client>();
  #control: Control;
  #isFirstCome = false;
  #isFlooding = false;
  #step = 0;
  #lastId = 0;
  #narration = [t('The apiserver has 3 free seats. Each request holds its seat for one step.')];

  constructor(part: FlowControlPart, random: Random) {
    this.#part = part;
    this.#random = random;
    this.#control = new part.FlowControl(limits);
  }

  step(): void {
    const now = ++this.#step * stepMs;
    const rejectedBefore = this.#crawler.rejected;
    const senders = this.#pickSenders();
    this.#narration = [];
    for (const id of [...this.#running.keys()]) {
      this.#running.delete(id);
      this.#applyDecisions(this.#control.finish(id, now));
    }
    for (const client of senders) {
      const request = { id: ++this.#lastId, level: client.level, flow: client.flow };
      this.#waiting.set(request.id, { client, since: this.#step });
      this.#applyDecisions(this.#control.arrive(request, now));
    }
    this.#narrateWaiting(this.#crawler.rejected - rejectedBefore);
  }

  choices(): Choice[] {
    return [
      {
        id: 'flood',
        label: this.#isFlooding ? t('stop the flood') : t('start the flood'),
        target: this.#crawler.flow,
      },
      {
        id: 'swap',
        label: this.#isFirstCome ? t('swap in flow control') : t('swap in a first-come queue'),
      },
    ];
  }

  choose(id: string): void {
    this.#narration = [id === 'flood' ? this.#toggleFlood() : this.#swapQueueing()];
  }

  frame(): Frame {
    const running = [...this.#running.values()];
    const drawing = drawQueues({
      clients: this.#clients,
      seats: Array.from({ length: limits.seats }, (_, seat) => running[seat]),
      waiting: [...this.#waiting.values()].map(({ client }) => client),
      isFirstCome: this.#isFirstCome,
      capacity: this.#isFirstCome
        ? String(totalQueueLength)
        : joinClauses(limits.levels.map(({ name, maxWaiting }) => `${name} ${maxWaiting}`)),
    });
    return { sentences: this.#narration, ...drawing };
  }

  #toggleFlood(): string {
    this.#isFlooding = !this.#isFlooding;
    return this.#isFlooding
      ? t('The crawler now sends {count} requests per step, but only {seats} can run.', {
          count: floodPerStep,
          seats: limits.seats,
        })
      : t('The crawler stops flooding.');
  }

  #swapQueueing(): string {
    this.#isFirstCome = !this.#isFirstCome;
    this.#control = this.#isFirstCome
      ? new FirstComeQueue(limits.seats, totalQueueLength)
      : new this.#part.FlowControl(limits);
    this.#waiting.clear();
    this.#running.clear();
    for (const client of this.#clients) Object.assign(client, { lastWait: undefined, rejected: 0 });
    return this.#isFirstCome
      ? t('The apiserver restarts with a single first-come queue that holds {count} requests.', {
          count: totalQueueLength,
        })
      : t('The apiserver restarts with flow control.');
  }

  /** Returns the sender of each request in this step, in order of arrival. */
  #pickSenders(): Client[] {
    const crawlerRequests = this.#isFlooding ? floodPerStep : this.#random.intn(2);
    const senders = Array<Client>(crawlerRequests).fill(this.#crawler);
    for (const client of [this.#node, this.#shop]) {
      if (this.#getWaiting(client).length === 0 && this.#random.intn(3) > 0)
        senders.splice(this.#random.intn(senders.length + 1), 0, client);
    }
    return senders;
  }

  #applyDecisions(decisions: readonly FlowDecision[]): void {
    for (const decision of decisions) {
      const { client, since } = this.#waiting.get(decision.id)!;
      this.#waiting.delete(decision.id);
      const wait = this.#step - since;
      if (decision.do === 'start') {
        this.#running.set(decision.id, client);
        client.lastWait = wait;
      } else client.rejected++;
      if (client === this.#crawler) continue;
      this.#narration.push(describeDecision(decision, this.#nameRequest(client), wait));
    }
  }

  #narrateWaiting(rejected: number): void {
    for (const client of [this.#node, this.#shop]) {
      for (const { since } of this.#getWaiting(client)) {
        const request = this.#nameRequest(client);
        this.#narration.push(
          since === this.#step
            ? t('flow::{request} has to wait.', { request })
            : t('flow::{request} is still waiting.', { request }),
        );
      }
    }
    const seats = [...this.#running.values()].filter((client) => client === this.#crawler).length;
    const waiting = this.#getWaiting(this.#crawler).length;
    if (seats + waiting + rejected > 0)
      this.#narration.push(describeCrawler(seats, waiting, rejected));
    if (this.#narration.length === 0)
      this.#narration.push(t('No client sends a request in this step.'));
  }

  #nameRequest(client: Client): string {
    return client === this.#node ? t("flow::The node's lease") : t("flow::The shop's request");
  }

  #getWaiting(client: Client): { since: number }[] {
    return [...this.#waiting.values()].filter((request) => request.client === client);
  }
}

function describeDecision(decision: FlowDecision, request: string, wait: number): string {
  if (decision.do !== 'start') return t('flow::{request} is rejected with 429.', { request });
  if (wait === 0) return t('{request} gets a seat immediately.', { request });
  return plural(
    '{request} gets a seat after {count} step.',
    '{request} gets a seat after {count} steps.',
    wait,
    { request },
  );
}

function describeCrawler(seats: number, waiting: number, rejected: number): string {
  if (rejected === 0)
    return t('The crawler has {seats} running and {waiting} waiting.', { seats, waiting });
  return plural(
    'The crawler has {seats} running and {waiting} waiting, and gets {count} rejection.',
    'The crawler has {seats} running and {waiting} waiting, and gets {count} rejections.',
    rejected,
    { seats, waiting },
  );
}
