import { refusal } from './refusal.ts';

/** The function of a test, a group or a hook; those of a table get its cases. */
export type Body = (...given: unknown[]) => unknown;

/** What stands after a title: `(body, timeout)`, `(options, body)`, or nothing for what is still to be written. */
export type Rest = readonly [
  bodyOrOptions?: Body | Options | undefined,
  bodyOrTimeout?: Body | number,
];

type Options = Readonly<Record<string, unknown>>;

/** Their timeouts are read over: the exercise's time limit counts, and a watchdog outside this thread keeps it. */
const options = new Set(['timeout', 'skip', 'todo']);

/** Reads what stands after a title. */
export function readDefinition([second, third]: Rest): { body: Body | null; skipped: boolean } {
  if (typeof third === 'object') throw new Error('options go before the function, not after it');
  const body = [second, third].find((each) => typeof each === 'function') ?? null;
  const given = typeof second === 'object' ? second : {};
  for (const [name, value] of Object.entries(given))
    if (value && !options.has(name)) throw refusal(name);
  return { body, skipped: Boolean(given.skip || given.todo) };
}

/** Refuses a function that wants more than it is given: a test context, fixtures or `done`. */
export function refuseContext(body: Body | null, given: number): void {
  if (body && body.length > given) throw refusal('the test context');
}
