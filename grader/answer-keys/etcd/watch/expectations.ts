// Assertions on the result of a drain, the call that returns a watcher's pending responses. The
// learner's code may group events into responses as it likes, as long as no revision is split, so
// most checks flatten them first.
import type { KeyValueEvent, Watchable, WatchResponse } from 'course/kit';
import { expect } from 'vitest';
import { expectNoEtcdError } from '../mvcc-store/expectations.ts';
import type { DrainResult } from './model.ts';

/** The header fields that every response from one drain must have. */
interface ResponseHeader {
  readonly watchId: number;
  readonly revision: number;
}

/**
 * Compares the received events, formatted one per line. Previous values are compared only if
 * `format` includes them.
 */
export function expectEvents(
  responses: readonly WatchResponse[],
  lines: readonly string[],
  note: string,
  format = formatEvent,
): void {
  const events = allEvents(responses);
  const cancellations = responses.filter(({ canceled }) => canceled);
  expect(cancellations, `${note} Compared: the responses that cancel the watcher`).toEqual([]);
  const actual = events.map(format);
  const isReordered =
    `${actual}` !== `${lines}` && `${actual.toSorted()}` === `${lines.toSorted()}`;
  expect(
    actual,
    `${isReordered ? 'Rule 3.' : note} Compared: the events from drain, with their revisions`,
  ).toEqual(lines);
}

/**
 * Expects every response to have the watcher's id, the store's revision at the time of the drain,
 * and at least one event.
 */
export function expectValidResponses(
  responses: readonly WatchResponse[],
  header: ResponseHeader,
): void {
  for (const { watchId, revision, events } of responses) {
    expect(
      { watchId, revision },
      `Rule 4: The store is at revision ${header.revision}. Compared: watchId and revision in the response`,
    ).toEqual({ ...header });
    expect(events.length, 'Rule 5. Compared: the number of events in a response').toBeGreaterThan(
      0,
    );
  }
}

/** Expects that no revision is split across responses. */
export function expectWholeRevisions(responses: readonly WatchResponse[]): void {
  const actual = responses.map(({ events }) => events.map(formatEvent));
  const merged = mergeByRevision(responses).map((events) => events.map(formatEvent));
  expect(
    actual,
    'Rule 4: The events of one revision must stay together. Compared: the events, grouped by response',
  ).toEqual(merged);
}

/** Expects no events and no cancellation. */
export function expectNoEvents(responses: readonly WatchResponse[], description: string): void {
  expectEvents(responses, [], description);
}

export function expectNoResponses(responses: readonly WatchResponse[], description: string): void {
  expect(responses, description).toEqual([]);
}

/** Drains a watcher whose next revision has been compacted, and expects it to be canceled. */
export function expectCompacted(
  hub: Watchable,
  header: ResponseHeader & { readonly compactRevision: number },
  description: string,
): void {
  const note = `${description}, so drain must cancel the watcher`;
  const outcome = expectNoEtcdError(
    () => hub.drain(header.watchId),
    `${note}. It reports that in a response, not by throwing.`,
  );
  const message = `${note}. Compared: the result of drain`;
  expect(outcome, message).toEqual([{ ...header, events: [], canceled: true }]);
}

/** Converts one drain's responses to the model's form, regardless of how the events are grouped. */
export function toDrainResult(responses: readonly WatchResponse[]): DrainResult {
  const events = allEvents(responses);
  const [first, ...rest] = responses;
  if (!first?.canceled || events.length + rest.length > 0) return { events };
  const { revision, compactRevision = Number.NaN } = first;
  return { tooLate: { revision, compactRevision } };
}

/** Formats a drain's result for a failure message. */
export function formatDrainResult(result: DrainResult): string[] {
  if ('events' in result) return result.events.map(formatEventWithPrevKv);
  const { revision, compactRevision } = result.tooLate;
  return [`canceled, at revision ${revision}, compactRevision ${compactRevision}`];
}

/** Returns the events of all the responses, in order. */
export function allEvents(responses: readonly WatchResponse[]): KeyValueEvent[] {
  if (!Array.isArray(responses))
    expect(typeof responses, 'Rules 4 and 5. Compared: the type of the result of drain').toBe(
      'array',
    );
  return responses.flatMap(({ events }) => events ?? []);
}

/** Returns each response's events, merging adjacent responses that share a revision. */
function mergeByRevision(responses: readonly WatchResponse[]): KeyValueEvent[][] {
  const merged: KeyValueEvent[][] = [];
  for (const { events } of responses) {
    const last = merged.at(-1);
    if (last && last.at(-1)?.kv.modRevision === events[0]?.kv.modRevision) last.push(...events);
    else merged.push([...events]);
  }
  return merged;
}

/** Formats an event, for example `PUT a=y at 3`. */
export function formatEvent({ type, kv }: KeyValueEvent): string {
  const subject = type === 'DELETE' ? kv.key : `${kv.key}=${kv.value}`;
  return `${type} ${subject} at ${kv.modRevision}`;
}

/** Formats an event with its previous value, for example `PUT a=y at 3, with prevKv a=x at 2`. */
export function formatEventWithPrevKv(event: KeyValueEvent): string {
  const { prevKv } = event;
  return prevKv
    ? `${formatEvent(event)}, with prevKv ${prevKv.key}=${prevKv.value} at ${prevKv.modRevision}`
    : formatEvent(event);
}
