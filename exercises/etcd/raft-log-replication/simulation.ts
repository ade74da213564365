import { msg, type Simulation } from '#simulation';
import { RaftRun } from './simulation/raft-run.ts';

/** The exercise's module. */
type LogPart = typeof import('#exercise/etcd/raft-log-replication');

/** The exercise that provides the other half of a Raft node. */
interface ElectionParts {
  readonly 'etcd/raft-leader-election': typeof import('#exercise/etcd/raft-leader-election');
}

/** Shows a Raft cluster and its messages in flight. */
export const simulation: Simulation<LogPart, ElectionParts> = {
  title: msg('A Raft cluster'),
  about: msg(
    'Nodes elect a leader, clients propose values, and sometimes a node crashes. Stop nodes, disconnect them, or delay their messages. Which node leads, and which entries survive? In the picture, 2c is an entry from term 2 with the value c, and 2· is the empty entry that the leader of term 2 starts with. A bar follows the last committed entry.',
  ),
  uses: ['etcd/raft-leader-election'],
  begin: ({ Replication }, seed, others) =>
    new RaftRun({ Replication, Election: others['etcd/raft-leader-election'].Election }, seed),
};
