import { CredentialError } from 'course/kit';
import { expect, it } from 'vitest';
import { withCertificateCache } from './certificate-cache.ts';

const ada = { name: 'ada', uid: '', groups: [], extra: {} };

it('verifies a valid certificate once per ten seconds, and an invalid one every time', () => {
  const checked: unknown[] = [];
  const authenticate = withCertificateCache(({ clientCertificate }, now) => {
    checked.push([clientCertificate, now]);
    if (clientCertificate === 'forged') throw new CredentialError('forged');
    return clientCertificate ? ada : undefined;
  });
  const present = (clientCertificate: string, now: number) =>
    authenticate({ headers: {}, clientCertificate }, now);
  expect([present('hers', 0), present('hers', 9999), present('hers', 10_000)]).toEqual([
    ada,
    ada,
    ada,
  ]);
  expect(() => present('forged', 1)).toThrow('forged');
  expect(() => present('forged', 2)).toThrow('forged');
  expect(authenticate({ headers: {} }, 3)).toBeUndefined();
  expect(checked).toEqual([
    ['hers', 0],
    ['hers', 10_000],
    ['forged', 1],
    ['forged', 2],
    [undefined, 3],
  ]);
});
