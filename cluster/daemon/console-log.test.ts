import { readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import type { LineFilter } from '../addons/log-collector/line-reader.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { ConsoleLog } from './console-log.ts';
import { readLogs } from './read-logs.ts';

let root: string;
let log: ConsoleLog;
beforeEach(() => {
  root = createTempDir('console-');
  log = new ConsoleLog(new ClusterFolder(root).console);
});
afterEach(() => {
  log.close();
  rmSync(root, { recursive: true, force: true });
});

const read = (filter: LineFilter = {}) =>
  Array.from(readLogs(root, filter).read(), ({ file, text }) => `${file}: ${text}`);

it('says what was left out', () => {
  log.add({ file: 'a.ts', lines: ['x'.repeat(1000), 'y'.repeat(5000)], isPaused: true });
  log.add({ file: 'a.ts', lines: [], skippedCalls: 7 });
  expect(read()).toEqual([
    `a.ts: ${'x'.repeat(1000)}`,
    `a.ts: ${'y'.repeat(1000)} (the rest of this line was left out)`,
    'a.ts: (over 500 lines: leaving out the rest for up to 10 seconds)',
    'a.ts: (console calls left out: 7)',
  ]);
});

it("searches the text and the file name, with the matching files' notices", () => {
  log.add({ file: 'a.ts', lines: ['one', 'two'], skippedCalls: 7 });
  log.add({ file: 'b.ts', lines: ['three'], skippedCalls: 8 });
  expect(read({ text: 'two' })).toEqual(['a.ts: two', 'a.ts: (console calls left out: 7)']);
  expect(read({ text: 'b.ts' })).toEqual(['b.ts: three', 'b.ts: (console calls left out: 8)']);
});

it('stays out of a search for Pods', () => {
  log.add({ file: 'a.ts', lines: ['one'] });
  for (const filter of [{ selector: 'app!=web' }, { container: 'a.ts' }, { namespace: 'default' }])
    expect(read(filter)).toEqual([]);
});

it("doesn't let a line break forge a prefix", () => {
  log.add({ file: 'a\nb.ts', lines: ['one\ndefault/web/web: two'] });
  expect(read()).toEqual(['a b.ts: one default/web/web: two']);
});

it("cuts a file name short, because the learner's code can choose it", () => {
  log.add({ file: 'n'.repeat(5000), lines: ['one'] });
  expect(read()).toEqual([`${'n'.repeat(200)}: one`]);
});

it('can be closed if nothing was printed, and then leaves no files', () => {
  log.close();
  expect(readdirSync(root)).toEqual([]);
});

it('never takes more than 10 MB, and says when it has deleted output', () => {
  const folder = new ClusterFolder(root).console;
  for (let i = 0; i < 2500; i++) {
    log.add({ file: 'a.ts', lines: [`${i} ${'\u001b'.repeat(2000)}`] });
    const sizes = readdirSync(folder).map((name) => statSync(join(folder, name)).size);
    expect(sizes.reduce((sum, size) => sum + size)).toBeLessThanOrEqual(10_000_000);
  }
  const lines = read();
  expect(lines).toContain("console: (your files' oldest output was deleted, to stay under 10 MB)");
  expect(lines.at(-1)).toMatch(/^a\.ts: 2499 /);
});
