import { CredentialError } from 'course/kit';
import { expect, it } from 'vitest';
import { rememberCertificates } from './known-certificates.ts';

const ada = { name: 'ada', uid: '', groups: [], extra: {} };

it('a certificate is checked once in ten seconds, and one that was refused each time', () => {
  const checked: unknown[] = [];
  const authenticate = rememberCertificates(({ clientCertificate }, now) => {
    checked.push([clientCertificate, now]);
    if (clientCertificate === 'forged') throw new CredentialError('forged');
    return clientCertificate ? ada : undefined;
  });
  const show = (clientCertificate: string, now: number) =>
    authenticate({ headers: {}, clientCertificate }, now);
  expect([show('hers', 0), show('hers', 9999), show('hers', 10_000)]).toEqual([ada, ada, ada]);
  expect(() => show('forged', 1)).toThrow('forged');
  expect(() => show('forged', 2)).toThrow('forged');
  expect(authenticate({ headers: {} }, 3)).toBeUndefined();
  expect(checked).toEqual([
    ['hers', 0],
    ['hers', 10_000],
    ['forged', 1],
    ['forged', 2],
    [undefined, 3],
  ]);
});
