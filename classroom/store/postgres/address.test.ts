import { expect, it } from 'vitest';
import { checkAddress, hidePassword, readSettings } from './address.ts';

it.each([
  'postgres://ada:secret@db.example/school',
  '  postgres://ada:secret@db.example/school\n',
  'postgres://ada:secret@t#1@db.example/school',
  'postgres://ada:%ff-secret@db.example/school',
  'postgres://db.example/school?user=ada&password=secret',
])('nothing of a password is shown of %j', (address) => {
  expect(hidePassword(address)).toMatch(/^postgres:\/\/(?!.*(?:secret|#1)).*db\.example\/school/);
});

it.each(['postgres://ada:%ff@db.example/school', 'postgres://ada:a#b@db/school', 'postgres://db/'])(
  '%s is refused, with how to write a password',
  (address) =>
    expect(() => checkAddress(address)).toThrow(
      expect.objectContaining({ fix: expect.stringContaining('# as %23') }),
    ),
);

it('a space that was copied with an address does no harm', () => {
  expect(readSettings(' postgres://ada@db/school ').connectionString).toBe(
    'postgres://ada@db/school',
  );
});

it('who asks for a known authority need not have its server under the name that the certificate has', () => {
  const { connectionString, ssl } = readSettings('postgres://ada@db/school?sslmode=verify-ca');
  expect(connectionString).toBe('postgres://ada@db/school');
  expect(ssl?.checkServerIdentity()).toBeUndefined();
  expect(readSettings('postgres://ada@db/school?sslmode=require').ssl).toBeUndefined();
});
