import { status } from '@grpc/grpc-js';
import { cannot, Refusal } from '../refusal.ts';
import { unary } from './unary.ts';

const done = unary('Empty', 'Done', async () => ({}));
const refusing = (details: string) =>
  unary('Empty', 'Done', async () => {
    throw new Refusal(status.FAILED_PRECONDITION, details);
  });
const noUser = refusing('etcdserver: user name not found');
const noRole = refusing('etcdserver: role name not found');
const newName = unary('Empty', 'Done', async () => {
  throw cannot('manage users and roles');
});

/** The service `etcdserverpb.Auth`, as an etcd answers that has no users. */
export const users = {
  AuthEnable: refusing('etcdserver: root user does not exist'),
  AuthDisable: done,
  Authenticate: refusing('etcdserver: authentication is not enabled'),
  UserList: done,
  RoleList: done,
  UserAdd: newName,
  RoleAdd: newName,
  UserGet: noUser,
  UserDelete: noUser,
  UserChangePassword: noUser,
  UserGrantRole: noUser,
  UserRevokeRole: noUser,
  RoleGet: noRole,
  RoleDelete: noRole,
  RoleGrantPermission: noRole,
  RoleRevokePermission: noRole,
};
