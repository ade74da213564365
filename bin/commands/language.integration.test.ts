import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { readWording } from '../../content/read-wording.ts';
import { courseRoot, reporters } from '../../grader/index.ts';
import { widthOf } from '../../text/index.ts';
import { course } from '../testing/course-process.ts';
import { runCourseInProcess } from '../testing/run-course-in-process.ts';
import { shareGrader } from '../testing/share-grader.ts';
import { createTwoComputers } from '../testing/two-computers.ts';

const folder = mkdtempSync(join(tmpdir(), 'course-language-'));
const chinese = { LANG: 'zh_CN.UTF-8' };
const english = { LANG: 'en_US.UTF-8' };
const { notice } = readWording(courseRoot, 'zh-CN');
const han = /\p{sc=Han}/u;
const run = async (commandLine: string, env: Record<string, string> = chinese) =>
  (await runCourseInProcess(folder, commandLine.split(' '), env)).out;

const removeTimes = (text: string): string =>
  text.replace(/((?:Ms|At|_time|current)": ?|time=")[\d.]+/g, '$1');

shareGrader();
beforeAll(async () => {
  await run('init', english);
  const reference = join(courseRoot, 'grader/answer-keys/etcd/mvcc-store/reference.ts');
  const buggy = readFileSync(reference, 'utf8').replace(/\+ 1\b/g, '+ 2');
  writeFileSync(join(folder, 'my-cluster/etcd/mvcc-store.ts'), buggy);
});
afterAll(() => rmSync(folder, { recursive: true }));

it.each([
  'read etcd/revisions',
  'quiz etcd/revisions --answers',
  'brief etcd/mvcc-store',
  'hint etcd/mvcc-store 1',
  'guide etcd/mvcc-store --answer',
  'list',
])('%s follows the locale and shows the machine translation notice once', async (commandLine) => {
  const text = await run(commandLine);
  expect(text.split(notice)).toHaveLength(2);
  expect(text.replace(notice, '')).toMatch(han);
  expect(text).not.toMatch(/translated by|^(More|Answer|Out of scope|Sources)$|^\s*[，。、）]/m);
  expect(await run(commandLine, english)).not.toMatch(han);
});

it.each([
  'init',
  'language',
  'hint etcd/mvcc-store 1 --group 压缩',
  'diff etcd/watch',
  'reset etcd/watch --yes',
  'hand-in --from 李雷',
  'update',
])('%s prints no English sentences', async (commandLine) => {
  const text = await run(commandLine);
  expect(text).toMatch(han);
  expect(text).not.toMatch(/\b(the|is|of|Next|Left|Available)\b/);
});

it.each([
  'reset etcd/watch',
  'undo --redo',
  'solution etcd/watch',
  'brief etcd/wach',
  'read etcd/revision',
  'guide nothing',
  'types Pd',
  'hint etcd/watch 9',
  'hand-in --out missing/',
])('%s reports its error in the same language', async (commandLine) => {
  const { code, err } = await runCourseInProcess(folder, commandLine.split(' '), chinese);
  expect(code).toBe(2);
  for (const line of err.trim().split('\n')) expect(line).toMatch(han);
});

it('translates the notices about a clone, and then follows the setting that came with it', async () => {
  const [laptop, desktop] = await createTwoComputers(mkdtempSync(join(folder, 'computers-')));
  await laptop.course('language', 'zh-CN');
  laptop.commit();
  laptop.git('push');
  desktop.clone();
  expect((await desktop.course('list')).out).toContain(notice);
  desktop.remove('.course');
  const env = { ...chinese, XDG_DATA_HOME: desktop.dataDir };
  const { err } = await runCourseInProcess(desktop.home, ['list'], env);
  for (const line of err.trim().split('\n')) expect(line).toMatch(han);
});

it('grade aligns its table of translated steps within 80 columns', () => {
  const { out } = course(folder, ['grade', 'etcd/watch'], chinese);
  const rows = out.split('\n');
  const stepWidths = rows.filter((row) => /^ {2}[▸·]/.test(row)).map(widthOf);
  expect(stepWidths).toEqual(Array(4).fill(stepWidths[0]));
  expect(Math.max(...rows.map(widthOf))).toBeLessThanOrEqual(80);
  expect(out).not.toMatch(/\b(the|of|step|tests|points|Next)\b/);
});

it('list translates the titles of parts', async () => {
  expect(await run('list')).toMatch(/^热身.*^全貌.*^etcd.*^附加组件/ms);
});

it("keeps the chosen language until it's reset with auto", async () => {
  expect(await run('language zh', english)).toContain('简体中文 (zh-CN)，来自工作区的设置');
  expect(await run('brief etcd/mvcc-store', english)).toContain(notice);
  await run('language auto', english);
  expect(await run('brief etcd/mvcc-store', english)).not.toMatch(han);
});

it.each([
  [['language', 'fr'], {}],
  [['read', 'etcd/revisions'], { COURSE_LANGUAGE: 'fr' }],
  [['grade', 'etcd/mvcc-store'], { COURSE_LANGUAGE: 'fr' }],
  [['debug', 'etcd/mvcc-store', '--test', 'no such test'], { COURSE_LANGUAGE: 'fr' }],
])('%j rejects an unknown language and lists the available ones', async (args, env) => {
  const { code, err } = await runCourseInProcess(folder, args, env);
  expect(code).toBe(2);
  expect(err).toMatch(/isn't available in "fr"[\s\S]*en, zh-CN/);
});

it.each([[['types', 'Pod']], [['update', '--dry-run']]])(
  '%j still succeeds with an unknown language',
  async (args) => {
    expect((await runCourseInProcess(folder, args, { COURSE_LANGUAGE: 'fr' })).code).toBe(0);
  },
);

it('quotes the same rules from the translated brief', async () => {
  const grade = (env: Record<string, string>) => run('grade etcd/mvcc-store --seed 1', env);
  const original = await grade(english);
  const translated = await grade(chinese);
  expect(translated).toMatch(/规则 \d+：.*\p{sc=Han}/u);
  expect(translated.match(/(?<=^ +规则 )\d+(?=：)/gm)).toEqual(
    original.match(/(?<=^ +Rule )\d+(?=:)/gm),
  );
});

it.each(['grade', 'grade --unfold', 'trace'])('%s translates the call log', async (command) => {
  const reference = join(courseRoot, 'grader/answer-keys/etcd/mvcc-store/reference.ts');
  const home = mkdtempSync(join(folder, 'throws-'));
  await runCourseInProcess(home, ['init']);
  const throws = "\nMvccStore.prototype.put = () => { throw new Error('oops'); };\n";
  writeFileSync(join(home, 'my-cluster/etcd/mvcc-store.ts'), readFileSync(reference) + throws);
  const args = [...command.split(' '), 'etcd/mvcc-store'];
  const { out } = await runCourseInProcess(home, args, chinese);
  expect(out).toContain('-> 抛出');
  expect(out).not.toContain('-> threw');
});

it('stores the same results and progress in every language', async () => {
  const readStored = async (env: Record<string, string>) => {
    const home = mkdtempSync(join(folder, 'learner-'));
    const file = 'my-cluster/etcd/mvcc-store.ts';
    await runCourseInProcess(home, ['init'], env);
    cpSync(join(folder, file), join(home, file));
    await runCourseInProcess(home, ['grade', 'etcd/mvcc-store', '--seed', '1'], env);
    await runCourseInProcess(home, ['hint', 'etcd/mvcc-store'], env);
    return ['progress.json', 'verdicts/etcd/mvcc-store.json'].map((name) =>
      removeTimes(readFileSync(join(home, 'my-cluster/.course', name), 'utf8')).replace(
        /[\w-]{36}\.json/,
        'shared.json',
      ),
    );
  };
  expect(await readStored(chinese)).toEqual(await readStored(english));
});

it.each([
  'list --json',
  'nftables --json',
  'grade etcd/mvcc-store --seed 1 --json',
  'trace etcd/mvcc-store --seed 1 --json',
  ...reporters
    .filter((reporter) => reporter !== 'text')
    .map((reporter) => `grade etcd/mvcc-store --seed 1 --reporter ${reporter}`),
])('%s prints the same output in every locale', async (commandLine) => {
  const original = removeTimes(await run(commandLine, english));
  expect(original).not.toBe('');
  const translated = await run(commandLine, { ...chinese, COURSE_LANGUAGE: 'zh-CN' });
  expect(removeTimes(translated)).toBe(original);
});

it('class grade writes no translated text', () => {
  const file = 'etcd/mvcc-store.ts';
  cpSync(join(folder, 'my-cluster', file), join(folder, 'handed-in/ada', file));
  const args = 'class grade handed-in --out results --sandbox auto'.split(' ');
  const { out } = course(folder, args, { ...chinese, COURSE_LANGUAGE: 'zh-CN' });
  const written = readdirSync(join(folder, 'results'), { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(html|md|txt|csv|json)$/.test(name))
    .map((name) => readFileSync(join(folder, 'results', name), 'utf8'))
    .join();
  expect(written).toContain('starts at revision 1');
  expect(out + written).not.toMatch(han);
});
