// A learner who is stuck does exactly what a hint says, and can't open the hints of a passed step.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readCatalog, readHints } from '../exercises/index.ts';
import { courseRoot, openGrader } from '../grader/index.ts';
import { createTempDir } from './support/create-temp-dir.ts';

const catalog = readCatalog(courseRoot);

it('never sends the learner to the hints of another step', () => {
  const hints = catalog.flatMap((exercise) => readHints(exercise)).flatMap(({ levels }) => levels);
  expect(hints.filter((hint) => /\bhints? (for|of|in|from)\b/.test(hint))).toEqual([]);
});

it.each([
  ['the hint', (code: string): string => code],
  [
    'code with other local variables',
    (code: string): string =>
      code
        .replace('const { key, options, next } =', 'const { key } =')
        .replace('changes(next)', 'changes(watcher.next)')
        .replace('options.rangeEnd', 'watcher.$&')
        .replace('{ revision }', '{ revision: latest }'),
  ],
])("passes etcd/watch with each step's last hint, if step 1 is %s", async (_, restyle) => {
  const exercise = catalog.find(({ id }) => id === 'etcd/watch')!;
  const [members, type, start, advance, filter, response, method, cancel, compaction] = readHints(
    exercise,
  )
    .flatMap(({ levels }) => [...levels.at(-1)!.matchAll(/```ts\n([^`]*)```/g)])
    .map(([, code]) => code!);
  const solution = readFileSync(join(exercise.dir, 'stub.ts'), 'utf8')
    .replace(/watch\(key.*step 1: drain'\);\s*}/s, restyle(members!))
    .concat(type!)
    .replace('this.#history.revision + 1', start!)
    .replace(/watcher\.next = .*/, advance!)
    .replace(/return events[^;]*;\s*}/, `${filter}${response}}\n${method}`)
    .replace(/throw .*cancel.*/, cancel!)
    .replace('const events', `${compaction}$&`);

  const root = createTempDir('following-hints-');
  const path = join(root, exercise.file);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, solution);
  const grader = await openGrader();
  onTestFinished(() => grader.close());
  expect((await grader.grade({ exercise, root })).points).toBe(100);
});
