import type { LogEnd, Message } from 'course/kit';
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { FollowerModel } from './model.ts';
import { checkScripts, type ScriptResult } from './node-scripts.ts';
import {
  append,
  heartbeat,
  nonVoteResponses,
  voteGranted,
  voteRejected,
  voteRequest,
} from './nodes.ts';

/** A new node's log and the messages that it then receives, with no ticks in between. */
export interface History {
  readonly log: LogEnd;
  readonly messages: readonly Message[];
}

const log = fc.constantFrom<LogEnd>(
  { lastIndex: 0, lastTerm: 0 },
  { lastIndex: 3, lastTerm: 1 },
  { lastIndex: 2, lastTerm: 2 },
  { lastIndex: 3, lastTerm: 2 },
);
const term = fc.integer({ min: 1, max: 4 });
const from = fc.constantFrom(2, 3);

const message: fc.Arbitrary<Message> = fc.oneof(
  { weight: 5, arbitrary: fc.tuple(from, term, log).map((args) => voteRequest(...args)) },
  { weight: 2, arbitrary: fc.tuple(from, term).map((args) => heartbeat(...args)) },
  { weight: 1, arbitrary: fc.tuple(from, term).map((args) => append(...args)) },
  { weight: 1, arbitrary: fc.tuple(from, term).map((args) => voteGranted(...args)) },
  { weight: 1, arbitrary: fc.tuple(from, term).map((args) => voteRejected(...args)) },
  { weight: 1, arbitrary: fc.tuple(from, term).map((args) => nonVoteResponses(...args)[0]!) },
);

/** Random messages to a new node in a three-node cluster. */
export const history: fc.Arbitrary<History> = fc.record({
  log,
  messages: fc.array(message, { minLength: 1, maxLength: 12 }),
});

/** Compares each response, and each node's final state, with the model. */
export function expectHistoriesToMatchModel(histories: readonly History[]): void {
  const scripts = histories.map(({ log, messages }) => ({ options: { log }, calls: messages }));
  checkScripts(scripts, (result, i) => expectToMatchModel(histories[i]!, result));
}

function expectToMatchModel({ log, messages }: History, result: ScriptResult): void {
  const model = new FollowerModel(log);
  for (const [i, message] of messages.entries()) {
    const sent = result.sent[i]!;
    const [response] = sent;
    const expected = model.step(message, response && 'reject' in response ? response.reject : null);
    const description = `Rules 13, 14 and 4: Message ${i + 1} is a ${message.type} from node ${message.from} in term ${message.term}. Compared: the response to that message`;
    const envelope = { from: 1, to: message.from, term: model.state.term };
    expect(sent, description).toMatchObject(expected ? [{ ...envelope, ...expected }] : []);
  }
  expect(
    result.state,
    "Rules 13, 14 and 12. Compared: the node's state after all the messages",
  ).toEqual(model.state);
}
