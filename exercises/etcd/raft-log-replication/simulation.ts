import type { ElectionConfig, ElectionHalf, ReplicationHalf, SavedLog } from 'course/kit';
import { msg, type Simulation } from '#simulation';
import { RaftWorld } from './simulation/raft-world.ts';

/** The exports of the exercise's module that this simulation uses. */
interface LogPart {
  readonly Replication: new (
    id: number,
    voters: readonly number[],
    saved?: SavedLog,
  ) => ReplicationHalf;
}

/** The exercise that provides the other half of a Raft node. */
interface ElectionParts {
  readonly 'etcd/raft-leader-election': {
    readonly Election: new (config: ElectionConfig) => ElectionHalf;
  };
}

/** Shows a Raft cluster and its messages in flight. */
export const simulation: Simulation<LogPart, ElectionParts> = {
  title: msg('A Raft cluster'),
  about: msg(
    'Nodes elect a leader, clients propose values, and sometimes a node crashes. Stop nodes, disconnect them, or delay their messages. Which node leads, and which entries survive? In the picture, 2c is an entry from term 2 with the value c, and 2· is the empty entry that the leader of term 2 starts with. A bar follows the last committed entry.',
  ),
  uses: ['etcd/raft-leader-election'],
  begin: ({ Replication }, seed, others) =>
    new RaftWorld({ Replication, Election: others['etcd/raft-leader-election'].Election }, seed),
};
