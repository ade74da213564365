import type { Entry } from 'course/kit';
import { Replication } from '#exercise/etcd/raft-log-replication';
import { callAll } from '#suite';

/** Creates node 2 of three as a follower. */
export function startFollower(entries: Entry[] = [], commit = 0): Replication {
  return new Replication(2, [1, 2, 3], { entries, commit, applied: 0 });
}

/**
 * Creates node 1 (of three by default) as the leader of term 5. It appends its empty entry after
 * `entries`.
 */
export function startLeader(entries: Entry[] = [], commit = 0, voters = [1, 2, 3]): Replication {
  const [node] = callAll([
    { new: Replication, args: [1, voters, { entries, commit, applied: 0 }] },
    { on: 0, method: 'becomeLeader', args: [5] },
  ]);
  return node as Replication;
}
