import type { FileOutputMessage } from '../protocol.ts';
import { consoleMethods } from '../sandbox-console.ts';
import { fileOutputLimits } from '../wire.ts';
import type { CompiledFunction, RealmHost } from './realm-host.ts';

const { windowMs, maxLines, maxLineChars } = fileOutputLimits;
// Captured before a learner's file loads and can replace it.
const { now } = Date;

/** These run even when their output is left out, or later counts and indents would be wrong. */
const statefulMethods = ['count', 'countReset', 'groupEnd', 'time', 'timeEnd'];

/** Stands for the global console and `process.stdout`, which all files share. */
const anyFile = '';

/** What a file has printed in the current time window. */
interface Usage {
  lines: number;
  skippedCalls: number;
}

/**
 * Gives each file in a live cluster its own `console`, with its own allowance of lines. A busy file
 * can't drown out a quiet one, and a call beyond the allowance only increments a counter.
 */
export class FileConsoles {
  readonly #usage = new Map<string, Usage>([[anyFile, { lines: 0, skippedCalls: 0 }]]);
  #windowStart = now();

  constructor(
    private readonly host: Pick<RealmHost, 'compile' | 'format'>,
    private readonly send: (message: FileOutputMessage) => void,
  ) {}

  /** Compiles a module in which `console` refers to the file's own. */
  compile(code: string, file: string, names: readonly string[]): CompiledFunction {
    if (!this.#usage.has(file)) this.#usage.set(file, { lines: 0, skippedCalls: 0 });
    try {
      const run = this.host.compile(code, file, [...names, 'console']);
      return (...args) => run(...args, this.createConsole(file));
    } catch {
      // The file may declare a `console` itself.
      return this.host.compile(code, file, names);
    }
  }

  createConsole(file = anyFile): Console {
    const methods = consoleMethods.map((method) => [
      method,
      (...items: unknown[]) => {
        if (method === 'assert' && items[0]) return;
        if (statefulMethods.includes(method) || this.#admits(file))
          this.write(this.host.format(method, items), file);
      },
    ]);
    const own = Object.fromEntries(methods);
    return { ...console, ...own, trace: own.log };
  }

  /** Sends the text right away, because output matters most when the code never returns. */
  write(text: string, file = anyFile): void {
    if (text === '' || !this.#admits(file)) return;
    const usage = this.#usage.get(file)!;
    const room = maxLines - usage.lines;
    const lines = text.replace(/\n$/, '').split('\n', room + 1);
    usage.lines += lines.length;
    if (room === 0) usage.skippedCalls += 1;
    this.send({
      file: file === anyFile ? this.#findCaller() : file,
      // The extra character tells a reader that the line was longer.
      lines: lines.slice(0, room).map((line) => line.slice(0, maxLineChars + 1)),
      isPaused: lines.length > room,
    });
  }

  /** Once the time window is over, reports what was left out and renews the allowances. */
  renewIfDue(): void {
    if (Math.abs(now() - this.#windowStart) < windowMs) return;
    this.#windowStart = now();
    for (const [file, usage] of this.#usage) {
      if (usage.skippedCalls > 0) this.send({ file, lines: [], skippedCalls: usage.skippedCalls });
      usage.lines = 0;
      usage.skippedCalls = 0;
    }
  }

  /** The first line beyond the allowance is admitted, so that `write` can announce the pause. */
  #admits(file: string): boolean {
    const usage = this.#usage.get(file)!;
    if (usage.lines <= maxLines) return true;
    usage.skippedCalls += 1;
    return false;
  }

  #findCaller(): string {
    const files = [...this.#usage.keys()].filter((file) => file !== anyFile);
    const frames = String(new Error().stack).split('\n');
    return frames.flatMap((frame) => files.filter((file) => frame.includes(file)))[0] ?? anyFile;
  }
}
