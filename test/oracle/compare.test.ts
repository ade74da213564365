import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { Answer } from './answer.ts';
import { applyChanges, findChanges } from './changes.ts';
import { compare } from './compare.ts';
import { openKubeconfig } from './real-server.ts';
import { readRecording } from './recording.ts';
import { readSubject } from './subject.ts';

const taken = { code: 201, object: { spec: { replicas: 1 } } };
const refused = { code: 422, reason: 'Invalid', fields: ['a', 'b'], message: '[a: no, b: no]' };

it.each<[string, Answer, Answer]>([
  ['taken', refused, taken],
  ['refused', taken, refused],
  ['object', taken, { ...taken, object: { spec: {} } }],
  ['code', refused, { ...refused, reason: 'BadRequest' }],
  ['fields', refused, { ...refused, fields: ['a'] }],
  ['message', refused, { ...refused, message: '[a: no, b: never]' }],
  ['order', refused, { ...refused, message: '[b: no, a: no]' }],
  ['help', refused, { ...refused, message: '[a: no, b: no]. Try c.' }],
  ['warnings', { ...taken, warnings: ['old'] }, taken],
])('notices a difference of the kind %s', (kind, real, ours) => {
  expect(compare('pod', new Map([['one', real]]), new Map([['one', ours]]))).toMatchObject([
    { kind },
  ]);
});

it('writes an object as changes of another one, and loses nothing', () => {
  const before = { labels: { 'a.b/c': 'x', d: 'y' }, ports: [{ port: 1 }, { port: 2 }], list: [1] };
  const after = { labels: { 'a.b/c': 'z' }, ports: [{ port: 1 }, { name: null }], list: [] };
  expect(applyChanges<unknown>(before, findChanges(before, after))).toEqual(after);
});

it('refuses a recording that is older than its subject', () => {
  const subject = { ...readSubject('metadata'), skip: ['metadata.labels'] };
  expect(() => readRecording(subject)).toThrow('npm run oracle -- --record metadata');
});

it('records from no apiserver but one on 127.0.0.1', () => {
  const folder = mkdtempSync(join(tmpdir(), 'oracle-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const cluster = { server: 'https://cluster.invalid:6443', 'certificate-authority': 'none' };
  const file = join(folder, 'kubeconfig');
  writeFileSync(
    file,
    JSON.stringify({ clusters: [{ cluster }], users: [{ user: { token: 'a' } }] }),
  );
  expect(() => openKubeconfig(file)).toThrow('names https://cluster.invalid:6443');
});
