import { unsupportedError } from '../rpc-error.ts';
import { unary } from './unary.ts';

const rejectChange = unary('Empty', 'Done', async () => {
  throw unsupportedError('add or remove members: it always has three');
});

/** The `etcdserverpb.Cluster` service. */
export const clusterService = {
  MemberList: unary('Empty', 'MemberListResponse', async (_, etcd) => ({
    members: etcd.members.map(({ id, address }) => ({
      id,
      name: `etcd-${id}`,
      clientUrls: [address],
    })),
  })),
  MemberAdd: rejectChange,
  MemberRemove: rejectChange,
  MemberUpdate: rejectChange,
  MemberPromote: rejectChange,
};
