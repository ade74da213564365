import { createHash } from 'node:crypto';
import { status } from '@grpc/grpc-js';
import { fromKey } from 'course/kit';
import { Refusal, timeOut } from '../refusal.ts';
import { unary } from './unary.ts';

/** The etcd that this one behaves like. */
const version = '3.4.23';

/** The service `etcdserverpb.Maintenance`. */
export const maintenance = {
  Status: unary('Empty', 'StatusResponse', async (_, etcd) => {
    const all = await etcd.ask({ call: 'status' });
    const mine = all.find(({ id }) => id === etcd.member);
    if (!mine) throw timeOut();
    const { leader, term, index, dbSize } = mine;
    const errors = leader === 0 ? ['etcdserver: no leader'] : [];
    return {
      version,
      leader,
      errors,
      raftTerm: term,
      raftIndex: index,
      raftAppliedIndex: index,
      dbSize,
      dbSizeInUse: dbSize,
    };
  }),
  HashKV: unary('HashKvRequest', 'HashKvResponse', async ({ revision }, etcd) => {
    const options = { rangeEnd: fromKey, ...(revision > 0 && { revision }) };
    const { kvs } = await etcd.ask({ call: 'range', key: fromKey, options });
    const hash = createHash('sha256').update(JSON.stringify(kvs)).digest().readUInt32BE();
    const [member] = await etcd.ask({ call: 'status' });
    return { hash, compactRevision: member?.compactRevision ?? 0 };
  }),
  /** There is never an alarm, and nothing to gather on a disk. */
  Alarm: unary('Empty', 'Done', async () => ({})),
  Defragment: unary('Empty', 'Done', async () => ({})),
  MoveLeader: unary('MoveLeaderRequest', 'Done', async ({ targetId }, etcd) => {
    const [mine] = (await etcd.ask({ call: 'status' })).filter(({ id }) => id === etcd.member);
    if (mine?.leader !== etcd.member)
      throw new Refusal(status.FAILED_PRECONDITION, 'etcdserver: not leader');
    if (!etcd.members.some(({ id }) => id === targetId))
      throw new Refusal(status.FAILED_PRECONDITION, 'etcdserver: bad leader transferee');
    const { leader } = await etcd.ask({ call: 'moveLeader', member: targetId });
    if (leader !== targetId) throw timeOut();
    return {};
  }),
};
