import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { CommandUnknownOpts } from 'commander';
import { marked, type Token } from 'marked';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createProgram } from '../bin/program.ts';
import { readCompleteChinese } from '../content/testing/complete-chinese.ts';
import { coursePath } from '../exercises/course-path.ts';
import { setMessages, t } from '../text/messages.ts';
import { layerNames } from './import-rules.ts';
import { belongsInPackage } from './support/package-files.ts';

const root = join(import.meta.dirname, '..');
const folders = [
  ...layerNames,
  ...'.ci .github bench docs lessons locales scripts test'.split(' '),
];
/** Build output, and paths that only exist on users' machines. */
const notInRepository =
  /^(dist|site|my-cluster|\.course(-\w+)?|results|submissions)\/|^bench\/bundle|^(watch\.ts|controller\.ts|(AGENTS|REPORT)\.md|vite\.config\.mjs)$/;
/** Only files that a fresh clone has, so stray local files can't make a dead path pass. */
const files = [
  ...readdirSync(root, { withFileTypes: true }).flatMap((each) => (each.isFile() ? each.name : [])),
  ...folders,
  ...folders.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true }).map((path) => `${folder}/${path}`),
  ),
].filter((path) => !notInRepository.test(path));
const manuals = files.filter((path) =>
  /^docs\/.*\.md$|(^|\/)(README|CONTRIBUTING|CHANGELOG)\.md$/.test(path),
);
const shipped = files.filter(belongsInPackage);

/**
 * Matches a directory with a trailing slash, a file with a known extension, or any path under a
 * top-level directory.
 */
const looksLikePath = new RegExp(
  `^(?!/)[\\w./-]+(/|\\w\\.(tsx?|mjs|sh|md|txt|ya?ml))$|^(${folders.join('|')})/[\\w./-]+$`,
);

function read(path: string): string {
  return readFileSync(join(root, path), 'utf8');
}

function listTokens(markdown: string): Token[] {
  const tokens: Token[] = [];
  marked.walkTokens(marked.lexer(markdown), (token) => void tokens.push(token));
  return tokens;
}

function listTexts(markdown: string, ...types: string[]): string[] {
  return listTokens(markdown).flatMap((token) =>
    types.includes(token.type) && 'text' in token ? [token.text] : [],
  );
}

/** Returns a page's relative links, resolved against the repository root. */
function listLinks(page: string, markdown: string): { path: string; anchor: string | undefined }[] {
  return listTokens(markdown)
    .flatMap((token): string[] => ('href' in token ? [token.href] : []))
    .filter((href) => !/^[a-z]+:/.test(href))
    .map((href) => href.split('#'))
    .map(([path, anchor]) => ({ path: path ? join(dirname(page), path) : page, anchor }));
}

/** Returns a page's heading anchors, as GitHub generates them. */
function listAnchors(page: string): string[] {
  return listTexts(read(page), 'heading').map((heading) =>
    heading
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );
}

function findDeadLinks(page: string, markdown: string): object[] {
  return listLinks(page, markdown).filter(
    ({ path, anchor }) =>
      !files.includes(path.replace(/\/$/, '')) || (anchor && !listAnchors(path).includes(anchor)),
  );
}

/**
 * Finds paths that exist neither from the root nor anywhere under the directory that the page
 * describes.
 */
function findDeadPaths(page: string, markdown: string): string[] {
  const folder = /^(?!docs\/).*\//.exec(page)?.[0] ?? '';
  const localFiles = files.filter((file) => file.startsWith(folder));
  return listTexts(markdown, 'codespan')
    .filter((text) => looksLikePath.test(text) && !notInRepository.test(text))
    .map((text) => text.replace(/\/$/, ''))
    .filter(
      (path) => !files.includes(path) && !localFiles.some((file) => file.endsWith(`/${path}`)),
    );
}

function findInvalidCommands(markdown: string): string[] {
  const program = createProgram(() => {});
  return listTexts(markdown, 'code', 'codespan')
    .flatMap((text) => text.match(/npx course\b[^\n|&>#)]*/g) ?? [])
    .filter((line) => !isCommand(program, line.trim().split(/\s+/).slice(2)));
}

function isCommand(command: CommandUnknownOpts, words: readonly string[]): boolean {
  const subcommand = command.commands.find((each) => each.name() === words[0]);
  if (subcommand) return isCommand(subcommand, words.slice(1));
  const flags = ['--help', ...command.options.flatMap(({ long, short }) => [long, short])];
  const takesArguments = command.commands.length === 0;
  return words.every((word) => (word.startsWith('-') ? flags.includes(word) : takesArguments));
}

describe.each(manuals)('%s', (page) => {
  it('links to files and headings that exist', () => {
    expect(findDeadLinks(page, read(page))).toEqual([]);
  });

  it('mentions only paths that exist', () => {
    expect(findDeadPaths(page, read(page))).toEqual([]);
  });

  it('mentions only commands and flags that exist', () => {
    expect(findInvalidCommands(read(page))).toEqual([]);
  });
});

it.each(manuals.filter((page) => page.startsWith('docs/') || page === 'CHANGELOG.md'))(
  'keeps the links in %s working in the installed package',
  (page) => {
    const paths = listLinks(page, read(page)).map(({ path }) => path);
    const isShipped = (path: string): boolean =>
      shipped.some((file) => `${file}/`.startsWith(`${path}/`));
    expect(paths.filter((path) => !isShipped(path))).toEqual([]);
  },
);

/** The pages and headings that released messages, templates, READMEs and policies point to. */
const releasedLinks = [
  'architecture.md#layers',
  'authoring.md#add-a-lesson',
  'authoring.md#add-a-translation',
  'authoring.md#add-an-exercise',
  'authoring.md#translations',
  'cluster.md#who-can-access-your-cluster',
  'container.md',
  'goals.md#add-a-goal',
  'learning.md#upgrade-the-course',
  'limits.md#without-bubblewrap',
  'pipelines.md',
  'teaching.md#what-a-grade-cannot-tell',
  'term.md#roster-changes',
  'workers.md#who-can-read-what',
  'workers.md#workers-in-containers',
];

it.each(releasedLinks)('keeps the released link to docs/%s working', (link) => {
  expect(findDeadLinks('README.md', `[link](docs/${link})`)).toEqual([]);
});

it('detects dead links, dead paths and invalid commands', () => {
  const page = 'docs/cluster.md';
  expect(findDeadLinks(page, '[a](gone.md) [b](limits.md#gone) [c](limits.md)')).toHaveLength(2);
  expect(findDeadLinks(page, '[a](../node_modules)')).toHaveLength(1);
  expect(findDeadPaths(page, '`node_modules/`')).toHaveLength(1);
  expect(findDeadPaths(page, '`cluster/gone/` `gone.ts` `bin/run.ts`')).toHaveLength(2);
  expect(
    findInvalidCommands(
      '`npx course cluster gone` `npx course list --gone` `npx course list --json`',
    ),
  ).toHaveLength(2);
});

it.each(['README.md', 'README.zh-CN.md'])('%s lists the later milestones in order', (path) => {
  if (path.includes('zh-CN')) setMessages(readCompleteChinese());
  onTestFinished(() => setMessages(undefined));
  const rows = coursePath.later.map(({ title, summary }) => `| ${t(title)} | ${t(summary)} |\n`);
  expect(readFileSync(join(root, path), 'utf8')).toContain(`|---|---|\n${rows.join('')}\n`);
});
