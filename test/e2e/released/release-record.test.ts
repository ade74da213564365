// `npm version` runs this file with --update, which records the release. Between releases, stubs
// and solutions can change without touching the records.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import {
  addStubVersion,
  readStubHistory,
  serializeStubHistory,
  stubHistoryFile,
} from '../../../exercises/stub-updates/index.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { addRelease, listSolutions, parseRecord, recordPath } from './release-record.ts';

const catalog = readCatalog(courseRoot);
const record = readFileSync(recordPath, 'utf8');
const { version } = JSON.parse(readFileSync(join(courseRoot, 'package.json'), 'utf8'));
const isRelease =
  process.env.npm_lifecycle_event === 'version' ||
  process.env.GITHUB_REF_TYPE === 'tag' ||
  !record.startsWith(`${version}\n`);

it.runIf(isRelease)(
  'has the stubs and solutions of this release (`npm run version` adds them)',
  async () => {
    const historyPath = join(courseRoot, 'exercises', stubHistoryFile);
    const history = catalog.reduce(
      (before, { dir, file }) =>
        addStubVersion(before, file, readFileSync(join(dir, 'stub.ts'), 'utf8')),
      readStubHistory(historyPath),
    );
    await expect(serializeStubHistory(history)).toMatchFileSnapshot(historyPath);
    await expect(addRelease(record, version, catalog)).toMatchFileSnapshot(recordPath);
  },
);

it.each(['test', 'nightly'])(
  'can still see a release tag under sudo in the %s workflow',
  (name) => {
    const workflow = readFileSync(join(courseRoot, `.github/workflows/${name}.yml`), 'utf8');
    expect(workflow).not.toMatch(/--preserve-env=(?!\S*GITHUB_REF_TYPE)/);
  },
);

it('remembers solutions and exercises that have since been deleted', () => {
  const exercise = catalog[0]!;
  const next = addRelease(`1.0.0\n${exercise.id} aaaa\netcd/gone bbbb\n`, '1.1.0', [exercise]);
  expect(Object.fromEntries(parseRecord(next))).toEqual({
    [exercise.id]: ['aaaa', ...listSolutions(exercise).keys()],
    'etcd/gone': ['bbbb'],
  });
  expect(addRelease(next, '1.1.0', [exercise])).toBe(next);
});
