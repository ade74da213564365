import type { FlowDecision, FlowLimits } from 'course/kit';
import { type Answer, Board, countNoun, type LoneStage, type Mismatch } from '#scene';

export const exercise = 'apiserver/flow-control';
const learnerPartName = 'your flow control';
const maxDrawnRequests = 8;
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

interface TrackedRequest {
  readonly id: number;
  readonly flow: Flow;
  state: 'waits' | 'runs' | 'refused' | 'done';
}

/**
 * A fake apiserver that applies and checks the decisions of the learner's flow control, and draws
 * the seats and queues.
 */
export class FakeApiserver {
  readonly board: Board;
  readonly flows: readonly Flow[];
  readonly #limits: FlowLimits;
  readonly #requests: TrackedRequest[] = [];
  /** In the order in which they started. */
  readonly #running: TrackedRequest[] = [];
  #now = 0;

  constructor(stage: LoneStage, limits: FlowLimits, flows: readonly Flow[]) {
    this.board = new Board(stage, exercise, [{ name: learnerPartName, mine: true }]);
    this.flows = flows;
    this.#limits = limits;
    this.#draw(false);
  }

  /** Creates a new FlowControl. */
  async open(): Promise<void> {
    await this.board.ask('server.open', this.#limits);
  }

  list(state: TrackedRequest['state'], flow?: Flow): TrackedRequest[] {
    const requests = state === 'runs' ? this.#running : this.#requests;
    return requests.filter((each) => each.state === state && (!flow || each.flow === flow));
  }

  countOpen(flow: Flow): number {
    return this.list('waits', flow).length + this.list('runs', flow).length;
  }

  /** Sends requests until each flow has its target number open. */
  async topUp(target: OpenRequests): Promise<Mismatch | undefined> {
    for (const flow of this.flows)
      for (let missing = (target[flow] ?? 0) - this.countOpen(flow); missing > 0; missing--) {
        const mismatch = await this.arrive(flow, false);
        if (mismatch) return mismatch;
      }
    return undefined;
  }

  /** Finishes `count` requests, topping up the flows before each one. */
  async serve(count: number, getTarget: () => OpenRequests): Promise<Mismatch | undefined> {
    for (let remaining = count; remaining > 0; remaining--) {
      const mismatch = (await this.topUp(getTarget())) ?? (await this.finish(() => false));
      if (mismatch) return mismatch;
    }
    return undefined;
  }

  async arrive(flow: Flow, shouldShow: boolean): Promise<Mismatch | undefined> {
    const tracked: TrackedRequest = { id: this.#requests.length + 1, flow, state: 'waits' };
    this.#requests.push(tracked);
    const request = { id: tracked.id, level: levels[flow], flow };
    const answer = await this.board.ask<FlowDecision[]>('server.arrive', request, this.#now);
    return this.#applyDecisions(
      answer,
      `arrive(${formatRequest(tracked)})`,
      tracked,
      () => shouldShow,
    );
  }

  async finish(shouldShow: () => boolean): Promise<Mismatch | undefined> {
    const tracked = this.#running.shift();
    if (!tracked) return undefined;
    tracked.state = 'done';
    this.#now += 10;
    const answer = await this.board.ask<FlowDecision[]>('server.finish', tracked.id, this.#now);
    return this.#applyDecisions(answer, `finish(${formatRequest(tracked)})`, tracked, shouldShow);
  }

  async #applyDecisions(
    answer: Answer<FlowDecision[]>,
    asked: string,
    tracked: TrackedRequest,
    shouldShow: () => boolean,
  ): Promise<Mismatch | undefined> {
    if (!Array.isArray(answer.value))
      return { wanted: 'an array of decisions', came: `${asked} didn't return an array` };
    const descriptions: string[] = [];
    let travels = {
      from: learnerPartName,
      to: formatQueueName(tracked.flow),
      label: formatRequest(tracked),
    };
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
      descriptions.push(`${starts ? 'start' : 'refuse'} ${formatRequest(chosen)}`);
      travels = {
        from: learnerPartName,
        to: starts ? 'seats' : 'refused',
        label: formatRequest(chosen),
      };
    }
    this.#draw(answer.mine);
    const mismatch = this.#findViolation(answer.value);
    const answered = descriptions.join(', ') || 'no decision';
    if (mismatch || shouldShow())
      await this.board.tell(answer, { asked, answered, meaning: '', travels });
    return mismatch;
  }

  #findViolation(decisions: readonly FlowDecision[]): Mismatch | undefined {
    const { seats, levels } = this.#limits;
    const queueLength = levels.find(({ name }) => name === 'users')!.maxWaitingPerFlow;
    const [running, loud] = [this.#running.length, this.list('waits', 'loud').length];
    const rejected = this.list('refused').find(({ flow }) => flow !== 'loud');
    if (running > seats)
      return {
        wanted: `at most ${countNoun(seats, 'request')} to run`,
        came: `${running} are running`,
      };
    if (running < seats && this.list('waits').length > 0)
      return { wanted: 'no free seat while a request is waiting', came: 'a seat is free' };
    if (loud > queueLength)
      return {
        wanted: `at most ${queueLength} requests per flow to wait`,
        came: `${loud} are waiting`,
      };
    if (rejected)
      return { wanted: `the ${rejected.flow} request to get a seat`, came: 'it was rejected' };
    const invalid = decisions.find((each) => each.do !== 'start' && each.code !== 429);
    if (!invalid) return undefined;
    const { do: action, code } = invalid as { do?: unknown; code?: unknown };
    return {
      wanted: 'a start, or a rejection with 429',
      came: `request ${invalid.id} got do: ${JSON.stringify(action)}, code: ${JSON.stringify(code)}`,
    };
  }

  #draw(mine: boolean): void {
    const set = (name: string, list: readonly TrackedRequest[], format = formatRequest) =>
      this.board.set({
        name,
        items: list.slice(0, maxDrawnRequests).map((each) => ({ text: format(each), mine })),
        ...(list.length > maxDrawnRequests && { note: `${list.length} total` }),
      });
    set('seats', this.#running);
    for (const flow of this.flows)
      set(formatQueueName(flow), this.list('waits', flow), ({ id }) => `${id}`);
    set('refused', this.list('refused'), ({ id }) => `${id}`);
    const served = this.flows.map((flow) => `${flow} ${this.list('done', flow).length}`);
    this.board.set({ name: 'served', note: served.join(', ') });
  }
}

function formatRequest({ id, flow }: TrackedRequest): string {
  return `${flow} ${id}`;
}

function formatQueueName(flow: Flow): string {
  return `${flow} waits`;
}
