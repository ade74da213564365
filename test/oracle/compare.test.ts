import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { applyChanges, findChanges } from './changes.ts';
import { findDifferences } from './compare.ts';
import type { NormalizedResponse } from './normalize-response.ts';
import { openKubeconfig } from './real-server.ts';
import { readRecording } from './recording.ts';
import { readSubject } from './subject.ts';

const accepted = { code: 201, object: { spec: { replicas: 1 } } };
const rejected = { code: 422, reason: 'Invalid', fields: ['a', 'b'], message: '[a: no, b: no]' };

it.each<[string, NormalizedResponse, NormalizedResponse]>([
  ['taken', rejected, accepted],
  ['refused', accepted, rejected],
  ['object', accepted, { ...accepted, object: { spec: {} } }],
  ['code', rejected, { ...rejected, reason: 'BadRequest' }],
  ['fields', rejected, { ...rejected, fields: ['a'] }],
  ['message', rejected, { ...rejected, message: '[a: no, b: never]' }],
  ['order', rejected, { ...rejected, message: '[b: no, a: no]' }],
  ['help', rejected, { ...rejected, message: '[a: no, b: no]. Try c.' }],
  ['warnings', { ...accepted, warnings: ['old'] }, accepted],
])('detects a difference of kind %s', (kind, real, ours) => {
  expect(findDifferences('pod', new Map([['one', real]]), new Map([['one', ours]]))).toMatchObject([
    { kind },
  ]);
});

it('applyChanges reproduces an object from the output of findChanges', () => {
  const before = { labels: { 'a.b/c': 'x', d: 'y' }, ports: [{ port: 1 }, { port: 2 }], list: [1] };
  const after = { labels: { 'a.b/c': 'z' }, ports: [{ port: 1 }, { name: null }], list: [] };
  expect(applyChanges<unknown>(before, findChanges(before, after))).toEqual(after);
});

it('rejects a recording that is older than its subject', () => {
  const subject = { ...readSubject('metadata'), skip: ['metadata.labels'] };
  expect(() => readRecording(subject)).toThrow('npm run oracle -- --record metadata');
});

it('only records from an apiserver on 127.0.0.1', () => {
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
