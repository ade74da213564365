import { cannot } from '../refusal.ts';
import { unary } from './unary.ts';

const change = unary('Empty', 'Done', async () => {
  throw cannot('add or remove members: it always has three');
});

/** The service `etcdserverpb.Cluster`. */
export const members = {
  MemberList: unary('Empty', 'MemberListResponse', async (_, etcd) => ({
    members: etcd.members.map(({ id, address }) => ({
      id,
      name: `etcd-${id}`,
      clientUrls: [address],
    })),
  })),
  MemberAdd: change,
  MemberRemove: change,
  MemberUpdate: change,
  MemberPromote: change,
};
