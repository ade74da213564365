import type { FlowDecision, FlowLimits } from 'course/kit';
import { type Answer, Board, countNoun, type LoneStage, type Mismatch } from '#scene';

export const exercise = 'apiserver/flow-control';
const you = 'your flow control';
const mostDrawn = 8;
const levels = {
  loud: 'users',
  quiet: 'users',
  shop: 'users',
  blog: 'users',
  lease: 'nodes',
  job: 'jobs',
} as const;

export type Flow = keyof typeof levels;
type OpenRequests = Partial<Record<Flow, number>>;

interface Sent {
  readonly id: number;
  readonly flow: Flow;
  state: 'waits' | 'runs' | 'refused' | 'done';
}

/** Carries out the file's decisions, and draws the seats and the queues. */
export class Server {
  readonly board: Board;
  readonly flows: readonly Flow[];
  readonly #limits: FlowLimits;
  readonly #sent: Sent[] = [];
  /** In the order of their starts. */
  readonly #running: Sent[] = [];
  #now = 0;

  constructor(stage: LoneStage, limits: FlowLimits, flows: readonly Flow[]) {
    this.board = new Board(stage, exercise, [{ name: you, mine: true }]);
    this.flows = flows;
    this.#limits = limits;
    this.#draw(false);
  }

  /** Creates a new FlowControl. */
  async open(): Promise<void> {
    await this.board.ask('server.open', this.#limits);
  }

  list(state: Sent['state'], flow?: Flow): Sent[] {
    const requests = state === 'runs' ? this.#running : this.#sent;
    return requests.filter((each) => each.state === state && (!flow || each.flow === flow));
  }

  countOpen(flow: Flow): number {
    return this.list('waits', flow).length + this.list('runs', flow).length;
  }

  /** Each flow sends until it has this many requests open. */
  async fill(wanted: OpenRequests): Promise<Mismatch | undefined> {
    for (const flow of this.flows)
      for (let missing = (wanted[flow] ?? 0) - this.countOpen(flow); missing > 0; missing--) {
        const mismatch = await this.arrive(flow, false);
        if (mismatch) return mismatch;
      }
    return undefined;
  }

  /** Lets `count` requests finish. The flows send more before each finish. */
  async serve(count: number, wanted: () => OpenRequests): Promise<Mismatch | undefined> {
    for (let left = count; left > 0; left--) {
      const mismatch = (await this.fill(wanted())) ?? (await this.finish(() => false));
      if (mismatch) return mismatch;
    }
    return undefined;
  }

  async arrive(flow: Flow, isTold: boolean): Promise<Mismatch | undefined> {
    const sent: Sent = { id: this.#sent.length + 1, flow, state: 'waits' };
    this.#sent.push(sent);
    const request = { id: sent.id, level: levels[flow], flow };
    const answer = await this.board.ask<FlowDecision[]>('server.arrive', request, this.#now);
    return this.#carryOut(answer, `arrive(${nameOf(sent)})`, sent, () => isTold);
  }

  async finish(isTold: () => boolean): Promise<Mismatch | undefined> {
    const sent = this.#running.shift();
    if (!sent) return undefined;
    sent.state = 'done';
    this.#now += 10;
    const answer = await this.board.ask<FlowDecision[]>('server.finish', sent.id, this.#now);
    return this.#carryOut(answer, `finish(${nameOf(sent)})`, sent, isTold);
  }

  async #carryOut(
    answer: Answer<FlowDecision[]>,
    asked: string,
    sent: Sent,
    isTold: () => boolean,
  ): Promise<Mismatch | undefined> {
    if (!Array.isArray(answer.value))
      return { wanted: 'an array of decisions', came: `${asked} didn't return an array` };
    const told: string[] = [];
    let travels = { from: you, to: queueOf(sent.flow), label: nameOf(sent) };
    for (const decision of answer.value) {
      const chosen = this.list('waits').find(({ id }) => id === decision?.id);
      if (!chosen)
        return {
          wanted: 'decisions about waiting requests',
          came: `${asked} decided on request ${decision?.id}, which isn't waiting`,
        };
      const starts = decision.do === 'start';
      chosen.state = starts ? 'runs' : 'refused';
      if (starts) this.#running.push(chosen);
      told.push(`${starts ? 'start' : 'refuse'} ${nameOf(chosen)}`);
      travels = { from: you, to: starts ? 'seats' : 'refused', label: nameOf(chosen) };
    }
    this.#draw(answer.mine);
    const mismatch = this.#judge(answer.value);
    const answered = told.join(', ') || 'no decision';
    if (mismatch || isTold())
      await this.board.tell(answer, { asked, answered, meaning: '', travels });
    return mismatch;
  }

  #judge(decisions: readonly FlowDecision[]): Mismatch | undefined {
    const { seats, levels } = this.#limits;
    const room = levels.find(({ name }) => name === 'users')!.maxWaitingPerFlow;
    const [running, loud] = [this.#running.length, this.list('waits', 'loud').length];
    const refused = this.list('refused').find(({ flow }) => flow !== 'loud');
    if (running > seats)
      return {
        wanted: `at most ${countNoun(seats, 'request')} to run`,
        came: `${running} are running`,
      };
    if (running < seats && this.list('waits').length > 0)
      return { wanted: 'no free seat while a request is waiting', came: 'a seat is free' };
    if (loud > room)
      return { wanted: `at most ${room} requests per flow to wait`, came: `${loud} are waiting` };
    if (refused)
      return { wanted: `the ${refused.flow} request to get a seat`, came: 'it was rejected' };
    const odd = decisions.find((each) => each.do !== 'start' && each.code !== 429);
    if (!odd) return undefined;
    const { do: action, code } = odd as { do?: unknown; code?: unknown };
    return {
      wanted: 'a start, or a rejection with 429',
      came: `request ${odd.id} got do: ${JSON.stringify(action)}, code: ${JSON.stringify(code)}`,
    };
  }

  #draw(mine: boolean): void {
    const set = (name: string, list: readonly Sent[], tell = nameOf) =>
      this.board.set({
        name,
        items: list.slice(0, mostDrawn).map((each) => ({ text: tell(each), mine })),
        ...(list.length > mostDrawn && { note: `${list.length} total` }),
      });
    set('seats', this.#running);
    for (const flow of this.flows)
      set(queueOf(flow), this.list('waits', flow), ({ id }) => `${id}`);
    set('refused', this.list('refused'), ({ id }) => `${id}`);
    const served = this.flows.map((flow) => `${flow} ${this.list('done', flow).length}`);
    this.board.set({ name: 'served', note: served.join(', ') });
  }
}

function nameOf({ id, flow }: Sent): string {
  return `${flow} ${id}`;
}

function queueOf(flow: Flow): string {
  return `${flow} waits`;
}
