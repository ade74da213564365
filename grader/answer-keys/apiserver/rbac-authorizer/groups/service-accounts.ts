import { it } from 'vitest';
import {
  allow,
  clusterRole,
  clusterRoleBinding,
  request,
  role,
  roleBinding,
  user,
} from '../objects.ts';
import { expectDecisions } from './expect-decisions.ts';

/** Tests which namespace a bound service account belongs to (rules 7 and 13). */
export function testServiceAccounts(): void {
  const reader = allow('get list', 'pods');
  const inDev = request('get', 'pods', { namespace: 'dev' });
  const inProd = request('get', 'pods', { namespace: 'prod' });

  it("defaults a service account's namespace to the binding's", () => {
    const cluster = {
      roles: [role('dev', 'reader', reader)],
      roleBindings: [roleBinding('dev', 'read', 'Role reader', 'ServiceAccount ci')],
    };
    const account = (ns: string) => user(`system:serviceaccount:${ns}:ci`);
    expectDecisions(
      'Rule 7: The subject has no namespace, and its binding is in dev',
      cluster,
      account('dev'),
      [inDev, true],
    );
    expectDecisions(
      'Rule 7: The subject has no namespace, and its binding is in dev',
      cluster,
      account('prod'),
      [inDev, false],
    );
  });

  it("defaults a service account's namespace to the binding's, even with a ClusterRole", () => {
    const cluster = {
      clusterRoles: [clusterRole('view', reader)],
      roleBindings: [roleBinding('dev', 'read', 'ClusterRole view', 'ServiceAccount ci')],
    };
    expectDecisions(
      'Rule 7: The subject has no namespace, and its binding is in dev',
      cluster,
      user('system:serviceaccount:dev:ci'),
      [inDev, true],
    );
  });

  it('ignores a service account with no namespace in a ClusterRoleBinding', () => {
    const cluster = {
      clusterRoles: [clusterRole('view', reader)],
      clusterRoleBindings: [clusterRoleBinding('all', 'ClusterRole view', 'ServiceAccount ci')],
    };
    expectDecisions(
      'Rule 7: Neither the subject nor its binding has a namespace',
      cluster,
      user('system:serviceaccount:dev:ci'),
      [inDev, false],
    );
  });

  it('grants permissions to a service account from another namespace', () => {
    const cluster = {
      roles: [role('dev', 'reader', reader)],
      roleBindings: [roleBinding('dev', 'read', 'Role reader', 'ServiceAccount prod/ci')],
    };
    const account = user('system:serviceaccount:prod:ci');
    expectDecisions(
      'Rules 13 and 7: The service account is from prod, but its binding is in dev',
      cluster,
      account,
      [inDev, true],
      [inProd, false],
    );
  });
}
