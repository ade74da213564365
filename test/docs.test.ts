import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Command } from 'commander';
import { marked, type Token } from 'marked';
import { describe, expect, it } from 'vitest';
import { createProgram } from '../bin/program.ts';

const root = join(import.meta.dirname, '..');
const folders =
  '.ci .github bench bin cluster docs exercises grader lessons scripts test web'.split(' ');
/** What is built, and what people have on their own computers. */
const notInRepository =
  /^(dist|site|my-cluster|\.course|results|submissions)\/|^bench\/bundle|^watch\.ts$/;
/** As in a fresh clone: what else lies in a working folder must not make a dead path pass. */
const files = [
  ...readdirSync(root, { withFileTypes: true }).flatMap((each) => (each.isFile() ? each.name : [])),
  ...folders,
  ...folders.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true }).map((path) => `${folder}/${path}`),
  ),
].filter((path) => !notInRepository.test(path));
const manuals = files.filter((path) =>
  /^docs\/.*\.md$|(^|\/)(README|CONTRIBUTING)\.md$/.test(path),
);
const shipped = read('test/e2e/package/package-contents.txt').split('\n');

/** A folder with its slash, a file that is ours by its ending, or anything below a top folder. */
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

/** The relative links of a page, with paths from the root. */
function listLinks(page: string, markdown: string): { path: string; anchor: string | undefined }[] {
  return listTokens(markdown)
    .flatMap((token): string[] => ('href' in token ? [token.href] : []))
    .filter((href) => !/^[a-z]+:/.test(href))
    .map((href) => href.split('#'))
    .map(([path, anchor]) => ({ path: path ? join(dirname(page), path) : page, anchor }));
}

/** As GitHub makes them. */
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

/** A path begins at the root, or anywhere below the folder of which the page tells. */
function findDeadPaths(page: string, markdown: string): string[] {
  const folder = /^(?!docs\/).*\//.exec(page)?.[0] ?? '';
  const below = files.filter((file) => file.startsWith(folder));
  return listTexts(markdown, 'codespan')
    .filter((text) => looksLikePath.test(text) && !notInRepository.test(text))
    .map((text) => text.replace(/\/$/, ''))
    .filter((path) => !files.includes(path) && !below.some((file) => file.endsWith(`/${path}`)));
}

function findWrongCommands(markdown: string): string[] {
  const program = createProgram(() => {});
  return listTexts(markdown, 'code', 'codespan')
    .flatMap((text) => text.match(/npx course\b[^\n|&>#)]*/g) ?? [])
    .filter((line) => !isCommand(program, line.trim().split(/\s+/).slice(2)));
}

function isCommand(command: Command, words: readonly string[]): boolean {
  const named = command.commands.find((each) => each.name() === words[0]);
  if (named) return isCommand(named, words.slice(1));
  const flags = ['--help', ...command.options.flatMap(({ long, short }) => [long, short])];
  const takesArguments = command.commands.length === 0;
  return words.every((word) => (word.startsWith('-') ? flags.includes(word) : takesArguments));
}

describe.each(manuals)('%s', (page) => {
  it('links to files and headings that exist', () => {
    expect(findDeadLinks(page, read(page))).toEqual([]);
  });

  it('names paths that exist', () => {
    expect(findDeadPaths(page, read(page))).toEqual([]);
  });

  it('names commands and flags that exist', () => {
    expect(findWrongCommands(read(page))).toEqual([]);
  });
});

it.each(manuals.filter((page) => page.startsWith('docs/')))(
  'the links of %s work in the installed package',
  (page) => {
    const paths = listLinks(page, read(page)).map(({ path }) => path);
    const isShipped = (path: string): boolean =>
      shipped.some((file) => `${file}/`.startsWith(`${path}/`));
    expect(paths.filter((path) => !isShipped(path))).toEqual([]);
  },
);

it('a dead link, a dead path and a wrong command are found', () => {
  const page = 'docs/cluster.md';
  expect(findDeadLinks(page, '[a](gone.md) [b](limits.md#gone) [c](limits.md)')).toHaveLength(2);
  expect(findDeadLinks(page, '[a](../node_modules)')).toHaveLength(1);
  expect(findDeadPaths(page, '`node_modules/`')).toHaveLength(1);
  expect(findDeadPaths(page, '`cluster/gone/` `gone.ts` `bin/run.ts`')).toHaveLength(2);
  expect(
    findWrongCommands(
      '`npx course cluster gone` `npx course list --gone` `npx course list --json`',
    ),
  ).toHaveLength(2);
});
