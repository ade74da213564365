import { appendFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { ClusterFolder } from '../../daemon/cluster-folder.ts';
import { type LineFilter, LineReader } from './line-reader.ts';
import { getStoreFilePath, LineStore, listStoreFiles } from './line-store.ts';

let root: string;
let folder: string;
let store: LineStore;
beforeEach(() => {
  root = createTempDir('lines-');
  folder = join(new ClusterFolder(root).addons, 'log-collector', 'lines');
  store = new LineStore(folder, { maxFileBytes: 1000, maxTotalBytes: 3000 });
});
afterEach(() => store.close());

function add(pod: string, ...texts: string[]): void {
  store.add({
    node: 'node-1',
    namespace: 'default',
    pod,
    uid: pod,
    container: 'app',
    labels: { app: pod },
    lines: texts.map((text, i) => [`2026-12-21T09:00:0${i}Z`, 'stdout', text]),
  });
}

const findLines = (filter: LineFilter = {}) =>
  Array.from(new LineReader(root, filter).read(), ({ pod, text }) => `${pod} ${text}`);

it('filters lines by Pod, labels, text, time and namespace', () => {
  add('web', 'ready', 'GET /');
  add('db', 'ready');
  expect(findLines()).toEqual(['web ready', 'web GET /', 'db ready']);
  expect(findLines({ pod: 'db' })).toEqual(['db ready']);
  expect(findLines({ selector: 'app!=db', text: 'GET' })).toEqual(['web GET /']);
  expect(findLines({ since: Date.parse('2026-12-21T09:00:01Z') })).toEqual(['web GET /']);
  expect(findLines({ namespace: 'shop' })).toEqual([]);
  expect(() => findLines({ selector: 'app in' })).toThrow('cannot read selector');
});

it('drops the oldest lines when the store is full', () => {
  for (let i = 0; i < 100; i++) add('web', `line ${i}`);
  const remaining = findLines();
  expect(listStoreFiles(folder).length).toBeLessThanOrEqual(3);
  expect(remaining.at(-1)).toBe('web line 99');
  expect(remaining.length).toBeLessThan(30);
});

it('skips a record that was truncated by a crash', () => {
  add('web', 'one');
  store.close();
  appendFileSync(getStoreFilePath(folder, 1), '{"namespace":"defa');
  store = new LineStore(folder);
  add('web', 'two');
  expect(findLines()).toEqual(['web one', 'web two']);
});

it('skips a file that is deleted during a read', () => {
  for (let i = 0; i < 20; i++) add('web', `line ${i}`);
  const [, second] = listStoreFiles(folder);
  const lines = new LineReader(root, {}).read();
  expect(lines.next().value).toMatchObject({ text: 'line 0' });
  rmSync(getStoreFilePath(folder, second!));
  expect(Array.from(lines, ({ text }) => text)).toContain('line 19');
});

it('resumes reading where the previous read ended', () => {
  const reader = new LineReader(root, {});
  const read = () => Array.from(reader.read(), ({ text }) => text);
  add('web', 'one');
  expect([read(), read()]).toEqual([['one'], []]);
  for (let i = 0; i < 9; i++) add('web', `more ${i}`);
  expect(read()).toHaveLength(9);
});

it("returns nothing if the store doesn't exist", () => {
  expect(Array.from(new LineReader(join(root, 'other'), {}).read())).toEqual([]);
});
