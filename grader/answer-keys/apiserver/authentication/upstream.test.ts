import { type Authenticator, CredentialError, formatTime } from 'course/kit';
import { describe, expect, it } from 'vitest';
import {
  createLookup,
  createSecretGetter,
  createTokenConfig,
  createTokenSecret,
  type ExistingObjects,
  now,
  user,
} from './fixtures.ts';
import {
  clusterInfo,
  createCluster,
  formatWrites,
  getClusterInfoData,
} from './provided/cluster.ts';
import {
  authenticate,
  authenticateBearer,
  authenticateBootstrapToken,
  authenticateServiceAccount,
  cleanTokens,
  impersonate,
  signClusterInfo,
  signDetached,
  union,
} from './reference.ts';
import { signToken } from './tokens.ts';
import * as cases from './upstream-cases.ts';

const inHours = (hours: number | undefined) =>
  hours === undefined ? undefined : formatTime(now + hours * 3_600_000);

describe('the reference solution agrees with the Kubernetes tests', () => {
  it.each(withTitles(cases.chains))('%s', (_, behaviors, expected) => {
    expectResult(
      () =>
        union(
          behaviors.map((behavior) => createAuthenticator(behavior)),
          'x',
          now,
        ),
      expected,
    );
  });

  it.each(withTitles(cases.addedGroups))('%s', (_, name, groups, expected) => {
    const actual = authenticate([() => user(name, ...groups)], { headers: {} }, true, now);
    expect(actual).toEqual(user(name, ...expected));
  });

  it.each(withTitles(cases.headers))('%s', (_, values, behavior, expected, received) => {
    const tokens: string[] = [];
    const tokenAuthenticator = createAuthenticator(behavior, tokens);
    const headers = { authorization: values };
    expectResult(() => authenticateBearer([tokenAuthenticator], { headers }, now), expected);
    expect(tokens).toEqual(received === undefined ? [] : [received]);
  });

  it.each(cases.claimsCases.map((testCase) => [formatTitle(testCase.origin), testCase] as const))(
    '%s',
    (_, testCase) => {
      const text = signToken({
        iss: 'https://api',
        exp: testCase.exp ?? cases.claimsNow,
        nbf: testCase.nbf,
        'kubernetes.io': {
          namespace: 'ns',
          serviceaccount: { name: 'saname', uid: testCase.saUid ?? 'sauid' },
          ...(testCase.pod !== undefined && { pod: { name: 'podname', uid: testCase.pod } }),
          ...(testCase.secret !== undefined && {
            secret: { name: 'secretname', uid: testCase.secret },
          }),
        },
      });
      const config = createTokenConfig({}, { lookup: createLookup(existing(testCase)).lookup });
      const call = () => authenticateServiceAccount(config, text, cases.claimsNow * 1000);
      expectResult(call, testCase.valid ? 'system:serviceaccount:ns:saname' : { error: [] });
    },
  );

  it.each(withTitles(cases.bootstrapTokens))('%s', (_, name, data, text, groups, deleted) => {
    const metadata = { name, ...(deleted && { deletionTimestamp: formatTime(now) }) };
    const { get } = createSecretGetter(createTokenSecret(data, { metadata }));
    const actual = authenticateBootstrapToken(get, text, now);
    expect(actual).toEqual(groups && user('system:bootstrap:foobar', ...groups));
  });

  it.each(withTitles(cases.extraGroups))('%s', (_, value, groups) => {
    const { get } = createSecretGetter(createTokenSecret({ 'auth-extra-groups': value }));
    expect(authenticateBootstrapToken(get, 'abcdef.0123456789abcdef', now)?.groups).toEqual(groups);
  });

  it.each(withTitles(cases.secretNames))('%s', (_, name, id) => {
    const secret = createTokenSecret({ 'token-id': id ?? 'abc123' }, { metadata: { name } });
    const cluster = createCluster([secret], clusterInfo({ kubeconfig: 'payload' }));
    signClusterInfo(cluster.client, now);
    expect(Object.keys(getClusterInfoData(cluster) ?? {})).toEqual([
      'kubeconfig',
      ...(id ? [`jws-kubeconfig-${id}`] : []),
    ]);
  });

  it.each(withTitles(cases.signatures))('%s', (_, content, id, secret, signature) => {
    expect(signDetached(content, id, secret)).toBe(signature);
  });

  it.each(withTitles(cases.signerSyncs))('%s', (_, before, hasToken, after, writes) => {
    const data = (signature: string | null) => ({
      kubeconfig: 'payload',
      ...(signature !== null && { 'jws-kubeconfig-abc123': signature }),
    });
    const secret = createTokenSecret({ 'token-id': 'abc123', 'token-secret': 'tokenSecret' });
    const info = before === undefined ? undefined : clusterInfo(data(before));
    const cluster = createCluster(hasToken ? [secret] : [], info);
    signClusterInfo(cluster.client, now);
    expect(formatWrites(cluster)).toHaveLength(writes);
    if (after !== undefined) expect(getClusterInfoData(cluster)).toEqual(data(after));
  });

  it.each(withTitles(cases.signingSecrets))(
    '%s',
    (_, data, expiresIn, signs, name = 'bootstrap-token-abc123') => {
      const expiration = inHours(expiresIn) ?? data.expiration;
      const secret = createTokenSecret({ ...data, expiration }, { metadata: { name } });
      const cluster = createCluster([secret], clusterInfo({ kubeconfig: 'payload' }));
      signClusterInfo(cluster.client, now);
      expect('jws-kubeconfig-abc123' in (getClusterInfoData(cluster) ?? {})).toBe(signs);
    },
  );

  it.each(withTitles(cases.expirations))('%s', (_, hours, deleted) => {
    const cluster = createCluster([createTokenSecret({ expiration: inHours(hours) })]);
    cleanTokens(cluster.client, now);
    const write = 'delete secrets/kube-system/bootstrap-token-abcdef if it is uid-abcdef';
    expect(formatWrites(cluster)).toEqual(deleted ? [write] : []);
  });

  it.each(
    cases.impersonations.map((testCase) => [formatTitle(testCase.origin), testCase] as const),
  )('%s', (_, testCase) => {
    const [name, ...groups] = testCase.caller;
    const headers = {
      ...(testCase.user !== undefined && { 'impersonate-user': [testCase.user] }),
      ...(testCase.groups !== undefined && { 'impersonate-group': testCase.groups }),
    };
    const act = () =>
      impersonate(user(name, ...groups), { headers }, ({ resource }) => ({
        allowed: cases.mayImpersonate(name, groups, resource),
        reason: '',
      }));
    if (typeof testCase.expected === 'number')
      expect(act).toThrow(expect.objectContaining({ code: testCase.expected }));
    else expect(act()).toMatchObject(testCase.expected);
  });
});

function createAuthenticator(
  behavior: cases.AuthenticatorBehavior,
  receivedTokens: string[] = [],
): Authenticator<string> {
  return (text) => {
    receivedTokens.push(text);
    if (behavior === 'silent') return undefined;
    if ('fails' in behavior) throw new CredentialError(behavior.fails);
    return user(behavior.knows);
  };
}

/** Calls the function once and checks the user's name or the error message. */
function expectResult(
  call: () => { name: string } | undefined,
  expected: string | undefined | { error: string[] },
): void {
  if (typeof expected !== 'object') {
    expect(call()?.name).toBe(expected);
    return;
  }
  let error: unknown;
  try {
    call();
  } catch (thrown) {
    error = thrown;
  }
  expect(error).toBeInstanceOf(CredentialError);
  for (const text of expected.error) expect((error as Error).message).toContain(text);
}

function existing({ existing: exists, deleted }: cases.ClaimsCase): ExistingObjects {
  const deletion = deleted === undefined ? {} : { deleted: (cases.claimsNow + deleted) * 1000 };
  // Upstream marks only one object as deleted: the one that the case is about.
  const deletedKind = exists.pod ? 'pod' : exists.secret ? 'secret' : 'sa';
  return {
    ...(exists.sa && {
      'serviceaccounts/ns/saname': { uid: 'sauid', ...(deletedKind === 'sa' && deletion) },
    }),
    ...(exists.pod && { 'pods/ns/podname': { uid: 'poduid', ...deletion } }),
    ...(exists.secret && { 'secrets/ns/secretname': { uid: 'secretuid', ...deletion } }),
  };
}

/** Replaces the origin in each row with a test title. */
function withTitles<Row extends unknown[]>(
  rows: readonly (readonly [cases.Origin, ...Row])[],
): [string, ...Row][] {
  return rows.map(([origin, ...row]) => [formatTitle(origin), ...row]);
}

function formatTitle([file, test, name]: cases.Origin): string {
  return `${file.split('/').at(-1)} ${test}${name && `: ${name}`}`;
}
