import { rejectFeature } from './unsupported-features.ts';

/** The callback of a test, group or hook. In a table, it receives the case as arguments. */
export type Body = (...args: unknown[]) => unknown;

/** The arguments after a title: `(body, timeout)`, `(options, body)`, or none for a todo. */
export type DefinitionArgs = readonly [
  bodyOrOptions?: Body | Options | undefined,
  bodyOrTimeout?: Body | number,
];

type Options = Readonly<Record<string, unknown>>;

/**
 * `timeout` is accepted but ignored. The exercise's time limit applies instead, enforced by a
 * watchdog outside this thread.
 */
const supportedOptions = new Set(['timeout', 'skip', 'todo']);

/** Parses the arguments that follow the title of a test or group. */
export function parseDefinition([second, third]: DefinitionArgs): {
  body: Body | null;
  skipped: boolean;
} {
  if (typeof third === 'object') throw new Error('options go before the function, not after it');
  const body = [second, third].find((each) => typeof each === 'function') ?? null;
  const options = typeof second === 'object' ? second : {};
  for (const [name, value] of Object.entries(options)) {
    if (value && !supportedOptions.has(name)) rejectFeature(name);
  }
  return { body, skipped: Boolean(options.skip || options.todo) };
}

/**
 * Throws if the callback declares more parameters than it will receive, which means it wants a test
 * context, fixtures or `done`.
 */
export function rejectTestContext(body: Body | null, argCount: number): void {
  if (body && body.length > argCount) rejectFeature('the test context');
}
