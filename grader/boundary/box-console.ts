import { caps } from './wire.ts';

const printers = [
  ...(['log', 'info', 'warn', 'error', 'debug', 'dir', 'dirxml', 'table', 'assert'] as const),
  ...(['group', 'groupCollapsed', 'groupEnd', 'count', 'countReset'] as const),
  ...(['time', 'timeLog', 'timeEnd'] as const),
];

/** So many pieces of output are told at once, between two answers; the rest comes with the answer. */
const toldAtOnce = 20;

let print: (text: string) => void = () => {};

/** `process.stdout` and `process.stderr` of a learner's file. They wait here until the file first uses its `process`. */
export const printedStream = {
  isTTY: false,
  write(text: unknown): boolean {
    print(`${text}`);
    return true;
  },
};

/**
 * Redirects console and `printedStream` into memory, capped; returns a function that takes what was printed since the last call.
 * The first pieces go to `tell` at once: code that never comes back is when its output is needed most.
 */
export function capturePrinting(
  format: (method: string, items: readonly unknown[]) => string,
  tell: (text: string) => void,
): () => string {
  let printed = '';
  let told = 0;
  print = (text) => {
    told += 1;
    if (told <= toldAtOnce) tell(text.slice(0, caps.textBytes));
    else if (printed.length < caps.textBytes) printed += text.slice(0, caps.textBytes);
  };
  for (const printer of printers)
    console[printer] = (...items: unknown[]) => {
      const text = format(printer, items);
      if (text !== '') print(text);
    };
  // Its stack would name places in the JavaScript, which the learner has never seen.
  console.trace = console.log;
  return () => {
    const taken = printed.slice(0, caps.textBytes);
    printed = '';
    told = 0;
    return taken;
  };
}
