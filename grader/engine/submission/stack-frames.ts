/** Matches the end of a stack frame, such as `at put (etcd/mvcc-store.ts:1:234)`. */
export const framePattern = /^(.+\.ts):(\d{1,9}):(\d{1,9})\)?$/;
/** Matches the message of a stack overflow in V8, Safari and Firefox. */
export const overflowPattern = /Maximum call stack size exceeded|too much recursion/;

const maxStackChars = 16_384;
const maxFrameChars = 400;

/**
 * Lists a stack trace's frames in TypeScript files, innermost first. A stack overflows in whichever
 * helper happens to be running, so then it lists only the calls that repeat in the outer half.
 */
export function listFrames(stack: string): string[] {
  const lines = stack.slice(0, maxStackChars).split('\n');
  const frames = lines
    .map((line) => line.slice(-maxFrameChars))
    .filter((line) => framePattern.test(line));
  if (!overflowPattern.test(stack)) return frames;
  const cycle = frames.filter((frame, i) => i >= frames.length / 2 && frames.indexOf(frame) < i);
  return cycle.length > 0 ? cycle.sort(compareLastFirst) : frames;
}

/** A trace starts anywhere in a cycle. The last call in the source is usually the one that closes it. */
function compareLastFirst(a: string, b: string): number {
  const first = framePattern.exec(a)!;
  const second = framePattern.exec(b)!;
  return Number(second[2]) - Number(first[2]) || Number(second[3]) - Number(first[3]);
}
