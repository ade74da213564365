import { execSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { StaleError } from '../../exercises/index.ts';
import { listLanguages, readTextFile, readTranslation } from '../../exercises/translations.ts';
import { readLessons } from '../lessons.ts';
import { formatLesson } from '../print/format-lesson.ts';
import { createLessonFolder } from '../testing/lesson-folder.ts';
import { checkTranslationFile, checkTranslations } from './check-translations.ts';

const lesson = 'lessons/etcd/01-leases/zh-CN.md';
const english = 'lessons/etcd/01-leases/en.md';
const brief = 'exercises/etcd/lease/brief.zh-CN.md';
const hints = 'exercises/etcd/lease/hints.zh-CN.md';
const guide = 'exercises/etcd/lease/guide.zh-CN.md';
const glossary = 'lessons/glossary.zh-CN.yaml';
const wording = 'lessons/wording.zh-CN.yaml';

const originals: Readonly<Record<string, string>> = {
  [english]: `---
title: Leases
summary: Keys end.
minutes: 1
sources: [the manual]
outdated:
  - { was: Old, now: New }
---

## Time

A [[lease]] has a \`ttl\`.

It is **short**.

Read [this](https://etcd.io/a).

- One
- Two

| A | B |
|---|---|
| C | D |

> [!NOTE]
> Look.

\`\`\`ts
grant(5);
revoke(1);
\`\`\`

\`\`\`diagram
alt: A key.

key --> end
\`\`\`

\`\`\`quiz
- id: ends
  question: When?
  choices:
    - { text: Now, why: Early }
    - { text: Later, why: Right, correct: true }
\`\`\`

## More

\`\`\`simulation
etcd/lease
tasks:
  - instruction: Wait.
    predict: { question: Gone?, options: [Gone, Kept], answer: Gone }
    do: [step 2]
    result: It ended.
\`\`\`
`,
  'exercises/etcd/lease/brief.md':
    '# Leases\n\n**Granting** (step 1: `grant`)\n\nBegin.\n\n1. One\n2. Two\n\n## Out of scope\n',
  'exercises/etcd/lease/hints.md': '## Granting\n\n1. See rules 1 and 2.\n2. Two\n3. Three\n',
  'exercises/etcd/lease/guide.md': 'Begin.\n\n## The answer\n\nLook.\n',
  'lessons/glossary.en.yaml': 'lease: A limit.\nwatch: A stream.\n',
  'lessons/wording.en.yaml': 'name: English\nnotice: By a model.\npace: { words: 130 }\n',
  'README.md': '# Course\n\nLook.\n',
};

let root: string;
const read = (path: string) => readFileSync(join(root, path), 'utf8');
const check = (folder = '') =>
  checkTranslations(root, join(root, folder)).map(({ message }) =>
    message.replaceAll(`${root}/`, ''),
  );

const record = (path: string) =>
  checkTranslationFile(root, join(root, path), true).map(({ message }) => message);

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

function edit(path: string, from: string | RegExp, to: string): void {
  expect(read(path)).toMatch(from);
  write(path, read(path).replace(from, to));
}

/** Writes a fake translation of every original by replacing a few English words. */
function addLanguage(tag: string, [leases, lease, look]: readonly string[]): void {
  for (const [path, text] of Object.entries(originals)) {
    const hash = createHash('sha256').update(text).digest('hex').slice(0, 12);
    const stamp = `translated by a model from ${basename(path)} ${hash}`;
    const translated = text
      .replace('Leases', leases!)
      .replace('[[lease]]', `[[${lease}]]`)
      .replace('Look', look!)
      .replace(/minutes.*\nsources.*\n/, '')
      .replace(/^lease: (.*)/m, `lease: { term: ${lease}, definition: $1 }`)
      .replace(/^watch: (.*)/m, 'watch: { term: watch, definition: $1 }');
    const file = path.replace(/(?:\ben\.)?(\w+)$/, `${tag}.$1`);
    if (path === english) write(file, translated.replace('\n', `\n# ${stamp}\n`));
    else
      write(
        file,
        path.endsWith('.md') ? `<!-- ${stamp} -->\n\n${translated}` : `# ${stamp}\n${translated}`,
      );
  }
}

beforeEach(() => {
  root = createLessonFolder({});
  for (const [path, text] of Object.entries(originals)) write(path, text);
  addLanguage('zh-CN', ['租约', '租约', '请看']);
});

it('accepts faithful translations, including those with Windows line endings', () => {
  expect(check()).toEqual([]);
  for (const path of [english, lesson]) edit(path, /\n/g, '\r\n');
  expect(check()).toEqual([]);
});

// biome-ignore format: one case per line
it.each<[string, string, string | RegExp, string, string]>([
  ['a missing stamp', lesson, /# translated.*\n/, '', ':2: is not a valid translation stamp'],
  ['a stamp that would be rendered', brief, /<!-- (.*) -->/, '# $1', ':1: is not a valid translation stamp'],
  ['invalid front matter', lesson, 'summary', 'minutes: 3\nsummary', ':1: minutes is'],
  ['a missing outdated entry', lesson, /outdated:\n.*\n/, '', ': is missing the outdated entry'],
  ['a missing heading', lesson, '## Time\n', '', ': is missing the heading ## at en.md:10'],
  ['a translated More heading', lesson, '## More', '## 更多', ':46: this heading ## lacks "## More"'],
  ['a missing paragraph', lesson, 'It is **short**.', '', ': is missing the paragraph at en.md:14'],
  ['an extra list item', lesson, '- Two', '- Two\n- `x`', ':19: this list item is not in en.md'],
  ['a missing table row', lesson, '| C | D |\n', '', ': is missing the table row at en.md:23'],
  ['a missing table cell', lesson, '| C | D |', '| C |', ': is missing the table cell at en.md:23'],
  ['a changed callout type', lesson, 'NOTE', 'WARNING', ':24: this quote has "[!WARNING]" and lacks "[!NOTE]"'],
  ['a changed link', lesson, 'io/a', 'io/b', ':15: this paragraph has "https://etcd.io/b"'],
  ['an unmarked term', lesson, '[[租约]]', '租约', ':11: this paragraph lacks "[[lease]]", unlike en.md:12'],
  ['a changed term', lesson, '[[租约]]', '[[watch]]', ':11: this paragraph has "[[watch]]"'],
  ['an unknown term', lesson, '[[租约]]', '[[租期]]', ':11: [[租期]] is not in the glossary'],
  ['a changed code span', lesson, '`ttl`', '`TTL`', ':11: this paragraph has "`TTL`" and lacks "`ttl`"'],
  ['a changed code block', lesson, 'revoke(1)', 'revoke(2)', ':29: this line of code has "revoke(2);"'],
  ['HTML', lesson, 'It is', '<b> is', ':13: this paragraph has "<b>"'],
  ['unterminated bold text', lesson, '**short**.', '**很短。**所以', ':13: has a ** that does not render as bold'],
  ['a wide diagram', lesson, 'key --> end', '键'.repeat(39), ':32: the diagram, line 1 is 78 columns wide'],
  ['a quiz that is not valid YAML', lesson, 'When?', 'a: b', ':38: the quiz is not valid YAML'],
  ['a changed question id', lesson, 'id: ends', 'id: end', ':39: this question has "id: end" and lacks "id: ends"'],
  ['a changed correct answer', lesson, /Early(.*\n.*), correct: true/, 'Early, correct: true$1', ':42: this choice has "correct: true"'],
  ['a changed simulation', lesson, 'etcd/lease', 'etcd/watch', ':48: this simulation block has "etcd/watch"'],
  ['a changed experiment', lesson, 'step 2', 'step', ':51: this task has "do: step" and lacks "do: step step"'],
  ['a changed prediction', lesson, 'answer: Gone', 'answer: Kept', ':51: this task has "answer 2 of 2"'],
  ['a changed rule number', brief, '2. Two', '3. Two', ':10: this list item has "3." and lacks "2."'],
  ['a changed step number', brief, 'step 1', 'step 2', ':5: this paragraph has "**Granting** (step 2)"'],
  ['a step title that is not in the catalog', brief, 'Granting', '授予', ':5: this paragraph has "**授予** (step 1)"'],
  ['bold text that separates rules from their step', brief, 'Begin', '**开始**', ':7: this paragraph has "**…**", unlike brief.md:5. Fix: start a line with bold text only'],
  ['a translated keyword', brief, 'Out of scope', '范围', ':12: this heading ## lacks "## Out of scope"'],
  ['a translated group', hints, 'Granting', '授予', ':3: this heading ## has "## 授予"'],
  ['a missing hint', hints, '3. Three\n', '', ': is missing the list item at hints.md:5'],
  ['a hint that cites a different rule', hints, 'rules 1 and 2', '规则 1 和 3', ':5: this paragraph lacks a number from "rules 1 and 2"'],
  ['an answer that is not hidden', guide, 'The answer', '答案', ':5: this heading ## has "## 答案"'],
  ['a missing glossary entry', glossary, /watch.*\n/, '', ': is missing the key "watch" at glossary.en.yaml:2'],
  ['an entry without its term', glossary, 'term: watch,', '', ': watch.term is'],
  ['an unknown setting', wording, 'pace:', 'size: x\npace:', ':4: this key "size" is not in wording.en.yaml'],
  ['a wording file without a pace', wording, /pace.*\n/, '', ': pace is'],
])('reports %s', (_, path, from, to, finding) => {
  edit(path, from, to);
  expect(check()[0]).toContain(path + finding);
});

it.each([
  ['**授予**（第 1 步：`grant`）', '**过期**', '**自由发挥**', ''],
  ['**授予** (1. lépés: `grant`)', '**Expiry**', '**Your choice**', ''],
  ['**Granting** (step 1: `grant`)', '**Expiry**', '**Your choice**', ''],
  ['**发放**（第 1 步：`grant`）', '**过期**', '**自由发挥**', 'lacks "**授予** (step 1)"'],
  ['**授予**（第 2 步：`grant`）', '**过期**', '**自由发挥**', 'lacks "**授予** (step 1)"'],
  ['**授予** 第 1 步：`grant`', '**过期**', '**自由发挥**', 'lacks "**授予** (step 1)"'],
  ['**授予**（第 1 步：`grant`）', '**到期**', '**自由发挥**', 'lacks "**过期**"'],
  ['**授予**（第 1 步：`grant`）', '**过期**', '自由发挥', 'lacks "**…**"'],
])('compares the headings %s, %s and %s with the catalog', (step, group, other, finding) => {
  write('exercises/etcd/lease/exercise.json', '{ "points": { "Granting": 1, "Expiry": 1 } }');
  write('locales/zh-CN/steps.json', '{ "step::Granting": "授予", "step::Expiry": "过期" }');
  edit('exercises/etcd/lease/brief.md', 'Begin.', '**Expiry**\n\n**Your choice**');
  edit(brief, /\*\*Granting.*Begin\./s, [step, group, other].join('\n\n'));
  const findings = record(brief).filter((message) => !message.includes('is stale'));
  expect(findings).toEqual(finding ? [expect.stringContaining(finding)] : []);
});

it('reports all problems at once, and a missing paragraph only once', () => {
  edit(lesson, /A \[\[.*/, '');
  edit(lesson, 'io/a', 'io/b');
  edit(lesson, 'When?', 'a: b');
  edit(lesson, 'grant(5)', 'grant(6)');
  edit(hints, '3. Three\n', '');
  expect(check()).toHaveLength(5);
  expect(check('exercises/etcd/lease')).toEqual([expect.stringContaining(hints)]);
});

it.each(Object.keys(originals))(
  'reports the translation of %s as stale when the original changes',
  (path) => {
    edit(path, /\n$/, '\n\n');
    const [finding, ...others] = check();
    expect(others).toEqual([]);
    record(/is stale: .*git log -p .*author check '?(.*?)'? --record/.exec(finding!)![1]!);
    expect(check()).toEqual([]);
  },
);

it('suggests a git command that shows every change since the translation', () => {
  const run = (command: string) => execSync(command, { cwd: root, encoding: 'utf8' });
  const commit = 'git -c user.name=a -c user.email=a@example.com commit --no-gpg-sign -qam text';
  run(`git init -q && git add . && ${commit}`);
  edit(english, 'Keys end.', 'Keys expire.');
  run(commit);
  edit(english, 'short', 'brief');
  expect(run(/"(git .*?)"/.exec(check()[0]!)![1]!).match(/^\+\w.*/gm)).toEqual([
    '+summary: Keys expire.',
    '+It is **brief**.',
  ]);
});

it.each([
  [lesson, 'zh_CN.md', 'has the misspelled tag "zh_CN"'],
  [brief, 'brief.zh-cn.md', 'has the misspelled tag "zh-cn"'],
  [hints, 'hints.fr.md', 'is in "fr", which is not one of the course\'s languages'],
  [guide, 'guides.zh-CN.md', 'has no original guides.md'],
  [guide, 'guide-zh-CN.md', 'is never read. Fix: rename it to guide.zh-CN.md'],
])('reports %s when it is misnamed %s', (path, name, problem) => {
  renameSync(join(root, path), join(root, dirname(path), name));
  expect(check()).toEqual([expect.stringContaining(`${name}: ${problem}`)]);
});

it('reports a YAML file with the wrong extension', () => {
  copyFileSync(join(root, glossary), join(root, 'lessons/glossary.zh-CN.yml'));
  expect(check()).toEqual([
    expect.stringContaining(
      'glossary.zh-CN.yml: is never read. Fix: rename it to glossary.zh-CN.yaml',
    ),
  ]);
});

it('supports a third language without code changes', () => {
  addLanguage('qaa', ['Lizoj', 'lizo', 'Vidu']);
  expect(check()).toEqual([]);
  expect(listLanguages(root)).toEqual(['en', 'qaa', 'zh-CN']);
  expect(readLessons(root, 'qaa')[0]).toMatchObject({ title: 'Lizoj', language: 'qaa' });
  const dir = join(root, dirname(brief));
  expect(readTextFile({ dir }, 'brief', 'qaa').text).toMatch(/^# Lizoj/);
  edit(english, 'short', 'brief');
  expect(check().map((finding) => basename(finding.split(':')[0]!))).toEqual([
    'qaa.md',
    'zh-CN.md',
  ]);
});

it("stamps only the named file, and keeps its translator's name", () => {
  edit(lesson, 'a model', 'Ada');
  edit(english, 'short', 'brief');
  edit('README.md', 'Look', 'See');
  expect(record(lesson)).toEqual([]);
  expect(read(lesson)).toContain('translated by Ada');
  expect(check()).toEqual([expect.stringContaining('README.zh-CN.md:1: is stale')]);
  expect(() => record(english)).toThrow("isn't one of the course's translations");
});

it.each([lesson, brief, glossary])('adds the first stamp to %s', (path) => {
  const stamped = read(path);
  edit(path, /.*translated by.*\n/, '');
  record(path);
  expect(read(path)).toBe(stamped);
});

it('shows a stale lesson with a notice, even if one of its terms has left the glossary', () => {
  const print = () => formatLesson(readLessons(root, 'zh-CN')[0]!, { width: 200 });
  expect(print()).not.toContain('out of date');
  edit(english, '[[lease]]', '[[grant]]');
  edit('lessons/glossary.en.yaml', 'lease', 'grant');
  expect(print()).toMatch(/租约.*out of date.*COURSE_LANGUAGE=en/s);
});

it.each<[string, string | RegExp, string]>([
  [lesson, 'id: ends', 'id: expires'],
  [lesson, /Early(.*\n.*), correct: true/, 'Early, correct: true$1'],
  [lesson, '## More', '## Space\n\n## More'],
  [brief, '2. Two', '2. Two\n3. Three'],
  [brief, '2. Two', '\n**Revoking** (step 2: `revoke`)\n\n2. Two'],
  [hints, 'Granting', 'Grants'],
])("replaces %s with the English, and won't stamp it, once %s becomes %j", (path, from, to) => {
  const original = path === lesson ? english : path.replace('.zh-CN', '');
  edit(original, from, to);
  record(path);
  expect(readTranslation(join(root, original), 'zh-CN').text).toBe(read(original));
  expect(checkTranslations(root)).toEqual([expect.any(StaleError)]);
});
