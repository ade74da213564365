import { compileFunction } from 'node:vm';
import type {
  CompiledFunction,
  Reply,
  SandboxProvider,
  SandboxQuery,
} from '../../grader/browser.ts';
import {
  ChannelClosed,
  captureOutput,
  createRequestHandler,
  escapedTagMarker,
  handleQuery,
  type ParsedFrame,
  type QueryHost,
  type ReceivedFrame,
  SandboxUnavailableError,
  type SessionChannel,
} from '../../grader/browser.ts';
import { formatPrinted, learnerGlobals } from './learner-globals.ts';
import { charge, type LearnerTime } from './learner-time.ts';
import type { Imports } from './protocol.ts';
import { withUsualMethods } from './usual-methods.ts';

// Taken before a learner's file loads and can replace them.
const { parse, stringify } = JSON;

/** Gives a session boxes in this very worker. */
export function makeDirectKeeper(imports: Imports, time: LearnerTime): SandboxProvider {
  return {
    take() {
      if (time.isUsedUp) throw new SandboxUnavailableError('the grading was stopped', 'over');
      return new DirectBox(time);
    },
    onReady() {},
    onWait() {},
    getLoss: () => time.loss!,
    module: (from, specifier) =>
      imports[from]?.[specifier] ?? { refused: `${from} can only import with \`import ... from\`` },
  };
}

/** A box that is a function call. The same texts cross as through a channel, but nothing keeps the learner's code from the suite. */
class DirectBox implements SessionChannel {
  private host: QueryHost | undefined;
  /** What went wrong on the suite's side of a question. The learner's code cannot catch it for good. */
  private failure: unknown;
  private readonly serve = createRequestHandler((question) => this.ask(question), compile);
  private readonly takePrinted = captureOutput(formatPrinted, (text) => this.host?.onOutput(text));

  constructor(private readonly time: LearnerTime) {}

  awaitReady(): void {}
  reset(): void {}
  startTest(): void {}

  request(message: string, host: QueryHost): ReceivedFrame<Reply> {
    this.host = host;
    this.checkTime();
    const text = charge(this.time, () =>
      this.serve(parse(message), !message.includes(escapedTagMarker)),
    );
    const { failure } = this;
    this.failure = undefined;
    this.checkTime();
    if (failure) throw failure;
    return { frame: { ...parse(text), printed: this.takePrinted() }, text };
  }

  private ask(question: SandboxQuery): ParsedFrame {
    this.checkTime();
    const asked = stringify(question);
    try {
      const text = charge(undefined, () =>
        withUsualMethods(() => handleQuery(parse(asked), asked, this.host!)),
      );
      return { frame: parse(text), isPlain: !text.includes(escapedTagMarker) };
    } catch (error) {
      this.failure ??= error;
      throw error;
    }
  }

  private checkTime(): void {
    if (this.time.loss) throw new ChannelClosed();
  }
}

/** The globals of a box are parameters around the file, so that the suite keeps the real ones and the file can declare the same names. */
export function compile(code: string, file: string, names: readonly string[]): CompiledFunction {
  const body = `return function (${names}) {${code}\n}`;
  const around = compileFunction(body, Object.keys(learnerGlobals), { filename: file });
  return around(...Object.values(learnerGlobals));
}
