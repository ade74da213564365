import { expect, it } from 'vitest';
import { redactPassword, toDriverOptions, validateAddress } from './address.ts';

it.each([
  'postgres://ada:secret@db.example/school',
  '  postgres://ada:secret@db.example/school\n',
  'postgres://ada:secret@t#1@db.example/school',
  'postgres://ada:%ff-secret@db.example/school',
  'postgres://db.example/school?user=ada&password=secret',
])('redacts the whole password in %j', (address) => {
  expect(redactPassword(address)).toMatch(/^postgres:\/\/(?!.*(?:secret|#1)).*db\.example\/school/);
});

it.each(['postgres://ada:%ff@db.example/school', 'postgres://ada:a#b@db/school', 'postgres://db/'])(
  'rejects %s and explains how to escape a password',
  (address) =>
    expect(() => validateAddress(address)).toThrow(
      expect.objectContaining({ fix: expect.stringContaining('# as %23') }),
    ),
);

it('ignores whitespace around the URL', () => {
  expect(toDriverOptions(' postgres://ada@db/school ').connectionString).toBe(
    'postgres://ada@db/school',
  );
});

it('skips the host name check for sslmode=verify-ca', () => {
  const { connectionString, ssl } = toDriverOptions('postgres://ada@db/school?sslmode=verify-ca');
  expect(connectionString).toBe('postgres://ada@db/school');
  expect(ssl?.checkServerIdentity()).toBeUndefined();
  expect(toDriverOptions('postgres://ada@db/school?sslmode=require').ssl).toBeUndefined();
});
