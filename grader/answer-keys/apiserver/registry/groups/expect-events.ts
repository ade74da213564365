import type { Unstructured, WatchEvent } from 'course/kit';
import { type Assertion, expect } from 'vitest';

/** Formats events the way the exercise's brief writes them: `ADDED web, resourceVersion 2`. */
export const formatEvents = (events: readonly WatchEvent<Unstructured>[]) =>
  events.map(({ type, object }) => {
    if (type === 'ERROR') return `ERROR ${object.code} ${object.reason}`;
    const { name, resourceVersion } = object.metadata as {
      name?: string;
      resourceVersion?: string;
    };
    return `${name ? `${type} ${name}` : type}, resourceVersion ${resourceVersion}`;
  });

/** Returns an `expect` for the formatted result of `drain`. */
export function expectEvents(
  events: readonly WatchEvent<Unstructured>[],
  note: string,
): Assertion<void, string[]> {
  return expect(formatEvents(events), `${note}. Compared: the events that drain returned`);
}
