import { appendFileSync, copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { partNames } from '../../cluster/kubernetes/part-names.ts';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/index.ts';
import { createTempDir, createTestWorkspace } from '../../learner/testing/temporary-course.ts';
import { formatBuiltMarkdown } from '../../presenter/built/built-markdown.ts';
import { saveBuiltPage } from '../../presenter/built/built-page.ts';
import { builtWords } from '../../presenter/built/wording.ts';
import { course } from '../testing/course-process.ts';

it("never overwrites an edited page and doesn't save the same page twice", () => {
  const { workspace } = createTestWorkspace();
  const first = join(workspace.dir, 'what-i-built.md');
  expect(saveBuiltPage(workspace, 'page\n')).toBe('what-i-built.md');
  expect(saveBuiltPage(workspace, 'page\n')).toBe('what-i-built.md');
  appendFileSync(first, 'my words\n');
  mkdirSync(join(workspace.dir, 'what-i-built-2.md'));
  expect(saveBuiltPage(workspace, 'page\n')).toBe('what-i-built-3.md');
  expect(readFileSync(first, 'utf8')).toBe('page\nmy words\n');
});

it('claims only the tests that passed when a file now fails or has no verdict', () => {
  const failing = { lines: 10, tests: { passed: 3, total: 5 } };
  expect(builtWords.tests(failing)).toBe('3 of 5 tests');
  expect(builtWords.written('I', 1, [failing])).toContain('10 added lines that pass 3 tests');
  expect(builtWords.written('I', 2, [failing, { lines: 5, tests: null }])).toMatch(
    /15 added lines\.$/,
  );
});

it("names the passing files that the cluster doesn't run, and leaves them out of its count", () => {
  const passed = readCatalog(courseRoot).filter(({ id }) =>
    ['etcd/watch', 'proxy/nftables'].includes(id),
  );
  const built = {
    ending: null,
    passed,
    remaining: ['etcd/lease', 'proxy/ipvs-balancer'],
    tasks: [],
  };
  expect(builtWords.provided(built, ['etcd/watch', 'etcd/lease'])).toContain(
    "The live cluster doesn't run proxy/nftables.ts. The other component is the course's reference solution.",
  );
});

it('the Markdown page claims only the tasks that were reached', () => {
  const tasks = [
    { title: 'Final project', summary: 'Write a controller.', command: 'npx course cluster goal' },
    { title: 'Run a database', summary: 'Keep a ledger.' },
  ];
  const page = formatBuiltMarkdown(
    { ending: 'course', passed: [], remaining: [], tasks },
    {},
    [],
    [],
  );
  expect(page).toMatch(/## Hands-on tasks\n\n- \*\*Run a database\*\* — Keep a ledger\.\n$/);
});

it('every part of the cluster has a description', () => {
  const undescribed = readCatalog(courseRoot).filter(
    ({ does, id }) => !does && id !== 'start/warm-up',
  );
  expect(undescribed.map(({ id }) => id)).toEqual([]);
});

it('grade suggests the scene after a pass, and built then prints and saves a page that lists the part', async () => {
  const folder = createTempDir();
  const { id, file, answerKey } = readCatalog(courseRoot).find(
    (each) => each.id === 'scheduler/node-resources-fit',
  )!;
  await course(folder, ['init']);
  expect(await course(folder, ['built'])).toMatchObject({ code: 2, out: '' });
  const path = join(folder, 'my-cluster', file);
  writeFileSync(path, 'export {};\n');
  expect((await course(folder, ['grade', id])).out).not.toContain('npx course scene');
  copyFileSync(join(answerKey, 'reference.ts'), path);
  expect((await course(folder, ['grade', id])).out).toContain(`npx course scene ${id}`);
  const { out } = await course(folder, ['built']);
  const diff = await course(folder, ['diff', id]);
  const changed = diff.out.match(/^\+(?!\+\+).*\S/gm)!.length;
  const credited = Number.parseInt(out.split(`[${file}](${file}), `)[1]!, 10);
  // A diff also lists the stub's lines that were only indented or wrapped.
  expect(credited).toBeLessThanOrEqual(changed);
  expect(credited).toBeGreaterThan(changed / 2);
  expect(out).toContain(
    `The other ${partNames.length - 1} components are the course's reference solutions`,
  );
  await course(folder, ['built', '--save']);
  expect(readFileSync(join(folder, 'my-cluster', 'what-i-built.md'), 'utf8')).toBe(out);
});
