import type { Entry, Message, MsgApp, MsgAppResp } from 'course/kit';
import { expect } from 'vitest';

/**
 * Builds one entry per term, starting at index `first`. Each entry's data names its index and term.
 */
export function entriesFrom(first: number, ...terms: number[]): Entry[] {
  return terms.map((term, i) => ({
    index: first + i,
    term,
    data: `entry ${first + i} of term ${term}`,
  }));
}

/** Builds a log whose entries have these terms. */
export function logOf(...terms: number[]): Entry[] {
  return entriesFrom(1, ...terms);
}

/** Builds the empty entry that a new leader appends first. */
export function emptyEntry(index: number, term: number): Entry {
  return { index, term, data: '' };
}

/** Builds a MsgApp, by default from node 1 to node 2 in term 5. */
export function msgApp({
  index,
  logTerm,
  entries = [],
  commit = 0,
  ...overrides
}: Partial<MsgApp> & Pick<MsgApp, 'index' | 'logTerm'>): MsgApp {
  const envelope = { type: 'MsgApp', from: 1, to: 2, term: 5, ...overrides } as const;
  return { ...envelope, index, logTerm, entries, commit };
}

/**
 * Builds a MsgAppResp that acknowledges the entries up to `index`, by default from node 2 to node 1
 * in term 5.
 */
export function appendAccepted(index: number, overrides: Partial<MsgAppResp> = {}): MsgAppResp {
  const envelope = { type: 'MsgAppResp', from: 2, to: 1, term: 5 } as const;
  return { ...envelope, index, reject: false, rejectHint: 0, logTerm: 0, ...overrides };
}

/**
 * Builds a MsgAppResp that rejects the append at `index`, and hints that an entry of term `logTerm`
 * at `rejectHint` may match.
 */
export function appendRejected(
  index: number,
  rejectHint: number,
  logTerm: number,
  overrides: Partial<MsgAppResp> = {},
): MsgAppResp {
  const envelope = { type: 'MsgAppResp', from: 2, to: 1, term: 5 } as const;
  return { ...envelope, index, reject: true, rejectHint, logTerm, ...overrides };
}

export function heartbeatResponse(from = 2): Message {
  return { type: 'MsgHeartbeatResp', from, to: 1, term: 5 };
}

/** Builds a heartbeat from node 1 that lets node 2 commit up to `commit`. */
export function heartbeat(commit: number): Message {
  return { type: 'MsgHeartbeat', from: 1, to: 2, term: 5, commit };
}

/** Compares messages, ignoring the order of their recipients. */
export function expectMessages(actual: Message[], expected: Message[], note: string): void {
  const [sent, wanted] = [sortByRecipient(actual), sortByRecipient(expected)];
  const message = `${note} Compared: the messages sent, by recipient`;
  // A missing or extra message is easier to see without the contents.
  if (Array.isArray(sent) && sent.length !== wanted.length && sent.every((each) => each?.type))
    expect(sent.map(summarize), message).toEqual(wanted.map(summarize));
  if (Array.isArray(sent) && sent.length === wanted.length)
    for (const [i, each] of wanted.entries()) {
      const description = `${note} Compared: the ${summarize(each)}`;
      const actualMessage = sent[i];
      // If reject is wrong, the other fields differ only as a consequence.
      if (each.type === 'MsgAppResp' && actualMessage?.type === each.type)
        expect(actualMessage, description).toMatchObject({ reject: each.reject });
      // These fields all follow from the peer's next, so they're usually wrong together.
      if (
        each.type === 'MsgApp' &&
        actualMessage?.type === each.type &&
        actualMessage.index !== each.index
      )
        expect(summarizePosition(actualMessage), description).toBe(summarizePosition(each));
      expect(actualMessage, description).toEqual(each);
    }
  expect(sent, message).toEqual(wanted);
}

/**
 * Expects a single response that accepts the entries up to `index`. Its hint is unspecified and
 * isn't checked.
 */
export function expectAccepted(actual: Message[], index: number, note: string): void {
  const [response] = Array.isArray(actual) ? actual : [];
  const rule = response?.type === 'MsgAppResp' && response.reject ? 2 : 4;
  if (response?.type === 'MsgAppResp' && actual.length === 1) {
    expect(
      response.reject,
      `Rule ${rule}: The response must accept the MsgApp. ${note} Compared: the reject field of the MsgAppResp`,
    ).toBe(false);
    expect(
      response.index,
      `Rule 4: The response accepts the wrong index. ${note} Compared: the index of the MsgAppResp`,
    ).toBe(index);
  }
  expect(actual, `Rule ${rule}: ${note}`).toMatchObject([
    { type: 'MsgAppResp', from: 2, to: 1, term: 5, index, reject: false },
  ]);
}

/** Compares a log's terms, which is how the brief describes a log, and then its whole entries. */
export function expectLog(
  actual: readonly Entry[],
  expected: readonly Entry[],
  note: string,
): void {
  if (Array.isArray(actual) && actual.every((entry) => entry?.term))
    expect(termsOf(actual), `${note} Compared: the terms in the log afterward`).toEqual(
      termsOf(expected),
    );
  expect(actual, `${note} Compared: the entries in the log afterward`).toEqual(expected);
}

export function termsOf(entries: readonly Entry[]): number[] {
  return entries.map(({ term }) => term);
}

function sortByRecipient(messages: Message[]): Message[] {
  return Array.isArray(messages) ? [...messages].sort((a, b) => a?.to - b?.to) : messages;
}

/** Formats where a MsgApp starts and what it carries: `index 1, logTerm 1, entries [2, 3]`. */
function summarizePosition({ index, logTerm, entries }: MsgApp): string {
  const indexes = Array.isArray(entries)
    ? `[${entries.map((entry) => entry?.index).join(', ')}]`
    : entries;
  return `index ${index}, logTerm ${logTerm}, entries ${indexes}`;
}

function summarize({ type, to }: Message): string {
  return `${type} to node ${to}`;
}
