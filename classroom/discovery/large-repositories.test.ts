import { join } from 'node:path';
import { expect, it } from 'vitest';
import { CommitHistory } from '../intake/commit-history.ts';
import { FileCollector } from '../intake/file-collector.ts';
import { intakeLimits } from '../intake/intake-limits.ts';
import { readGit } from '../intake/readers/read-git.ts';
import {
  catalog,
  clone,
  commit,
  committedOn,
  day,
  enroll,
  file,
  repo,
  setUpRepository,
} from '../testing/student-repository.ts';

setUpRepository();

it('keeps only the solutions, and only of the commits that may change them', async () => {
  const solution = {
    'dist/größe.ts': "import './b';",
    'dist/b.ts': 'b;',
    [file]: "import '../dist/größe';",
  };
  commit(9, { ...solution, 'vendor/a.ts': 'a;', 'node_modules/a/a.ts': 'a;' });
  commit(12, { 'vendor/a.ts': 'changed;', 'node_modules/b/b.ts': 'b;' });
  commit(13, { 'dist/b.ts': 'changed;' });
  const history = new CommitHistory(day(10).getTime(), catalog, catalog);
  await readGit(join(repo, '.git'), 'repository', new FileCollector('', undefined, history));
  const versions = history
    .find([file])!
    .snapshots.map(({ files }) =>
      Object.fromEntries(files.map(({ path, content }) => [path, content.toString()])),
    );
  expect(versions).toEqual([solution, { ...solution, 'dist/b.ts': 'changed;' }]);
});

it.each(['d.ts', 'ts'])(
  'finds the on-time version behind hundreds of .%s files',
  async (extension) => {
    const others = Array.from({ length: intakeLimits.files }, (_, n) => [
      `data/${n}.${extension}`,
      '',
    ]);
    commit(9, { ...Object.fromEntries(others), [file]: 'solved;' });
    commit(12, { [file]: 'solved; // Done' });
    clone('ada.git', '--bare');
    expect(await enroll()).toMatchObject(committedOn(9));
  },
);
