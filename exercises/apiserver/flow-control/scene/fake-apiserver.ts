import type { FlowDecision, FlowLimits } from 'course/kit';
import {
  Board,
  learnerPart,
  type Mismatch,
  msg,
  plural,
  type RigResult,
  type StandaloneStage,
  t,
} from '#scene';

export const exercise = 'apiserver/flow-control';
const learnerPartName = msg('scene::your flow control');
const maxDrawnRequests = 8;
/**
 * The priority level of each flow. A flow is one client's requests, and only `loud` may be
 * rejected.
 */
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
  state: 'waiting' | 'running' | 'refused' | 'done';
}

/**
 * A fake apiserver with a limited number of seats (slots for running requests). It reports each
 * arrival and finish to the learner's flow control, which decides which waiting requests start or
 * are rejected. It applies and draws those decisions, and returns a Mismatch if they break a rule.
 */
export class FakeApiserver {
  readonly board: Board;
  readonly flows: readonly Flow[];
  readonly #limits: FlowLimits;
  readonly #requests: TrackedRequest[] = [];
  /** In the order in which they started. */
  readonly #running: TrackedRequest[] = [];
  #now = 0;

  constructor(stage: StandaloneStage, limits: FlowLimits, flows: readonly Flow[]) {
    this.board = new Board(stage, exercise, [learnerPart(learnerPartName)]);
    this.flows = flows;
    this.#limits = limits;
    this.#draw(false);
  }

  /** Creates a new FlowControl. */
  async open(): Promise<void> {
    await this.board.call('server.open', this.#limits);
  }

  list(state: TrackedRequest['state'], flow?: Flow): TrackedRequest[] {
    const requests = state === 'running' ? this.#running : this.#requests;
    return requests.filter((each) => each.state === state && (!flow || each.flow === flow));
  }

  countOpen(flow: Flow): number {
    return this.list('waiting', flow).length + this.list('running', flow).length;
  }

  /** Sends requests until each flow has its target number open. */
  async topUp(target: OpenRequests): Promise<Mismatch | undefined> {
    for (const flow of this.flows) {
      for (let missing = (target[flow] ?? 0) - this.countOpen(flow); missing > 0; missing--) {
        const mismatch = await this.arrive(flow, false);
        if (mismatch) return mismatch;
      }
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
    const tracked: TrackedRequest = { id: this.#requests.length + 1, flow, state: 'waiting' };
    this.#requests.push(tracked);
    const request = { id: tracked.id, level: levels[flow], flow };
    const result = await this.board.call<FlowDecision[]>('server.arrive', request, this.#now);
    return this.#applyDecisions(
      result,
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
    const result = await this.board.call<FlowDecision[]>('server.finish', tracked.id, this.#now);
    return this.#applyDecisions(result, `finish(${formatRequest(tracked)})`, tracked, shouldShow);
  }

  async #applyDecisions(
    result: RigResult<FlowDecision[]>,
    asked: string,
    tracked: TrackedRequest,
    shouldShow: () => boolean,
  ): Promise<Mismatch | undefined> {
    if (!Array.isArray(result.value))
      return {
        expected: t('an array of decisions'),
        actual: t("{call} didn't return an array", { call: asked }),
      };
    const descriptions: string[] = [];
    let arrow = {
      from: t(learnerPartName),
      to: formatQueueName(tracked.flow),
      label: formatRequest(tracked),
    };
    for (const decision of result.value) {
      const target = this.list('waiting').find(({ id }) => id === decision?.id);
      if (!target)
        return {
          expected: t('decisions about waiting requests'),
          actual: t("{call} decided on request {id}, which isn't waiting", {
            call: asked,
            id: decision?.id,
          }),
        };
      const starts = decision.do === 'start';
      target.state = starts ? 'running' : 'refused';
      if (starts) this.#running.push(target);
      descriptions.push(`${starts ? 'start' : 'refuse'} ${formatRequest(target)}`);
      arrow = {
        from: t(learnerPartName),
        to: starts ? t('scene::seats') : t('scene::refused'),
        label: formatRequest(target),
      };
    }
    this.#draw(result.mine);
    const mismatch = this.#findViolation(result.value);
    const answered = descriptions.join(', ') || t('no decision');
    if (mismatch || shouldShow())
      await this.board.showCall(result, { asked, answered, meaning: '', arrow });
    return mismatch;
  }

  #findViolation(decisions: readonly FlowDecision[]): Mismatch | undefined {
    const { seats, levels } = this.#limits;
    const queueLength = levels.find(({ name }) => name === 'users')!.maxWaitingPerFlow;
    const running = this.#running.length;
    const loud = this.list('waiting', 'loud').length;
    const rejected = this.list('refused').find(({ flow }) => flow !== 'loud');
    if (running > seats)
      return {
        expected: plural(
          'at most {count} request to run',
          'at most {count} requests to run',
          seats,
        ),
        actual: t('{count} are running', { count: running }),
      };
    if (running < seats && this.list('waiting').length > 0)
      return {
        expected: t('no free seat while a request is waiting'),
        actual: t('a seat is free'),
      };
    if (loud > queueLength)
      return {
        expected: t('at most {queueLength} requests per flow to wait', { queueLength }),
        actual: t('{count} are waiting', { count: loud }),
      };
    if (rejected)
      return {
        expected: t('the {flow} request to get a seat', { flow: rejected.flow }),
        actual: t('it was rejected'),
      };
    const invalid = decisions.find((each) => each.do !== 'start' && each.code !== 429);
    if (!invalid) return undefined;
    const { do: action, code } = invalid as { do?: unknown; code?: unknown };
    return {
      expected: t('a start, or a rejection with 429'),
      actual: t('request {id} got do: {action}, code: {code}', {
        id: invalid.id,
        action: JSON.stringify(action),
        code: JSON.stringify(code),
      }),
    };
  }

  #draw(mine: boolean): void {
    const set = (name: string, list: readonly TrackedRequest[], format = formatRequest) =>
      this.board.set({
        name,
        items: list.slice(0, maxDrawnRequests).map((each) => ({ text: format(each), mine })),
        ...(list.length > maxDrawnRequests && {
          note: t('scene::{count} total', { count: list.length }),
        }),
      });
    set(t('scene::seats'), this.#running);
    for (const flow of this.flows)
      set(formatQueueName(flow), this.list('waiting', flow), ({ id }) => `${id}`);
    set(t('scene::refused'), this.list('refused'), ({ id }) => `${id}`);
    const served = this.flows.map((flow) => `${flow} ${this.list('done', flow).length}`);
    this.board.set({ name: t('scene::served'), note: served.join(', ') });
  }
}

function formatRequest({ id, flow }: TrackedRequest): string {
  return `${flow} ${id}`;
}

function formatQueueName(flow: Flow): string {
  return t('{flow} waits', { flow });
}
