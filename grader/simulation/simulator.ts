import type { Exercise, SimulationOwner } from '../../exercises/index.ts';
import { type SandboxPolicy, SandboxPool } from '../sandbox/sandbox-pool.ts';
import type { SimulationCode } from './built-simulation.ts';
import { type Cast, type Own, partsOf, placeParts } from './cast.ts';
import { addPlace, endOf, type Input, type Moment } from './moment.ts';
import { OwnPart } from './own-part.ts';
import type { PartOrder, PlayNotice, PlayOrder, PlayQuestion } from './play-protocol.ts';
import { PlayWorker } from './play-worker.ts';
import { simulationCode } from './simulation-code.ts';
import { SimulationBroke, SimulationClosed } from './simulation-errors.ts';

/** What to play. */
export interface SimulationRequest {
  /** Whose simulation it is: an exercise's, or the story of the whole cluster. */
  readonly home: SimulationOwner;
  /** All exercises: the simulation may need parts of others. */
  readonly catalog: readonly Exercise[];
  /** The exercises whose parts are the learner's files below `root`; all others are references. */
  readonly own?: Own;
  readonly sandbox?: SandboxPolicy;
}

/** A run may be this long without a word before it counts as stuck, where nothing of the learner's is watched. */
const silenceMs = 60_000;

/** Plays one simulation: one run at a time, in a thread of its own, the learner's code in boxes. */
export class Simulator {
  private worker: PlayWorker | undefined;
  private queue: Promise<unknown> = Promise.resolve();
  private closed = false;
  private last: Moment | undefined;
  private finish: ((notice: PlayNotice) => void) | undefined;

  private constructor(
    private readonly code: SimulationCode,
    private readonly cast: Cast<OwnPart>,
    /** Ids of the exercises whose parts it is played with, its own first. */
    readonly parts: readonly string[],
    private readonly supply: SandboxPool,
  ) {}

  /** Makes everything ready. Throws PartMissing. */
  static async open(request: SimulationRequest): Promise<Simulator> {
    const { home, catalog, own } = request;
    const code = await simulationCode(home);
    const exercises = partsOf(home, code.uses, catalog);
    const supply = new SandboxPool(request.sandbox ?? 'auto');
    const placed = await placeParts(code, exercises, own);
    const boxed = placed.own.map(
      ({ id, entry, files, timeLimitMs }) => new OwnPart(id, entry, files, supply, timeLimitMs),
    );
    const parts = exercises.map(({ id }) => id);
    return new Simulator(code, { ...placed, own: boxed }, parts, supply);
  }

  get title(): string {
    return this.code.title;
  }

  get about(): string {
    return this.code.about;
  }

  /** Begins a fresh run and gives it the inputs; gives every moment, the beginning first. */
  begin(seed: number, inputs: readonly Input[] = []): Promise<Moment[]> {
    return this.inTurn(() => {
      this.last = undefined;
      for (const part of this.cast.own) part.freshRun();
      const { simulation } = this.cast;
      return this.waitForMoments({ begin: { simulation, parts: this.orders(), seed }, inputs });
    });
  }

  /** Gives inputs to the present run; gives the moment after each, fewer when the run ends. */
  give(inputs: readonly Input[]): Promise<Moment[]> {
    return this.inTurn(() => this.waitForMoments({ inputs }));
  }

  /** Ends the run and every box; resolves when they are gone. */
  async close(): Promise<void> {
    this.closed = true;
    for (const part of this.cast.own) part.kill();
    const { worker } = this;
    this.worker = undefined;
    if (this.finish) await worker?.stop();
    else worker?.giveBack();
    this.finish?.({ say: 'broke', message: 'closed' });
    await this.queue;
    for (const part of this.cast.own) part.close();
    await this.supply.close();
  }

  private inTurn<T>(work: () => Promise<T>): Promise<T> {
    const turn = this.queue.then(() => {
      if (this.closed) throw new SimulationClosed();
      return work();
    });
    this.queue = turn.catch(() => {});
    return turn;
  }

  /** In the order of `parts`: the simulation's own is the first. */
  private orders(): PartOrder[] {
    const { references, own } = this.cast;
    const boxed = own.map(({ id, entry, pulse }) => ({ id, own: entry, pulse: pulse.memory }));
    const rank = ({ id }: PartOrder) => this.parts.indexOf(id);
    return [...references, ...boxed].sort((a, b) => rank(a) - rank(b));
  }

  private async waitForMoments(order: PlayOrder): Promise<Moment[]> {
    const notice = await this.exchange(order);
    if (this.closed) throw new SimulationClosed();
    if (notice.say === 'broke') throw new SimulationBroke(notice.message);
    if (notice.say === 'box-ready') throw new SimulationBroke('unexpected response');
    const moments = [...notice.moments];
    const place = notice.stack && this.placeOf(notice.stack);
    if (place) moments.push(addPlace(moments.pop()!, place));
    this.last = moments.at(-1) ?? this.last;
    return moments;
  }

  private async exchange(order: PlayOrder): Promise<PlayNotice> {
    const onSilence = () => void this.giveUp();
    const silence = this.cast.own.length === 0 ? setTimeout(onSilence, silenceMs) : undefined;
    for (const part of this.cast.own) part.startWatch(onSilence);
    try {
      return await new Promise<PlayNotice>((resolve) => {
        this.finish = resolve;
        this.thread().post(order);
      });
    } finally {
      this.finish = undefined;
      clearTimeout(silence);
      for (const part of this.cast.own) part.stopWatch();
    }
  }

  /** The thread itself does not come back: with a learner's part, because of what that gives. */
  private async giveUp(): Promise<void> {
    await this.worker?.stop();
    if (this.cast.own.length === 0)
      return this.finish?.({ say: 'broke', message: 'the simulation never finished' });
    const why = 'The simulation stopped because what your code returned would make it run forever.';
    this.finish?.({ say: 'moments', moments: [endOf(this.last, [why])], stack: null });
  }

  private thread(): PlayWorker {
    if (!this.worker || this.worker.hasEnded)
      this.worker = PlayWorker.take((message) => void this.receive(message));
    return this.worker;
  }

  private async receive(message: PlayNotice | PlayQuestion): Promise<void> {
    if ('ask' in message) {
      const part = this.cast.own.find(({ id }) => id === message.part)!;
      this.worker?.post(await part.answer(message));
      part.pulse.wake();
    } else if (message.say === 'box-ready')
      this.cast.own.find(({ id }) => id === message.part)?.boxReady();
    else this.finish?.(message);
  }

  private placeOf({ part, text }: { part: string; text: string }): string | null {
    return this.cast.own.find(({ id }) => id === part)?.place(text) ?? null;
  }
}
