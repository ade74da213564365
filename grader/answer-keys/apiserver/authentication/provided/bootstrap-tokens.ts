import { authenticateBootstrapToken, formatTime } from 'course/kit';
import { expect, it } from 'vitest';
import {
  bootstrapToken,
  type Data,
  ending,
  now,
  secretsIn,
  tokenSecret,
  tokenSecretOf,
  user,
} from '../world.ts';

export function bootstrapTokens(): void {
  /** Expects something of what becomes of a token whose Secret says this; a failure tells it. */
  function joining(
    data: Data = {},
    { why = 'a Secret', more = {}, text = bootstrapToken, at = now } = {},
  ) {
    const { get } = secretsIn(tokenSecretOf(data, more));
    const end = ending(() => authenticateBootstrapToken(get, text, at));
    return expect(end, `${why}: it says ${JSON.stringify(data, (_, said) => said ?? null)}`);
  }

  const known = user('system:bootstrap:abcdef', 'system:bootstrappers');

  it('names its id, in the group system:bootstrappers', () => {
    joining({}).toEqual(known);
  });

  it('its Secret is found by its id, in kube-system', () => {
    const { get, asked } = secretsIn(tokenSecretOf());
    authenticateBootstrapToken(get, bootstrapToken, now);
    expect([...new Set(asked)]).toEqual(['kube-system/bootstrap-token-abcdef']);
    expect(
      ending(() => authenticateBootstrapToken(get, `fedcba.${tokenSecret}`, now)),
      'no Secret',
    ).toBeUndefined();
  });

  it('a text of another form is not looked up', () => {
    const forms = ['abcde.0123456789abcdef', 'abcdefg.0123456789abcdef', 'abcdef.0123456789abcde'];
    forms.push('abcdef.0123456789abcdef0', 'ABCDEF.0123456789abcdef', 'abcdef0123456789abcdef', '');
    forms.push(
      'abcdef.0123456789abcdeF',
      'abcdef-0123456789abcdef',
      `${bootstrapToken}\n`,
      ` ${bootstrapToken}`,
    );
    const { get, asked } = secretsIn(tokenSecretOf());
    for (const form of forms)
      expect(
        authenticateBootstrapToken(get, form, now),
        `the token ${JSON.stringify(form)}`,
      ).toBeUndefined();
    expect(asked, 'what was looked up').toEqual([]);
  });

  it('the secret half must be the same', () => {
    joining({ 'token-secret': 'fedcba9876543210' }).toBeUndefined();
    joining({ 'token-secret': undefined }, { why: 'none there' }).toBeUndefined();
  });

  it('the Secret must say the same id as its name', () => {
    const metadata = { name: 'bootstrap-token-abcdef' };
    joining({ 'token-id': 'fedcba' }, { more: { metadata } }).toBeUndefined();
    joining({ 'token-id': undefined }, { why: 'none there', more: { metadata } }).toBeUndefined();
  });

  it('the Secret must have the type of a bootstrap token', () => {
    joining({}, { more: { type: 'Opaque' } }).toBeUndefined();
    joining({}, { why: 'no type', more: { type: undefined } }).toBeUndefined();
    joining({}, { why: 'no data', more: { data: undefined } }).toBeUndefined();
  });

  it('the Secret must not be on its way out', () => {
    const metadata = { deletionTimestamp: formatTime(now + 30_000) };
    joining({}, { more: { metadata } }).toBeUndefined();
  });

  it('the Secret must be meant for authentication', () => {
    for (const usage of [undefined, '', 'false', 'True', '1'])
      joining(
        { 'usage-bootstrap-authentication': usage },
        { why: `usage ${usage}` },
      ).toBeUndefined();
    joining({ 'usage-bootstrap-signing': undefined }, { why: 'not for signing' }).toEqual(known);
  });

  it('it expires to the millisecond', () => {
    const expiration = '2025-06-15T14:00:00+02:00';
    joining({ expiration }, { why: 'a millisecond before', at: now - 1 }).toEqual(known);
    joining({ expiration }, { why: 'at that time' }).toBeUndefined();
  });

  it('it never expires without a time, and is expired when the time cannot be read', () => {
    joining({ expiration: '' }, { why: 'an empty time' }).toEqual(known);
    for (const expiration of ['never', '2099-13-01T00:00:00Z', '4102444800'])
      joining({ expiration }, { why: expiration }).toBeUndefined();
  });

  it('more groups come from the Secret, sorted and each once', () => {
    const groups = 'system:bootstrappers:web,system:bootstrappers:db:1,system:bootstrappers:web';
    joining({ 'auth-extra-groups': groups }).toEqual(
      user(
        known.name,
        'system:bootstrappers',
        'system:bootstrappers:db:1',
        'system:bootstrappers:web',
      ),
    );
    joining({ 'auth-extra-groups': '' }, { why: 'an empty text' }).toEqual(known);
  });

  it('one group that is none for bootstrap tokens spoils it', () => {
    const prefix = 'system:bootstrappers:';
    const good = `${prefix}a,${prefix}${'a'.repeat(256)}`;
    joining({ 'auth-extra-groups': good }).toMatchObject({ name: known.name });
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
      joining(
        { 'auth-extra-groups': `${prefix}z,${group}` },
        { why: JSON.stringify(group) },
      ).toBeUndefined();
  });
}
