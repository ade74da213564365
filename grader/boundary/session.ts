import { CallLog } from './call-log.ts';
import {
  Channel,
  ChannelBroken,
  ChannelClosed,
  parseOutcome as outcomeIn,
  type ReceivedFrame,
  type SessionChannel,
} from './channel.ts';
import { Opaque } from './decode.ts';
import type { ChannelDescriptors } from './frame.ts';
import type { LoggedCall } from './logged-call.ts';
import { mayBeCallable } from './ours-to-call.ts';
import { type LayOutCall, printCall } from './print-call.ts';
import type {
  Batch,
  ModuleAnswer,
  ModuleFile,
  Outcome,
  Reply,
  Request,
  Step,
  Watching,
} from './protocol.ts';
import type { BatchLabels, Sender } from './remote.ts';
import { instanceLabel, instanceProxy } from './remote-instance.ts';
import { type SandboxLoss, SandboxLostError } from './sandbox-loss.ts';
import { Side } from './side.ts';
import { argumentsIn, countMade, stepCalls } from './step-calls.ts';
import { type CallbackSession, SuiteCallbacks } from './suite-callbacks.ts';
import { caps, markInText, Tag, tagOf, type Wire, WireError } from './wire.ts';

const { stringify, parse } = JSON;

/** What a session needs from the thread that owns the boxes. All of it blocks. */
export interface BoxKeeper {
  /** A fresh box; `previousFailed` says that the last one did not even start. Throws BoxRefused. */
  take(previousFailed: boolean): ChannelDescriptors | SessionChannel;
  /** The box taken last says that it is ready: from now on its time is the learner's. */
  ready(): void;
  /** Told before and after the learner's code is waited for. */
  waiting(forBox: boolean): void;
  /** Why the current box is gone. */
  whyLost(): SandboxLoss;
  /** Another file of the submission. */
  module(from: string, specifier: string): ModuleAnswer;
}

/** The graded file as its submission gives it. */
export interface EntryFile extends ModuleFile {
  readonly watching?: Watching;
}

/** Calls may nest this deep: the suite calls the learner's code, which calls the suite's, and so on. */
const deepest = 64;

/** One grading's conversation with the learner's code, over as many boxes as it takes. */
export class Session implements Sender, CallbackSession {
  readonly log: CallLog;
  /** Printed by the learner's code in this test. */
  printed = '';
  /** How many boxes were lost so far, and how many of them ended by themselves or by somebody's signal. */
  losses = 0;
  boxesEnded = 0;
  /** The loss of a box in this test; until the next one there is no other. */
  lost: SandboxLostError | undefined;
  /** True when the learner's code gave a promise in this test. */
  sawPromise = false;
  /** False while tests are collected: which tests there are must not depend on the learner's code. */
  mayCall = true;
  side: Side = this.newSide();
  private channel: SessionChannel | undefined;
  private depth = 0;
  /** Calls by the learner's code that are being answered; `amid` when something was told since. */
  private answering: { amid: boolean }[] = [];
  private readonly callbacks = new SuiteCallbacks(this);
  /** How things are called in what a learner reads: those of the learner's code, and the suite's own. */
  private readonly labels = new Map<number, string>();
  private readonly suiteLabels = new Map<number, string>();
  private readonly stacks = new WeakMap<Error, string>();

  constructor(
    private readonly keeper: BoxKeeper,
    private readonly entry: EntryFile,
    private readonly print: (value: unknown, most?: number, points?: ReadonlySet<string>) => string,
    /** How a failure tells a call; by default on one line, as a trace does. */
    layOut?: LayOutCall,
  ) {
    const names = {
      learners: (id: number) => this.labels.get(id) ?? 'a value from your code',
      suites: (id: number) => this.suiteLabels.get(id),
    };
    this.log = new CallLog((call, room, told) =>
      printCall(call, print, names, room, { ...told, layOut }),
    );
  }

  /** Before each test: nothing logged or printed yet; a lost box may be replaced. */
  startTest(): void {
    this.log.clear();
    this.printed = '';
    this.sawPromise = false;
    this.answering = [];
    this.callbacks.takeFailure();
    this.lost = undefined;
    this.channel?.startTest();
  }

  /** Starts a box and loads the learner's file, if that is not done. Throws what the file throws. */
  open(): void {
    if (this.lost) throw this.lost;
    if (this.channel) return;
    this.side = this.newSide();
    this.labels.clear();
    this.suiteLabels.clear();
    this.channel = this.takeReady();
    const { frame, text } = this.exchange(
      stringify({ do: 'load', ...this.entry } satisfies Request),
    );
    this.settle(frame, text);
  }

  /** What the box says that it has watched, unchecked; undefined when there is no box, or it cannot say. */
  askWatched(): unknown {
    if (!this.channel) return undefined;
    try {
      const { frame } = this.exchange(stringify({ do: 'report' } satisfies Request));
      return 'value' in frame ? frame.value : undefined;
    } catch (error) {
      if (error instanceof SandboxLostError) return undefined;
      throw error;
    }
  }

  /** Leaves the box ready for another file; false when there is no box to leave. */
  leaveBox(): boolean {
    try {
      this.channel?.reset();
      return this.channel !== undefined;
    } catch (error) {
      if (error instanceof ChannelClosed) return false;
      throw error;
    }
  }

  /** Sends a request and gives its value, or throws what the learner's code threw. */
  send(request: Step, label: string): unknown {
    const message = stringify(request);
    const call = this.addToLog(
      'test',
      label,
      argumentsIn(request, () => parse(message)),
    );
    if (request.do === 'call' && request.copyBack) call.copiesBack = true;
    const { frame, text } = this.exchangeOpen(message);
    if (request.do !== 'construct' || 'threw' in frame) call.outcome = () => parse(text);
    nameResult(this.labels, label, frame);
    return this.settle(frame, text);
  }

  /** Sends a batch and gives its outcomes undecoded, as many as there are steps, with the text that they came in. */
  sendBatch(batch: Batch, { whole, each, looked }: BatchLabels): ReceivedFrame<Outcome[]> {
    const { steps } = batch;
    const message = stringify(batch);
    const line = whole === undefined ? undefined : this.addToLog('test', whole, null);
    const { frame: reply, text } = this.exchangeOpen(message);
    if ('threw' in reply) this.settle(reply, text);
    const outcomes = this.loseOnBreach(() => {
      const answers = 'value' in reply ? reply.value : null;
      if (!Array.isArray(answers) || answers.length !== steps.length)
        throw new WireError('a batch returned the wrong number of results');
      return answers.map(outcomeIn);
    });
    const texts = { message, text };
    const size = line ? steps.length : countMade(outcomes);
    const calls = () => stepCalls(steps.slice(0, size), each(), outcomes, texts);
    const made = Object.assign(looked, { size, calls });
    if (line) line.batch = made;
    else this.log.add({ by: 'test', label: '', args: null, outcome: null, steps: made });
    return { frame: outcomes, text };
  }

  /** Notes a call that the suite made on something of its own; both are encoded. */
  note(label: string, args: Wire, value: Wire): void {
    const text = stringify({ args, value });
    for (const call of this.answering) call.amid = true;
    const by = this.answering.length > 0 ? 'meanwhile' : 'suite';
    this.addToLog(by, label, () => parse(text).args).outcome = () => parse(text);
  }

  name(part: object, label: string): void {
    this.suiteLabels.set(this.side.register(part), label);
  }

  encode(value: unknown): Wire {
    return this.side.encode(value);
  }

  /** The value of an outcome, which is made of it; throws what was thrown. `text` is the frame that it came in. */
  settle(outcome: Outcome, text: string): unknown {
    const thrown = 'threw' in outcome;
    const value = this.loseOnBreach(() =>
      this.side.decode(thrown ? outcome.threw : outcome.value, text),
    );
    if (value instanceof Opaque && value.what === 'a Promise') this.sawPromise = true;
    if (!thrown) return value;
    throw value instanceof Error ? value : this.notAnError(value);
  }

  /** Does what can only go wrong when the box breaks the rules or is gone. Throws BoxLost. */
  loseOnBreach<T>(work: () => T): T {
    try {
      return work();
    } catch (error) {
      if (error instanceof ChannelClosed) throw this.lose(this.keeper.whyLost());
      if (error instanceof ChannelBroken || error instanceof WireError)
        throw this.lose({ reason: 'broken', detail: error.message });
      throw error;
    }
  }

  /** The stack that came with an error of the learner's code; undefined for any other error. */
  stackOf(error: unknown): string | undefined {
    return error instanceof Error ? this.stacks.get(error) : undefined;
  }

  logCallback(ref: number, what: string, question: string): (outcome: string) => void {
    const label = labelOf(this.suiteLabels.get(ref), what);
    const call = this.addToLog('learner', label, () => parse(question).args);
    const answered = { amid: false };
    this.answering.push(answered);
    return (outcome) => {
      this.answering.pop();
      const told = answered.amid ? this.addToLog('answer', label, null) : call;
      told.outcome = () => parse(outcome);
      // Only what has methods gets a name.
      if (outcome.includes(markInText)) nameResult(this.suiteLabels, label, parse(outcome));
    };
  }

  module(from: string, specifier: string): ModuleAnswer {
    return this.keeper.module(from, specifier);
  }

  said(text: string): void {
    this.printed = (this.printed + text).slice(0, caps.textBytes);
  }

  /** A box that has said that it is ready; nothing of the learner's has run in it, so a failure is ours. */
  private takeReady(): SessionChannel {
    for (let previousFailed = false; ; previousFailed = true) {
      const ends = this.keeper.take(previousFailed);
      try {
        const channel =
          'request' in ends ? ends : new Channel(ends, (forBox) => this.keeper.waiting(forBox));
        channel.awaitReady();
        this.keeper.ready();
        return channel;
      } catch {
        // No code of the learner's has run yet, so this box is to blame. The keeper says when to give up.
      }
    }
  }

  private exchangeOpen(message: string): ReceivedFrame<Reply> {
    if (!this.mayCall) throw new Error('the graded file may only be used inside tests and hooks');
    this.open();
    const reply = this.exchange(message);
    const failure = this.callbacks.takeFailure();
    if (failure) throw failure;
    return reply;
  }

  private exchange(message: string): ReceivedFrame<Reply> {
    if (this.depth >= deepest)
      throw new RangeError(`calls are nested more than ${deepest} levels deep`);
    this.depth += 1;
    try {
      const reply = this.loseOnBreach(() => this.channel!.request(message, this.callbacks));
      this.said(reply.frame.printed ?? '');
      return reply;
    } finally {
      this.depth -= 1;
    }
  }

  private lose({
    reason,
    detail,
    stack,
  }: Omit<SandboxLoss, 'reason'> & Pick<SandboxLostError, 'reason'>): SandboxLostError {
    this.channel = undefined;
    if (!this.lost) {
      this.losses += 1;
      if (reason === 'ended' || reason === 'memory') this.boxesEnded += 1;
      this.lost = new SandboxLostError(reason, detail);
      if (stack) this.stacks.set(this.lost, stack);
    }
    return this.lost;
  }

  private addToLog(by: LoggedCall['by'], label: string, args: LoggedCall['args']): LoggedCall {
    const call: LoggedCall = { by, label, args, outcome: null };
    this.log.add(call);
    return call;
  }

  private notAnError(value: unknown): Error {
    const error = new Error(`threw ${this.print(value)}, which is not an Error`);
    this.stacks.set(error, '');
    return error;
  }

  private newSide(): Side {
    const side: Side = new Side({
      call: (ref, method, args) => {
        const owner = this.labels.get(ref);
        const label = method === null ? (owner ?? 'the returned function') : labelOf(owner, method);
        return this.send({ do: 'call', on: { ref }, method, args: side.encode(args) }, label);
      },
      read: (ref, key) =>
        this.send({ do: 'read', on: { ref }, key }, labelOf(this.labels.get(ref), key)),
      instance: (reference) => {
        this.labels.set(reference.id, instanceLabel(reference.name));
        return instanceProxy(reference, this);
      },
      staysHere: () => false,
      mayBeCallable,
      sawError: (error, stack) => this.stacks.set(error, stack),
    });
    return side;
  }
}

function labelOf(owner: string | undefined, what: string): string {
  return owner === undefined ? what : `${owner}.${what}`;
}

/** An object with methods is called after the call that gave it: `store.write().put("a", "1")`. */
function nameResult(labels: Map<number, string>, label: string, outcome: Outcome): void {
  const value = 'value' in outcome ? outcome.value : null;
  if (tagOf(value) !== Tag.object) return;
  const [, , id] = value as Wire[];
  if (typeof id === 'number' && !labels.has(id)) labels.set(id, `${label}()`.slice(-longestLabel));
}

const longestLabel = 80;
