import { type Credentials, impersonate } from 'course/kit';
import { expect, it } from 'vitest';
import { outcomeOf, user, webUser } from '../fixtures.ts';
import { createAuthorizer } from './cluster.ts';

/** Tests the provided handling of the Impersonate-* headers. */
export function testImpersonation(): void {
  const ann = { name: 'ann', uid: 'u9', groups: ['dev'], extra: { a: ['b'] } };
  const headersFor = (name: string, ...groups: string[]) => ({
    'impersonate-user': [name],
    ...(groups.length > 0 && { 'impersonate-group': groups }),
  });

  function impersonateWith(headers: Credentials['headers'], allows?: (check: string) => boolean) {
    const { authorize, checks } = createAuthorizer(allows);
    return {
      outcome: outcomeOf(() => impersonate(ann, { headers }, authorize)),
      checks: checks.sort(),
    };
  }

  it('returns the caller unchanged without impersonation headers', () => {
    expect(impersonateWith({ accept: ['*/*'] })).toEqual({ outcome: ann, checks: [] });
    expect(impersonateWith({ 'impersonate-user': [''] }), 'an empty header').toEqual({
      outcome: ann,
      checks: [],
    });
  });

  it('rejects groups without a user', () => {
    for (const headers of [{ 'impersonate-group': ['ops'] }, headersFor('', 'ops')])
      expect(impersonateWith(headers).outcome).toBe('throws ApiError 500 InternalError');
  });

  it('checks permission to impersonate the user', () => {
    expect(impersonateWith(headersFor('bob')).checks).toEqual(['may ann impersonate users bob']);
    expect(impersonateWith({ 'impersonate-user': ['bob', 'carl'] }).checks, 'two values').toEqual([
      'may ann impersonate users bob',
    ]);
  });

  it('checks permission to impersonate each group', () => {
    expect(impersonateWith(headersFor('bob', 'ops', 'dev')).checks).toEqual([
      'may ann impersonate groups dev',
      'may ann impersonate groups ops',
      'may ann impersonate users bob',
    ]);
  });

  it('checks permission for a service account in its namespace', () => {
    const { checks } = impersonateWith(headersFor('system:serviceaccount:shop:web'));
    expect(checks).toEqual(['may ann impersonate shop serviceaccounts web']);
  });

  it('treats a malformed service account name as an ordinary user', () => {
    const prefix = 'system:serviceaccount:';
    const suffixes = ['shop', 'shop:', ':web', 'shop:web:x'];
    for (const name of [...suffixes.map((suffix) => prefix + suffix), `x:${prefix}shop:web`])
      expect(impersonateWith(headersFor(name)), name).toEqual({
        outcome: user(name, 'system:authenticated'),
        checks: [`may ann impersonate users ${name}`],
      });
  });

  it('responds with 403, not 401, if impersonation is denied', () => {
    expect(impersonateWith(headersFor('bob'), () => false).outcome).toBe(
      'throws ApiError 403 Forbidden',
    );
    const noGroup = impersonateWith(
      headersFor('bob', 'dev', 'system:masters'),
      (check) => !check.includes('masters'),
    );
    expect(noGroup.outcome, 'the user is allowed, one group is not').toBe(
      'throws ApiError 403 Forbidden',
    );
  });

  it('checks separate permissions for the UID and extra fields', () => {
    const extraHeaders = {
      'impersonate-uid': ['u1'],
      'impersonate-extra-example.com%2fteam': ['blue'],
    };
    const { checks, outcome } = impersonateWith({ ...headersFor('bob'), ...extraHeaders });
    expect(checks).toEqual([
      'may ann impersonate authentication.k8s.io uids u1',
      'may ann impersonate authentication.k8s.io userextras/example.com/team blue',
      'may ann impersonate users bob',
    ]);
    expect(outcome).toMatchObject({
      name: 'bob',
      uid: 'u1',
      extra: { 'example.com/team': ['blue'] },
    });
    expect(impersonateWith(extraHeaders).outcome, 'without a user').toBe(
      'throws ApiError 500 InternalError',
    );
  });

  it("drops the caller's UID, groups and extra fields", () => {
    expect(impersonateWith(headersFor('bob')).outcome).toEqual(user('bob', 'system:authenticated'));
    expect(impersonateWith(headersFor('bob', 'ops')).outcome).toEqual(
      user('bob', 'ops', 'system:authenticated'),
    );
  });

  it("uses a service account's default groups unless others are requested", () => {
    expect(impersonateWith(headersFor(webUser.name)).outcome).toEqual(
      user(webUser.name, ...webUser.groups, 'system:authenticated'),
    );
    expect(impersonateWith(headersFor(webUser.name, 'ops')).outcome).toEqual(
      user(webUser.name, 'ops', 'system:authenticated'),
    );
  });

  it("doesn't add system:authenticated twice, or next to system:unauthenticated", () => {
    for (const group of ['system:authenticated', 'system:unauthenticated'])
      expect(impersonateWith(headersFor('bob', group)).outcome, group).toEqual(user('bob', group));
  });

  it('adds system:anonymous to system:unauthenticated', () => {
    const name = 'system:anonymous';
    const unauthenticated = 'system:unauthenticated';
    expect(impersonateWith(headersFor(name)).outcome).toEqual(user(name, unauthenticated));
    expect(impersonateWith(headersFor(name, unauthenticated)).outcome).toEqual(
      user(name, unauthenticated),
    );
    expect(impersonateWith(headersFor(name, 'system:authenticated')).outcome).toEqual(
      user(name, 'system:authenticated', unauthenticated),
    );
  });
}
