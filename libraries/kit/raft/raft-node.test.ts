import { beforeEach, describe, expect, it } from 'vitest';
import type { ElectionHalf, ReplicationHalf } from './halves.ts';
import type { Message } from './message.ts';
import { ProposalDropped, RaftNode } from './raft-node.ts';

const heartbeat: Message = { type: 'MsgHeartbeat', from: 2, to: 1, term: 3, commit: 0 };
const vote: Message = { type: 'MsgVote', from: 2, to: 1, term: 3, index: 0, logTerm: 0 };
const append: Message = {
  type: 'MsgApp',
  from: 2,
  to: 1,
  term: 3,
  index: 0,
  logTerm: 0,
  entries: [],
  commit: 0,
};
const appended: Message = { ...append, from: 1, to: 2 };

describe('RaftNode', () => {
  let election: { -readonly [K in keyof ElectionHalf]: ElectionHalf[K] };
  let replication: ReplicationHalf;
  let replicationCalls: string[];
  let node: RaftNode;

  beforeEach(() => {
    replicationCalls = [];
    election = {
      role: 'follower',
      term: 3,
      leader: 2,
      vote: 2,
      tick: () => [],
      step: () => [],
    };
    replication = {
      commit: 5,
      lastIndex: 0,
      lastTerm: 0,
      becomeLeader(term) {
        replicationCalls.push(`leader of ${term}`);
        return [appended];
      },
      becomeFollower: (term, leader) =>
        void replicationCalls.push(`follower of ${leader} in ${term}`),
      propose(data) {
        replicationCalls.push(`propose ${data}`);
        return [appended];
      },
      step(message) {
        replicationCalls.push(message.type);
        return [];
      },
      commitFor: (peer) => peer * 10,
      takeCommitted: () => [{ index: 1, term: 1, data: 'x' }],
      entries: [],
    };
    node = new RaftNode(election, replication);
  });

  it('calls becomeLeader and sends its messages as soon as the election is won', () => {
    election.tick = () => {
      Object.assign(election, { role: 'leader', term: 4, leader: 1 });
      return [];
    };
    expect(node.tick()).toEqual([appended]);
    expect(replicationCalls).toEqual(['leader of 4']);
  });

  it('calls becomeFollower before passing on a new leader’s entries', () => {
    election.step = () => {
      Object.assign(election, { leader: 2, term: 4 });
      return [];
    };
    node.step({ ...append, term: 4 });
    expect(replicationCalls).toEqual(['follower of 2 in 4', 'MsgApp']);
  });

  it('doesn’t notify the replication half when nothing changes', () => {
    node.tick();
    node.step(vote);
    expect(replicationCalls).toEqual([]);
  });

  it('doesn’t pass votes or messages from other terms to the replication half', () => {
    node.step(vote);
    node.step({ ...append, term: 2 });
    node.step({ ...append, term: 4 });
    expect(replicationCalls).toEqual([]);
    node.step(append);
    node.step(heartbeat);
    expect(replicationCalls).toEqual(['MsgApp', 'MsgHeartbeat']);
  });

  it('sets each heartbeat’s commit index from commitFor', () => {
    election.tick = () => [2, 3].map((to) => ({ ...heartbeat, from: 1, to }) as Message);
    expect(node.tick()).toMatchObject([
      { to: 2, commit: 20 },
      { to: 3, commit: 30 },
    ]);
  });

  it('calls becomeLeader before commitFor for the first heartbeats', () => {
    election.tick = () => {
      Object.assign(election, { role: 'leader', term: 4, leader: 1 });
      return [{ ...heartbeat, from: 1, to: 2, term: 4 } as Message];
    };
    replication.commitFor = (peer) => {
      replicationCalls.push(`commit for ${peer}`);
      return 0;
    };
    node.tick();
    expect(replicationCalls).toEqual(['leader of 4', 'commit for 2']);
  });

  it('accepts proposals only as leader', () => {
    expect(() => node.propose('a')).toThrow(ProposalDropped);
    expect(() => node.propose('a')).toThrow('raft proposal dropped');
    election.role = 'leader';
    expect(node.propose('a')).toEqual([appended]);
    expect(replicationCalls).toEqual(['propose a']);
  });

  it('exposes the term, vote and commit index as its hard state', () => {
    expect(node.hardState).toEqual({ term: 3, vote: 2, commit: 5 });
  });

  it('returns the replication half’s committed entries', () => {
    expect(node.takeCommitted()).toEqual([{ index: 1, term: 1, data: 'x' }]);
  });
});
