import type { FlowDecision, FlowLimits, Random } from 'course/kit';
import { type Choice, countNoun, type Frame, type SimulationRun } from '#simulation';
import { FirstComeQueue } from './first-come-queue.ts';
import { type Client, drawQueues } from './queue-picture.ts';

type Control = Pick<FirstComeQueue, 'arrive' | 'finish'>;

/** What the simulation needs of the exercise's file. */
export interface FlowControlPart {
  readonly FlowControl: new (limits: FlowLimits) => Control;
}

const limits: FlowLimits = {
  seats: 3,
  levels: [
    { name: 'node-high', shares: 40, maxWaiting: 3, maxWaitingPerFlow: 3 },
    { name: 'workload-low', shares: 100, maxWaiting: 12, maxWaitingPerFlow: 12 },
  ],
};
const allRoom = limits.levels.reduce((sum, level) => sum + level.maxWaiting, 0);
const stepMs = 100;
const floodPerStep = 8;

/** Each request holds its seat for one step. The node and the shop send one request at a time. */
export class FloodWorld implements SimulationRun {
  readonly #part: FlowControlPart;
  readonly #random: Random;
  readonly #node: Client = { flow: 'node-1', level: 'node-high', refused: 0 };
  readonly #shop: Client = { flow: 'shop', level: 'workload-low', refused: 0 };
  readonly #crawler: Client = { flow: 'crawler', level: 'workload-low', refused: 0 };
  readonly #clients = [this.#node, this.#shop, this.#crawler];
  readonly #waiting = new Map<number, { client: Client; since: number }>();
  readonly #running = new Map<number, Client>();
  #control: Control;
  #isFirstCome = false;
  #isFlooding = false;
  #step = 0;
  #lastId = 0;
  #said = ['The apiserver has 3 free seats. Each request holds its seat for one step.'];

  constructor(part: FlowControlPart, random: Random) {
    this.#part = part;
    this.#random = random;
    this.#control = new part.FlowControl(limits);
  }

  step(): void {
    const now = ++this.#step * stepMs;
    const refusedBefore = this.#crawler.refused;
    const senders = this.#pickSenders();
    this.#said = [];
    for (const id of [...this.#running.keys()]) {
      this.#running.delete(id);
      this.#obey(this.#control.finish(id, now));
    }
    for (const client of senders) {
      const request = { id: ++this.#lastId, level: client.level, flow: client.flow };
      this.#waiting.set(request.id, { client, since: this.#step });
      this.#obey(this.#control.arrive(request, now));
    }
    this.#tellWaiting(this.#crawler.refused - refusedBefore);
  }

  choices(): Choice[] {
    return [
      { id: 'flood', label: `${this.#isFlooding ? 'stop' : 'start'} the flood` },
      { id: 'swap', label: `swap in ${this.#isFirstCome ? 'flow control' : 'a first-come queue'}` },
    ];
  }

  choose(id: string): void {
    this.#said = [id === 'flood' ? this.#switchFlood() : this.#swap()];
  }

  frame(): Frame {
    const running = [...this.#running.values()];
    const picture = drawQueues({
      clients: this.#clients,
      seats: Array.from({ length: limits.seats }, (_, seat) => running[seat]),
      waiting: [...this.#waiting.values()].map(({ client }) => client),
      isFirstCome: this.#isFirstCome,
    });
    return { sentences: this.#said, picture };
  }

  #switchFlood(): string {
    this.#isFlooding = !this.#isFlooding;
    return this.#isFlooding
      ? `The crawler now sends ${floodPerStep} requests per step, but only ${limits.seats} can run.`
      : 'The crawler stops flooding.';
  }

  #swap(): string {
    this.#isFirstCome = !this.#isFirstCome;
    this.#control = this.#isFirstCome
      ? new FirstComeQueue(limits.seats, allRoom)
      : new this.#part.FlowControl(limits);
    this.#waiting.clear();
    this.#running.clear();
    for (const client of this.#clients) Object.assign(client, { lastWait: undefined, refused: 0 });
    return this.#isFirstCome
      ? `The apiserver restarts with a single first-come queue that holds ${allRoom} requests.`
      : 'The apiserver restarts with flow control.';
  }

  /** In the order in which their requests arrive. */
  #pickSenders(): Client[] {
    const crawls = this.#isFlooding ? floodPerStep : this.#random.intn(2);
    const senders = Array<Client>(crawls).fill(this.#crawler);
    for (const client of [this.#node, this.#shop])
      if (this.#waitingOf(client).length === 0 && this.#random.intn(3) > 0)
        senders.splice(this.#random.intn(senders.length + 1), 0, client);
    return senders;
  }

  #obey(decisions: readonly FlowDecision[]): void {
    for (const decision of decisions) {
      const { client, since } = this.#waiting.get(decision.id)!;
      this.#waiting.delete(decision.id);
      const wait = this.#step - since;
      if (decision.do === 'start') {
        this.#running.set(decision.id, client);
        client.lastWait = wait;
      } else client.refused++;
      if (client === this.#crawler) continue;
      const seated = `gets a seat ${wait === 0 ? 'immediately' : `after ${countNoun(wait, 'step')}`}`;
      this.#tell(client, decision.do === 'start' ? seated : 'is rejected with 429');
    }
  }

  #tellWaiting(refused: number): void {
    for (const client of [this.#node, this.#shop])
      for (const { since } of this.#waitingOf(client))
        this.#tell(client, since === this.#step ? 'has to wait' : 'is still waiting');
    const seats = [...this.#running.values()].filter((it) => it === this.#crawler).length;
    const waiting = this.#waitingOf(this.#crawler).length;
    const lost = refused > 0 ? `, and gets ${countNoun(refused, 'rejection')}` : '';
    if (seats + waiting + refused > 0)
      this.#said.push(`The crawler has ${seats} running and ${waiting} waiting${lost}.`);
    if (this.#said.length === 0) this.#said.push('No client sends a request in this step.');
  }

  #tell(client: Client, what: string): void {
    this.#said.push(
      `${client === this.#node ? "The node's lease" : "The shop's request"} ${what}.`,
    );
  }

  #waitingOf(client: Client): { since: number }[] {
    return [...this.#waiting.values()].filter((request) => request.client === client);
  }
}
