import { status } from '@grpc/grpc-js';
import { RpcError, unsupportedError } from '../rpc-error.ts';
import { unary } from './unary.ts';

const succeed = unary('Empty', 'Done', async () => ({}));
const failWith = (details: string) =>
  unary('Empty', 'Done', async () => {
    throw new RpcError(status.FAILED_PRECONDITION, details);
  });
const noUser = failWith('etcdserver: user name not found');
const noRole = failWith('etcdserver: role name not found');
const rejectCreation = unary('Empty', 'Done', async () => {
  throw unsupportedError('manage users and roles');
});

/** The `etcdserverpb.Auth` service. It responds like an etcd that has no users. */
export const authService = {
  AuthEnable: failWith('etcdserver: root user does not exist'),
  AuthDisable: succeed,
  Authenticate: failWith('etcdserver: authentication is not enabled'),
  UserList: succeed,
  RoleList: succeed,
  UserAdd: rejectCreation,
  RoleAdd: rejectCreation,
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
