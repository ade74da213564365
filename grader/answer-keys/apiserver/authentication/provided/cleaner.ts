import { apiResources, cleanTokens, conflict, forbidden, formatTime, notFound } from 'course/kit';
import { expect, it } from 'vitest';
import { createTokenSecret, now, outcomeOf, type SecretData } from '../fixtures.ts';
import { createCluster, formatWrites, listSecretNames, rejectWrites } from './cluster.ts';

/** Tests the provided controller that deletes expired bootstrap tokens. */
export function testTokenCleaner(): void {
  const expiresIn = (ms: number) => ({ expiration: formatTime(now + ms) });
  const secretWithId = (id: string, data: SecretData = {}, overrides = {}) =>
    createTokenSecret({ 'token-id': id, ...data }, overrides);

  function runCleaner(...secrets: ReturnType<typeof createTokenSecret>[]) {
    const cluster = createCluster(secrets);
    const next = cleanTokens(cluster.client, now);
    return { next, writes: formatWrites(cluster), remaining: listSecretNames(cluster) };
  }

  it('deletes only expired tokens, with a UID precondition', () => {
    expect(
      runCleaner(
        secretWithId('aaaaaa', expiresIn(-1000)),
        secretWithId('bbbbbb', expiresIn(1000)),
        secretWithId('cccccc'),
      ),
    ).toMatchObject({
      writes: ['delete secrets/kube-system/bootstrap-token-aaaaaa if it is uid-aaaaaa'],
      remaining: ['bootstrap-token-bbbbbb', 'bootstrap-token-cccccc'],
    });
  });

  it('deletes a token at its expiration time, or immediately if that time is invalid', () => {
    expect(runCleaner(secretWithId('aaaaaa', expiresIn(0))).remaining, 'expires right now').toEqual(
      [],
    );
    expect(
      runCleaner(secretWithId('aaaaaa', { expiration: 'soon' })).remaining,
      'unreadable',
    ).toEqual([]);
    expect(runCleaner(secretWithId('aaaaaa', { expiration: '' })).remaining, 'empty').toEqual([
      'bootstrap-token-aaaaaa',
    ]);
  });

  it('selects Secrets by type and namespace, not by name', () => {
    const old = expiresIn(-1000);
    const { remaining } = runCleaner(
      secretWithId('aaaaaa', old, { metadata: { name: 'any-name' } }),
      secretWithId('bbbbbb', old, { type: 'Opaque', metadata: { name: 'opaque' } }),
      secretWithId('cccccc', old, { metadata: { name: 'elsewhere', namespace: 'default' } }),
    );
    expect(remaining).toEqual(['elsewhere', 'opaque']);
  });

  it('returns the time until the next token expires', () => {
    const { next } = runCleaner(
      secretWithId('aaaaaa', expiresIn(5000)),
      secretWithId('bbbbbb', expiresIn(2000)),
      secretWithId('cccccc', expiresIn(-1000)),
      secretWithId('dddddd', expiresIn(1000), { type: 'Opaque' }),
      secretWithId('eeeeee'),
    );
    expect(next).toBe(2000);
  });

  it('returns undefined if no token will expire', () => {
    expect(
      runCleaner(secretWithId('aaaaaa'), secretWithId('bbbbbb', expiresIn(-1000))).next,
    ).toBeUndefined();
    expect(runCleaner().next, 'no tokens').toBeUndefined();
  });

  it('ignores Conflict and NotFound errors, and propagates others', () => {
    const cluster = createCluster([
      secretWithId('aaaaaa', expiresIn(-1)),
      secretWithId('bbbbbb', expiresIn(-1)),
      secretWithId('cccccc', expiresIn(3000)),
    ]);
    const { secrets } = apiResources;
    for (const error of [conflict(secrets, 'x'), notFound(secrets, 'x')]) {
      rejectWrites(cluster, error);
      expect(cleanTokens(cluster.client, now), error.reason).toBe(3000);
      expect(cluster.takeWrites(), 'delete attempts').toHaveLength(2);
    }
    rejectWrites(cluster, forbidden(secrets, 'x', 'no'));
    expect(outcomeOf(() => cleanTokens(cluster.client, now))).toBe('throws ApiError 403 Forbidden');
  });
}
