import { maxOutputChars, wireLimits } from './wire.ts';

/** The methods that a file may print with. */
export const consoleMethods = [
  ...(['log', 'info', 'warn', 'error', 'debug', 'dir', 'dirxml', 'table', 'assert'] as const),
  ...(['group', 'groupCollapsed', 'groupEnd', 'count', 'countReset'] as const),
  ...(['time', 'timeLog', 'timeEnd'] as const),
];

/**
 * How many writes per request are sent immediately. Later ones are buffered and sent with the
 * reply.
 */
const maxImmediateWrites = 20;

let print: (text: string) => void = () => {};
let printedChars = 0;

/** Says how much the current test printed before this request, which only the trusted side knows. */
export function setPrintedChars(count: number): void {
  printedChars = count;
}

/**
 * Serves as `process.stdout` and `process.stderr` for a learner's file. It's defined here because
 * `process` is only created on first use.
 */
export const outputStream = {
  isTTY: false,
  write(text: unknown): boolean {
    print(`${text}`);
    return true;
  },
};

/** Sends whatever is written to `outputStream` to `write`, instead of `captureOutput`'s buffer. */
export function redirectOutputStream(write: (text: string) => void): void {
  print = write;
}

/**
 * Redirects the console and `outputStream` into a size-limited buffer. Returns a function that
 * drains the buffer. The first few writes go straight to `sendNow`, because output matters most
 * when the code never returns.
 */
export function captureOutput(
  format: (method: string, items: readonly unknown[]) => string,
  sendNow: (text: string) => void,
): () => string {
  let buffered = '';
  let writeCount = 0;
  print = (text) => {
    writeCount += 1;
    printedChars += text.length;
    if (writeCount <= maxImmediateWrites) sendNow(text.slice(0, wireLimits.textBytes));
    else if (buffered.length < wireLimits.textBytes)
      buffered += text.slice(0, wireLimits.textBytes);
  };
  for (const method of consoleMethods)
    console[method] = (...items: unknown[]) => {
      // Formatting is slow enough to make a correct solution time out.
      if (printedChars > maxOutputChars) return;
      const text = format(method, items);
      if (text !== '') print(text);
    };
  // A stack trace would point into the compiled JavaScript, which the learner has never seen.
  console.trace = console.log;
  return () => {
    const output = buffered.slice(0, wireLimits.textBytes);
    buffered = '';
    writeCount = 0;
    return output;
  };
}
