import { createInterface } from 'node:readline';
import { setTimeout } from 'node:timers/promises';
import { UsageError } from '../../../../platform/index.ts';
import { waitForInterrupt } from '../../grade-watch.ts';

/** Gives what is still missing; undefined when the goal is reached. */
export type Look = () => Promise<string | undefined>;

interface Listener {
  /** `before` is what was missing until now, or '' at first. */
  tellMissing(missing: string, before: string): void;
  /** The player has pressed Enter. */
  wantsHint(): void;
  /** The player has typed a command here, where nothing reads it. */
  missesShell(): void;
}

/** How time passes between two looks. */
export interface Pace {
  now(): number;
  pause(): Promise<void>;
}

const usualPace: Pace = { now: () => Date.now(), pause: () => setTimeout(500) };
/** What was just mended needs a moment: so long nothing may have changed before it counts as not reached. */
const settledMs = 4000;

/** Looks until the goal is reached (true) or the player leaves (false), and tells what is missing whenever that changes. */
export async function followGoal(
  look: Look,
  listener: Listener,
  pace = usualPace,
): Promise<boolean> {
  const keys = process.stdin.isTTY ? createInterface({ input: process.stdin }) : undefined;
  keys?.on('line', (line) => hearLine(line, listener));
  try {
    return await watchGoal(look, listener, waitForInterrupt(), pace);
  } finally {
    keys?.close();
  }
}

/** Looks until the goal is reached (true) or `end` comes (false). It reads no keys. */
export async function watchGoal(
  look: Look,
  listener: Pick<Listener, 'tellMissing'>,
  end: Promise<unknown>,
  { pause } = usualPace,
): Promise<boolean> {
  let hasLeft = false;
  const leaving = end.then(() => {
    hasLeft = true;
  });
  for (let told = ''; !hasLeft; await Promise.race([leaving, pause()])) {
    const missing = await Promise.race([leaving, lookOnce(look)]);
    if (hasLeft) break;
    if (missing === undefined) return true;
    if (missing !== told) listener.tellMissing(missing, told);
    told = missing;
  }
  return false;
}

/** Only an empty line asks for a hint: hints are few, and a command in the wrong terminal must not use them up. */
export function hearLine(
  line: string,
  listener: Pick<Listener, 'wantsHint' | 'missesShell'>,
): void {
  if (line.trim() === '') listener.wantsHint();
  else listener.missesShell();
}

/** Looks until the goal is reached, or what is missing stays the same. */
export async function lookForAMoment(
  look: Look,
  { now, pause } = usualPace,
): Promise<string | undefined> {
  let told: string | undefined;
  for (let since = now(); ; await pause()) {
    const begun = now();
    const missing = await lookOnce(look);
    if (missing === undefined) return undefined;
    if (missing !== told) since = begun;
    told = missing;
    if (now() - since >= settledMs) return missing;
  }
}

/** A part of the learner's can answer with an error. Then the goal is not reached yet. */
export async function lookOnce(look: Look): Promise<string | undefined> {
  try {
    return await look();
  } catch (error) {
    if (error instanceof UsageError) throw error;
    return `The cluster returned an error: ${(error as Error).message}`;
  }
}
