import type { Reply, SandboxProvider, SandboxQuery } from '../../grader/browser.ts';
import {
  ChannelClosed,
  captureOutput,
  createRequestHandler,
  escapedTagMarker,
  handleQuery,
  type ParsedFrame,
  printValue,
  type QueryHost,
  type ReceivedFrame,
  type SessionChannel,
  stackTraceLimit,
} from '../../grader/browser.ts';
import { withBuiltinMethods } from './builtin-methods.ts';
import { compileScript, restoreFileNames } from './compile-script.ts';
import { charge, type LearnerTime } from './learner-time.ts';
import type { Imports } from './protocol.ts';
import { requireStackSpace } from './stack.ts';

// Captured before learner code can replace them.
const { parse, stringify } = JSON;

/** Creates a provider of sandboxes that run in this same worker. */
export function createDirectSandboxProvider(imports: Imports, time: LearnerTime): SandboxProvider {
  Error.stackTraceLimit = stackTraceLimit;
  return {
    take: () => new DirectSandbox(time),
    onReady() {},
    onWait() {},
    getLoss: () => time.loss!,
    module: (from, specifier) =>
      imports[from]?.[specifier] ?? {
        rejected: `${from} can only import with \`import ... from\``,
      },
  };
}

/**
 * A sandbox that's only a function call away. It exchanges the same JSON messages as a real one,
 * but doesn't isolate the learner's code from the suite.
 */
class DirectSandbox implements SessionChannel {
  private host: QueryHost | undefined;
  /**
   * An error from the suite's side of a query. It's rethrown later, so the learner's code can't
   * swallow it.
   */
  private failure: unknown;
  private readonly serve = createRequestHandler((query) => this.sendQuery(query), compileScript);
  private readonly takePrinted = captureOutput(formatConsoleOutput, (text) =>
    this.host?.onOutput(text),
  );

  constructor(private readonly time: LearnerTime) {}

  awaitReady(): void {}
  reset(): void {}
  startTest(): void {}

  request(message: string, host: QueryHost): ReceivedFrame<Reply> {
    this.host = host;
    this.checkTime();
    const reply = charge(this.time, () =>
      this.serve(parse(message), !message.includes(escapedTagMarker)),
    );
    const { failure } = this;
    this.failure = undefined;
    this.checkTime();
    if (failure) throw failure;
    const text = restoreFileNames(reply);
    return { frame: { ...parse(text), printed: this.takePrinted() }, text };
  }

  private sendQuery(query: SandboxQuery): ParsedFrame {
    this.checkTime();
    requireStackSpace();
    const serialized = stringify(query);
    try {
      const text = charge(null, () =>
        withBuiltinMethods(() => handleQuery(parse(serialized), serialized, this.host!)),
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

/** Formats the output of a `console` method. */
function formatConsoleOutput(method: string, items: readonly unknown[]): string {
  if (method === 'groupEnd' || (method === 'assert' && items[0])) return '';
  const print = (item: unknown) =>
    typeof item === 'string' ? item : printValue(item, { limit: 2000 });
  return `${items.map(print).join(' ')}\n`;
}
