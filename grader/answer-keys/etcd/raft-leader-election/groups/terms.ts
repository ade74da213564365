import type { Message } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { expectModels, history } from '../histories.ts';
import { expectLives, inEachRole, live } from '../lives.ts';
import {
  answer,
  append,
  expectStanding,
  follower,
  give,
  granted,
  heartbeat,
  leader,
  nodeAfter,
  otherAnswers,
  pass,
  patience,
  refused,
  type Standing,
  ticksWith,
  voteRequest,
  votersOf,
} from '../nodes.ts';
import { kindsOf } from '../sent.ts';
import { expectNewWait, expectOldWait } from '../waits.ts';

const log = { lastIndex: 4, lastTerm: 1 };

/** A node of each role in `term` gets each message, alone; what it gives, and what it then is: as before if nothing is said. */
const expectInEachRole = (
  term: number,
  messages: readonly Message[],
  gives: readonly object[],
  becomes?: Partial<Standing>,
) => {
  const before = becomes ? [] : live(inEachRole(term, [], { log }).map(([, life]) => life));
  const cases = messages.flatMap((message) =>
    inEachRole(term, [message], { log }).map(([role, life], i) => ({ role, life, message, i })),
  );
  expectLives(
    cases.map(({ life }) => life),
    ({ gave, standing }, number) => {
      const { role, message, i } = cases[number]!;
      const what = `${role} in term ${term} receives a ${message.type} from term ${message.term}`;
      expect(gave.at(-1), `The response when a ${what}`).toMatchObject(gives);
      expect(standing, `The node's state after a ${what}`).toMatchObject(
        becomes ?? before[i]!.standing,
      );
    },
  );
};

const number = expect.any(Number);
const anyNumbers = { index: number, rejectHint: number, logTerm: number };

/** Rules 13 and 14. */
export function terms(): void {
  it('votes again in a newer term, even as a candidate or leader (rule 13)', () => {
    expectInEachRole(2, [voteRequest(2, 5, log)], [answer(2, 5, false)], {
      role: 'follower',
      term: 5,
      vote: 2,
      leader: 0,
    });
  });

  it('follows the leader of a newer term (rule 13)', () => {
    expectInEachRole(2, [heartbeat(2, 5), append(2, 5)], [], {
      role: 'follower',
      term: 5,
      vote: 0,
      leader: 2,
    });
  });

  it('becomes a follower in a newer term that it sees in a response (rule 13)', () => {
    const answers = [granted(2, 5), refused(2, 5), ...otherAnswers(2, 5)];
    expectInEachRole(2, answers, [], { role: 'follower', term: 5, vote: 0, leader: 0 });
  });

  it('adopts a newer term from a vote request even when it rejects the request (rule 13)', () => {
    expectInEachRole(2, [voteRequest(2, 5)], [answer(2, 5, true)], {
      role: 'follower',
      term: 5,
      vote: 0,
      leader: 0,
    });
  });

  it('forgets its leader in a newer term (rule 13)', () => {
    for (const message of [voteRequest(2, 2), refused(2, 2)])
      expectStanding(
        follower({}, heartbeat(3, 1), message),
        { term: 2, leader: 0 },
        `After a heartbeat from term 1 and a ${message.type} from term 2, rule 13`,
      );
  });

  it('needs new votes to win again after stepping down (rules 9 and 13)', () => {
    const node = leader({ voters: votersOf(5) }, heartbeat(2, 2), ...pass(patience), granted(2, 3));
    expectStanding(
      node,
      { role: 'candidate', term: 3 },
      'With two of five votes in term 3, rule 9',
    );
  });

  it('has a fresh vote in each term (rule 13)', () => {
    const node = follower({}, voteRequest(3, 1));
    expect(node.step(voteRequest(2, 2)), 'The response to node 2 in term 2').toEqual([
      answer(2, 2, false),
    ]);
    expectStanding(node, { term: 2, vote: 2 }, 'After voting for node 2 in term 2');
  });

  it('rejects a candidate from an older term, and reports the current term (rule 14)', () => {
    expectInEachRole(5, [voteRequest(2, 4, log)], [answer(2, 5, true)]);
  });

  it('rejects a candidate from an older term, even one that it voted for in that term (rule 14)', () => {
    const node = follower({}, voteRequest(2, 4), heartbeat(3, 5));
    expect(
      node.step(voteRequest(2, 4)),
      'The response in term 5 to a late request from term 4',
    ).toEqual([answer(2, 5, true)]);
  });

  it('rejects a leader from an older term, and reports the current term (rule 14)', () => {
    expectInEachRole(
      5,
      [heartbeat(2, 4), append(2, 4)],
      [{ type: 'MsgAppResp', from: 1, to: 2, term: 5, reject: true, ...anyNumbers }],
    );
  });

  it('ignores responses from an older term (rule 14)', () => {
    const old = [granted(2, 4), refused(2, 4), ...otherAnswers(2, 4)];
    expectInEachRole(5, old, []);
  });

  it('stops sending heartbeats after stepping down, and later requests votes again (rules 2 and 13)', () => {
    const node = leader({}, heartbeat(2, 2));
    const gave = give(node, ...pass(2 * patience)).flat();
    const what = `The first message in the ${2 * patience} ticks after it started following node 2 in term 2`;
    expect(kindsOf(gave)[0], what).toBe('MsgVote of term 3');
  });

  it('waits a full timeout after stepping down (rule 13)', () => {
    const calls = [...pass(patience), granted(2, 1), granted(3, 1), 'tick' as const, refused(2, 5)];
    expectNewWait({ calls }, 'a leader received a response from term 5');
  });

  it("doesn't reset the election timer on messages from an older term (rule 14)", () => {
    const old = [heartbeat(2, 4), append(2, 4), voteRequest(2, 4)];
    expectOldWait(
      old.map((message) => [
        `a node in term 5 that receives a ${message.type} from term 4`,
        { options: { hardState: { term: 5, vote: 0 } }, calls: ticksWith(patience, message) },
      ]),
      'MsgVote of term 6',
    );
  });

  it('compares terms as numbers, however many digits they have (rules 13 and 14)', () => {
    const term = 10_000_000_000;
    const node = nodeAfter({ hardState: { term: term - 1, vote: 3 } }, heartbeat(2, term));
    expectStanding(node, { term, vote: 0, leader: 2 }, `After a heartbeat from term ${term}`);
    give(node, ...pass(patience));
    const next = { role: 'candidate', term: term + 1, vote: 1 } as const;
    expectStanding(node, next, 'After its election timeout');
  });

  it('jumps to the current term after missing many terms (rule 13)', () => {
    const node = follower({}, heartbeat(2, 5_000_000));
    const what = 'A node in term 1, after a heartbeat from term 5000000, rule 13';
    expectStanding(node, { term: 5_000_000, leader: 2 }, what);
  });

  it('responds to random messages according to the rules', () => {
    fc.assert(fc.property(casesOf(history, 60), expectModels), { numRuns: 1 });
  });
}
