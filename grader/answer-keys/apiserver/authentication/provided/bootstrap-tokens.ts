import { authenticateBootstrapToken, formatTime } from 'course/kit';
import { expect, it } from 'vitest';
import {
  bootstrapToken,
  createSecretGetter,
  createTokenSecret,
  now,
  outcomeOf,
  type SecretData,
  tokenSecret,
  user,
} from '../fixtures.ts';

/**
 * Tests the authenticator for bootstrap tokens, which learners get ready-made. A new node joins
 * with a token of the form `id.secret`, which is valid if kube-system has a matching Secret. An
 * invalid token yields undefined.
 */
export function testBootstrapTokens(): void {
  /**
   * Authenticates a token against a Secret with this data and returns an `expect` for the outcome.
   * A failure shows the data.
   */
  function expectOutcome(
    data: SecretData = {},
    { why = 'a Secret', overrides = {}, text = bootstrapToken, at = now } = {},
  ) {
    const { get } = createSecretGetter(createTokenSecret(data, overrides));
    const outcome = outcomeOf(() => authenticateBootstrapToken(get, text, at));
    return expect(
      outcome,
      `${why}: its data is ${JSON.stringify(data, (_, value) => value ?? null)}`,
    );
  }

  const bootstrapUser = user('system:bootstrap:abcdef', 'system:bootstrappers');

  it('names the user after the token ID and adds system:bootstrappers', () => {
    expectOutcome({}).toEqual(bootstrapUser);
  });

  it('looks up the Secret by token ID in kube-system', () => {
    const { get, lookups } = createSecretGetter(createTokenSecret());
    authenticateBootstrapToken(get, bootstrapToken, now);
    expect([...new Set(lookups)]).toEqual(['kube-system/bootstrap-token-abcdef']);
    expect(
      outcomeOf(() => authenticateBootstrapToken(get, `fedcba.${tokenSecret}`, now)),
      'no Secret',
    ).toBeUndefined();
  });

  it('ignores a malformed token without looking it up', () => {
    const malformedTokens = [
      'abcde.0123456789abcdef',
      'abcdefg.0123456789abcdef',
      'abcdef.0123456789abcde',
    ];
    malformedTokens.push(
      'abcdef.0123456789abcdef0',
      'ABCDEF.0123456789abcdef',
      'abcdef0123456789abcdef',
      '',
    );
    malformedTokens.push(
      'abcdef.0123456789abcdeF',
      'abcdef-0123456789abcdef',
      `${bootstrapToken}\n`,
      ` ${bootstrapToken}`,
    );
    const { get, lookups } = createSecretGetter(createTokenSecret());
    for (const malformed of malformedTokens)
      expect(
        authenticateBootstrapToken(get, malformed, now),
        `the token ${JSON.stringify(malformed)}`,
      ).toBeUndefined();
    expect(lookups, 'what was looked up').toEqual([]);
  });

  it('requires the token secret to match', () => {
    expectOutcome({ 'token-secret': 'fedcba9876543210' }).toBeUndefined();
    expectOutcome({ 'token-secret': undefined }, { why: 'missing' }).toBeUndefined();
  });

  it("requires token-id to match the Secret's name", () => {
    const metadata = { name: 'bootstrap-token-abcdef' };
    expectOutcome({ 'token-id': 'fedcba' }, { overrides: { metadata } }).toBeUndefined();
    expectOutcome(
      { 'token-id': undefined },
      { why: 'missing', overrides: { metadata } },
    ).toBeUndefined();
  });

  it('requires the bootstrap token Secret type', () => {
    expectOutcome({}, { overrides: { type: 'Opaque' } }).toBeUndefined();
    expectOutcome({}, { why: 'no type', overrides: { type: undefined } }).toBeUndefined();
    expectOutcome({}, { why: 'no data', overrides: { data: undefined } }).toBeUndefined();
  });

  it('ignores a Secret that is being deleted', () => {
    const metadata = { deletionTimestamp: formatTime(now + 30_000) };
    expectOutcome({}, { overrides: { metadata } }).toBeUndefined();
  });

  it('requires usage-bootstrap-authentication to be exactly true', () => {
    for (const usage of [undefined, '', 'false', 'True', '1'])
      expectOutcome(
        { 'usage-bootstrap-authentication': usage },
        { why: `usage ${usage}` },
      ).toBeUndefined();
    expectOutcome({ 'usage-bootstrap-signing': undefined }, { why: 'not for signing' }).toEqual(
      bootstrapUser,
    );
  });

  it('expires the token exactly at its expiration time', () => {
    const expiration = '2025-06-15T14:00:00+02:00';
    expectOutcome({ expiration }, { why: 'a millisecond before', at: now - 1 }).toEqual(
      bootstrapUser,
    );
    expectOutcome({ expiration }, { why: 'at that time' }).toBeUndefined();
  });

  it('treats an empty expiration as never, and an invalid one as expired', () => {
    expectOutcome({ expiration: '' }, { why: 'an empty time' }).toEqual(bootstrapUser);
    for (const expiration of ['never', '2099-13-01T00:00:00Z', '4102444800'])
      expectOutcome({ expiration }, { why: expiration }).toBeUndefined();
  });

  it("adds the Secret's extra groups, sorted and deduplicated", () => {
    const groups = 'system:bootstrappers:web,system:bootstrappers:db:1,system:bootstrappers:web';
    expectOutcome({ 'auth-extra-groups': groups }).toEqual(
      user(
        bootstrapUser.name,
        'system:bootstrappers',
        'system:bootstrappers:db:1',
        'system:bootstrappers:web',
      ),
    );
    expectOutcome({ 'auth-extra-groups': '' }, { why: 'an empty string' }).toEqual(bootstrapUser);
  });

  it('ignores the token if any extra group is invalid', () => {
    const prefix = 'system:bootstrappers:';
    const good = `${prefix}a,${prefix}${'a'.repeat(256)}`;
    expectOutcome({ 'auth-extra-groups': good }).toMatchObject({ name: bootstrapUser.name });
    const bad = [
      'system:masters',
      prefix,
      `${prefix}a-`,
      `${prefix}a:`,
      `${prefix}A`,
      `x${prefix}a`,
    ];
    bad.push(
      `${prefix}${'a'.repeat(257)}`,
      ` ${prefix}a`,
      `${prefix}a\n`,
      '',
      'system:bootstrappers',
    );
    for (const group of bad)
      expectOutcome(
        { 'auth-extra-groups': `${prefix}z,${group}` },
        { why: JSON.stringify(group) },
      ).toBeUndefined();
  });
}
