import { CallLog } from './call-log.ts';
import {
  Channel,
  ChannelBroken,
  ChannelClosed,
  parseOutcome,
  type ReceivedFrame,
  type SessionChannel,
} from './channel.ts';
import { Opaque } from './decode.ts';
import { type CallLayout, formatLoggedCall } from './format-logged-call.ts';
import type { ChannelDescriptors } from './frame.ts';
import type { LoggedCall } from './logged-call.ts';
import { type SandboxLoss, SandboxLostError } from './loss-errors.ts';
import { mayBeCallable } from './may-be-callable.ts';
import { NonError } from './non-error.ts';
import type {
  Batch,
  ModuleFile,
  ModuleResponse,
  Outcome,
  Reply,
  Request,
  Step,
  WatchMode,
} from './protocol.ts';
import type { BatchLabels, Sender } from './remote.ts';
import { createInstanceProxy, formatInstanceLabel } from './remote-instance.ts';
import { ignoreSharedObjects } from './shared-objects.ts';
import { Side } from './side.ts';
import { countExecutedSteps, createStepCalls, getLazyArguments } from './step-calls.ts';
import { type CallbackSession, SuiteCallbacks } from './suite-callbacks.ts';
import { escapedTagMarker, getTag, Tag, type Wire, WireError, wireLimits } from './wire.ts';

const { stringify, parse } = JSON;

/** What a session needs from the thread that owns the sandbox processes. Every method blocks. */
export interface SandboxProvider {
  /**
   * Returns a fresh sandbox. `previousFailed` means that the last one failed to start. Throws
   * SandboxUnavailableError.
   */
  take(previousFailed: boolean): ChannelDescriptors | SessionChannel;
  /** Called when the latest sandbox is ready. From then on, its time counts against the learner. */
  onReady(): void;
  /** Called with true before waiting for the learner's code, and with false afterward. */
  onWait(isWaiting: boolean): void;
  /** Returns why the current sandbox is gone. */
  getLoss(): SandboxLoss;
  /** Loads another file of the submission. */
  module(from: string, specifier: string): ModuleResponse;
}

/** The graded file of a submission. */
export interface EntryFile extends ModuleFile {
  readonly watching?: WatchMode;
}

/**
 * Limits nested calls, where the suite calls the learner's code, which calls the suite, and so on.
 */
const maxCallDepth = 64;

/**
 * The test suite's connection to the learner's code for one grading. The suite holds proxies, and
 * each use of one becomes a blocking request to the sandbox, during which the learner's code may
 * call back into the suite. The session logs both directions for failure reports. If the sandbox is
 * lost (it exits, is killed or violates the protocol), the next test gets a new one.
 */
export class Session implements Sender, CallbackSession {
  readonly log: CallLog;
  /** What the learner's code has printed in this test. */
  printed = '';
  /**
   * `losses` counts the sandboxes lost so far. `boxesEnded` counts those that exited on their own
   * or were killed by someone else.
   */
  losses = 0;
  boxesEnded = 0;
  /** Set if the sandbox was lost in this test. It isn't replaced until the next test. */
  lost: SandboxLostError | undefined;
  /** True if the learner's code returned a promise in this test. */
  sawPromise = false;
  /**
   * False while tests are collected, since the list of tests must not depend on the learner's code.
   */
  mayCall = true;
  side: Side = this.createSide();
  private channel: SessionChannel | undefined;
  private depth = 0;
  private callbackCount = 0;
  /** The callbacks in progress. `hasNestedCalls` is set once something is logged during one. */
  private activeCallbacks: { hasNestedCalls: boolean }[] = [];
  private readonly callbacks = new SuiteCallbacks(this);
  /**
   * Names for the call log, by object id: first for the learner's objects, then for the suite's.
   */
  private readonly labels = new Map<number, string>();
  private readonly suiteLabels = new Map<number, string>();
  private readonly stacks = new WeakMap<Error, string>();

  constructor(
    private readonly provider: SandboxProvider,
    private readonly entry: EntryFile,
    private readonly print: (
      value: unknown,
      maxChars?: number,
      highlights?: ReadonlySet<string>,
    ) => string,
    /** Formats a call for a failure. By default it takes one line, as in a trace. */
    layOut?: CallLayout,
  ) {
    const names = {
      getLearnerName: (id: number) => this.labels.get(id) ?? 'a value from your code',
      getSuiteName: (id: number) => this.suiteLabels.get(id),
    };
    this.log = new CallLog((call, maxChars, options) =>
      formatLoggedCall(call, print, names, maxChars, { ...options, layOut }),
    );
  }

  /** Resets the log and output before each test, and allows a lost sandbox to be replaced. */
  startTest(): void {
    this.log.clear();
    this.printed = '';
    this.sawPromise = false;
    this.activeCallbacks = [];
    this.callbacks.takeFailure();
    // This can't wait for `open`, which runs after the first call's arguments have been encoded.
    if (this.lost) {
      this.side = this.createSide();
      this.labels.clear();
      this.suiteLabels.clear();
    }
    this.lost = undefined;
    this.channel?.startTest();
  }

  /**
   * Starts a sandbox and loads the learner's file, unless that's already done. Rethrows errors from
   * loading the file.
   */
  open(): void {
    if (this.lost) throw this.lost;
    if (this.channel) return;
    this.channel = this.takeReadySandbox();
    const { printed } = this;
    const { frame, text } = this.exchange(
      stringify({ op: 'load', ...this.entry } satisfies Request),
    );
    // The first sandbox has already reported what the file prints at its top level.
    if (this.losses > 0) this.printed = printed;
    this.unwrapOutcome(frame, text);
  }

  /**
   * Fetches the sandbox's watch report without validating it. Returns undefined if there is no
   * sandbox or it can't reply.
   */
  fetchWatchReport(): unknown {
    if (!this.channel) return undefined;
    try {
      const { frame } = this.exchange(stringify({ op: 'report' } satisfies Request));
      return 'value' in frame ? frame.value : undefined;
    } catch (error) {
      if (error instanceof SandboxLostError) return undefined;
      throw error;
    }
  }

  /**
   * Resets the sandbox so that another file can use it. Returns false if there is no sandbox to
   * release.
   */
  releaseSandbox(): boolean {
    try {
      this.channel?.reset();
      return this.channel !== undefined;
    } catch (error) {
      if (error instanceof ChannelClosed) return false;
      throw error;
    }
  }

  /** Sends a step and returns its value, or throws what the learner's code threw. */
  send(request: Step, label: string): unknown {
    const message = stringify(request);
    const call = this.addToLog(
      'test',
      label,
      getLazyArguments(request, () => parse(message)),
    );
    call.target = request.on;
    if (request.op === 'call' && request.copyBack) call.copiesBack = true;
    const { callbackCount } = this;
    const { frame, text } = this.openAndExchange(message);
    call.callbackCount = this.callbackCount - callbackCount;
    if (request.op !== 'construct' || 'threw' in frame) call.outcome = () => parse(text);
    labelResult(this.labels, label, frame);
    call.threw = 'threw' in frame;
    call.returned = this.unwrapOutcome(frame, text);
    // A method that's a class field is read first, and then called as a function.
    if (request.op === 'read' && typeof call.returned === 'function')
      this.labels.set(this.side.getRemoteId(call.returned) ?? 0, label);
    return call.returned;
  }

  /** Sends a batch and returns one encoded outcome per step, along with the reply's raw text. */
  sendBatch(
    batch: Batch,
    { summary, getStepLabels, readTracker, hidesSteps }: BatchLabels,
  ): ReceivedFrame<Outcome[]> {
    const { steps } = batch;
    const message = stringify(batch);
    const entry = this.addToLog('test', summary ?? '', null);
    const { frame: reply, text } = this.openAndExchange(message);
    if ('threw' in reply) this.unwrapOutcome(reply, text);
    const outcomes = this.guardProtocol(() => {
      const results = 'value' in reply ? reply.value : null;
      if (!Array.isArray(results) || results.length !== steps.length)
        throw new WireError('a batch returned the wrong number of results');
      return results.map(parseOutcome);
    });
    if (hidesSteps) return { frame: outcomes, text };
    const texts = { message, text };
    const size = summary ? steps.length : countExecutedSteps(outcomes);
    const calls = () => createStepCalls(steps.slice(0, size), getStepLabels(), outcomes, texts);
    entry[summary ? 'batch' : 'steps'] = Object.assign(readTracker, { size, calls });
    return { frame: outcomes, text };
  }

  /**
   * Logs a call that the suite made on one of its own objects. `args` and `value` are already
   * encoded.
   */
  logSuiteCall(label: string, args: Wire, value: Wire): void {
    const text = stringify({ args, value });
    for (const call of this.activeCallbacks) call.hasNestedCalls = true;
    const by = this.activeCallbacks.length > 0 ? 'meanwhile' : 'suite';
    this.addToLog(by, label, () => parse(text).args).outcome = () => parse(text);
  }

  setLabel(target: object, label: string): void {
    this.suiteLabels.set(this.side.register(target), label);
  }

  encode(value: unknown): Wire {
    return this.side.encode(value);
  }

  /**
   * Decodes an outcome in place and returns its value, or throws its error. `text` is the frame
   * that it arrived in.
   */
  unwrapOutcome(outcome: Outcome, text: string): unknown {
    const thrown = 'threw' in outcome;
    const value = this.guardProtocol(() =>
      this.side.decode(thrown ? outcome.threw : outcome.value, text),
    );
    if (value instanceof Opaque && value.what === 'a Promise') this.sawPromise = true;
    if (!thrown) return value;
    throw value instanceof Error ? value : this.wrapNonError(value);
  }

  /**
   * Runs `work`, and throws SandboxLostError if the sandbox has exited or violated the protocol.
   */
  guardProtocol<T>(work: () => T): T {
    try {
      return work();
    } catch (error) {
      if (error instanceof ChannelClosed) throw this.recordLoss(this.provider.getLoss());
      if (error instanceof ChannelBroken || error instanceof WireError)
        throw this.recordLoss({ reason: 'broken', detail: error.message });
      throw error;
    }
  }

  /**
   * Returns the sandbox's stack for an error from the learner's code, or undefined for any other
   * error.
   */
  stackOf(error: unknown): string | undefined {
    return error instanceof Error ? this.stacks.get(error) : undefined;
  }

  logCallback(ref: number, member: string, queryText: string): (outcome: string) => void {
    const label = formatMemberLabel(this.suiteLabels.get(ref), member);
    const call = this.addToLog('learner', label, () => parse(queryText).args);
    call.target = ref;
    this.callbackCount += 1;
    const callback = { hasNestedCalls: false };
    this.activeCallbacks.push(callback);
    return (outcome) => {
      this.activeCallbacks.pop();
      const entry = callback.hasNestedCalls ? this.addToLog('answer', label, null) : call;
      entry.outcome = () => parse(outcome);
      entry.threw = outcome.startsWith('{"threw"');
      // Only objects with methods get a name, and they are always tagged.
      if (outcome.includes(escapedTagMarker)) labelResult(this.suiteLabels, label, parse(outcome));
    };
  }

  module(from: string, specifier: string): ModuleResponse {
    return this.provider.module(from, specifier);
  }

  onOutput(text: string): void {
    this.printed = (this.printed + text).slice(0, wireLimits.textBytes);
  }

  /**
   * Takes a sandbox and waits until it's ready, trying others if it fails. No learner code has run
   * yet, so a failure is never the learner's fault.
   */
  private takeReadySandbox(): SessionChannel {
    for (let previousFailed = false; ; previousFailed = true) {
      const connection = this.provider.take(previousFailed);
      try {
        const channel =
          'request' in connection
            ? connection
            : new Channel(connection, (isWaiting) => this.provider.onWait(isWaiting));
        channel.awaitReady();
        this.provider.onReady();
        return channel;
      } catch {
        // The sandbox failed to start. Try another: the provider throws when it's time to give up.
      }
    }
  }

  private openAndExchange(message: string): ReceivedFrame<Reply> {
    if (!this.mayCall) throw new Error('the graded file may only be used inside tests and hooks');
    this.open();
    const reply = this.exchange(message);
    const failure = this.callbacks.takeFailure();
    if (failure) throw failure;
    return reply;
  }

  private exchange(message: string): ReceivedFrame<Reply> {
    if (this.depth >= maxCallDepth)
      throw new RangeError(`calls are nested more than ${maxCallDepth} levels deep`);
    const { length } = this.printed;
    const request = length === 0 ? message : `${message.slice(0, -1)},"printedChars":${length}}`;
    this.depth += 1;
    try {
      const reply = this.guardProtocol(() => this.channel!.request(request, this.callbacks));
      this.onOutput(reply.frame.printed ?? '');
      return reply;
    } finally {
      this.depth -= 1;
    }
  }

  private recordLoss({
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

  private wrapNonError(value: unknown): Error {
    const error = new NonError(this.print(value));
    this.stacks.set(error, '');
    return error;
  }

  private createSide(): Side {
    const side: Side = new Side({
      call: (ref, method, args) => {
        const owner = this.labels.get(ref);
        const label =
          method === null ? (owner ?? 'the returned function') : formatMemberLabel(owner, method);
        return this.send({ op: 'call', on: { ref }, method, args: side.encode(args) }, label);
      },
      read: (ref, key) =>
        this.send({ op: 'read', on: { ref }, key }, formatMemberLabel(this.labels.get(ref), key)),
      createInstanceProxy: (reference) => {
        this.labels.set(reference.id, formatInstanceLabel(reference.name));
        return createInstanceProxy(reference, this);
      },
      isPassedByReference: () => false,
      mayBeCallable,
      onError: (error, stack) => {
        this.stacks.set(error, stack);
        if (error.name === 'NotImplemented') this.log.hasReachedStub = true;
      },
    });
    return side;
  }
}

function formatMemberLabel(owner: string | undefined, member: string): string {
  return owner === undefined ? member : `${owner}.${member}`;
}

/** Names an object with methods after the call that returned it: `store.write().put("a", "1")`. */
function labelResult(labels: Map<number, string>, label: string, outcome: Outcome): void {
  const value = 'value' in outcome ? ignoreSharedObjects(outcome.value) : null;
  if (getTag(value) !== Tag.object) return;
  const [, , id] = value as Wire[];
  if (typeof id === 'number' && !labels.has(id))
    labels.set(id, `${label}()`.slice(-maxLabelLength));
}

const maxLabelLength = 80;
