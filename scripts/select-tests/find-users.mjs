// @ts-check
// Finds everything that uses a file, by adding to the module graph what happens at run time: the
// commands that a test runs, and the files that are loaded without being named.
import { existsSync, readdirSync } from 'node:fs';
import { createModuleGraph, readCode, walk } from './module-graph.mjs';

/** @import { Graph } from './module-graph.mjs' */

/**
 * The modules on the left use the files on the right, although their code doesn't name them.
 *
 * @type {readonly [RegExp, RegExp][]}
 */
export const implicitUses = [
  // The build inlines these, or substitutes them for a package.
  [/^grader\/boundary\/realm\/program\.ts/, /^grader\/boundary\/realm\/(?:main|crypto)\.ts/],
  [/^grader\/boundary\/debug\/relay-program\.ts/, /^grader\/boundary\/debug\/relay\.ts/],
  [/^grader\/engine\/thread\/main\.ts/, /\/no-diff\.ts/],
  [/^bin\/course\.ts/, /\/(?:lazy-string-width|no-devtools)\.ts/],
  [/^bin\/cluster-program\.ts/, /\/no-proto-loader\.ts/],
  [/^web\/browser-shims\.ts/, /^web\/node\//],
  // These are found by their directory.
  [/^cluster\/supervisor\/core-code\.ts/, /^grader\/answer-keys\/.*\/reference\.ts/],
  [/^grader\/simulation\/simulation-code\.ts/, /^(?:exercises|cluster)\/.*\/simulation\.ts/],
  [/^grader\/boundary\/threats\.test\.ts/, /^grader\/boundary\/threats\//],
  [/^grader\/engine\/testing\/[^/]*$/, /^grader\/engine\/testing\/fixture\//],
  [/^cluster\/addons\/helm\/charts\/read-chart\.ts/, /^cluster\/charts\//],
  [/^exercises\/stub-updates\/stub-history\.ts/, /^exercises\/stub-history\.json/],
  // These tests try what the build has compiled, and the site that Vitest builds for them.
  [/^test\/e2e\/package\/(?:ordinary-project|package)\.test\.ts/, /^scripts\/build-content\.ts/],
  [/^test\/e2e\/(?:site|differential)\/.*\.test\.ts/, /^test\/e2e\/site\/build-site\.ts/],
  // These tests take their commands from a manual, a lesson or another command's advice.
  [/^test\/e2e\/(?:class\/.*|package\/pipelines)\.test\.ts/, /^bin\/commands\/class\/class-/],
  [/^test\/e2e\/lessons\/try.*\.test\.ts/, /^bin\/commands\/cluster\//],
];

/**
 * Returns whether a module names other files in order to classify them, and doesn't run them.
 *
 * @param {string} file
 */
function onlyListsFiles(file) {
  return /^(?:scripts|test)\/.*(?:entry-points|select-tests|import-rules|classify-tests|slow-files)/.test(
    file,
  );
}

/**
 * A hidden suite doesn't count, because it's part of its exercise.
 *
 * @param {string} path
 */
export function isTestFile(path) {
  return /\.test\.tsx?$/.test(path) && !path.endsWith('/suite.test.ts');
}

/**
 * Lists the files in the repository's directories, including the sources that the build generates.
 * READMEs are left out, because code that names one means a workspace's.
 */
export function listFiles() {
  // Each of our other directories has a README. So does a workspace, but that has a package.json.
  const dirs = readdirSync('.').filter(
    (dir) => existsSync(`${dir}/README.md`) && !existsSync(`${dir}/package.json`),
  );
  return ['docs', ...dirs]
    .flatMap((dir) => readdirSync(dir, { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile() && entry.name !== 'README.md')
    .map(({ parentPath, name }) => `${parentPath.replaceAll('\\', '/')}/${name}`)
    .sort();
}

/**
 * Reading the graph takes seconds, and a change to a lesson doesn't need it.
 *
 * @type {{ used: Graph, users: Graph } | undefined}
 */
let cachedGraphs;
const getGraphs = () => (cachedGraphs ??= readGraphs());

/**
 * Returns the given files and all that use them, directly or not, nearest first.
 *
 * @param {readonly string[]} paths
 */
export function findUsers(paths) {
  return walk(paths, (node) => getGraphs().users.get(node));
}

/**
 * Returns the given files and all that they use, directly or not.
 *
 * @param {readonly string[]} paths
 */
export function listUsedBy(paths) {
  return walk(paths, (node) => getGraphs().used.get(node));
}

function readGraphs() {
  const files = listFiles();
  const graph = createModuleGraph(files);
  for (const [node, used] of graph) {
    if (onlyListsFiles(node)) graph.set(node, used.filter(onlyListsFiles));
  }
  moveCommandsToTests(graph);
  for (const [user, used] of implicitUses) {
    const usedFiles = files.filter((file) => used.test(file) && !isTestFile(file));
    for (const file of files) {
      if (user.test(file)) graph.get(file)?.push(...usedFiles);
    }
  }
  /** @type {Graph} */
  const users = new Map([...files, ...graph.keys()].map((node) => [node, []]));
  for (const [user, used] of graph) {
    for (const node of used) users.get(node)?.push(user);
  }
  return { used: graph, users };
}

/**
 * The CLI loads a command only to run it. So a test that starts the CLI doesn't use every command,
 * but only those whose names appear in its strings, or in those of its helpers.
 *
 * @param {Graph} graph
 */
function moveCommandsToTests(graph) {
  const commands = detachCommands(graph);
  for (const test of [...graph.keys()].filter(isTestFile)) {
    const modules = walk([test], (node) => (isTestCode(node) ? graph.get(node) : []));
    const startsCli =
      test.startsWith('test/e2e/') ||
      modules.some((file) => /^bin\/(?:course|program|run|start)\.\w+$/.test(file));
    if (!startsCli) continue;
    const words = new Set(modules.filter(isTestCode).flatMap(listQuotedWords));
    const named = commands.filter((file) => getCommandName(file).every((word) => words.has(word)));
    if (named.length > 0) graph.get(test)?.push('bin/start.mjs', ...named);
  }
}

/**
 * Removes the edges from the CLI's definition to the commands that it loads, and returns those.
 *
 * @param {Graph} graph
 */
function detachCommands(graph) {
  const definitions = [...graph].filter(([file]) => /^bin\/program(?:\.ts|\/)/.test(file));
  return definitions.flatMap(([file, used]) => {
    const lazyImports = readCode(file).match(/(?<=import\('\.+\/)commands\/[^']+/g) ?? [];
    const commands = lazyImports.map((path) => `bin/${path}`);
    const others = used.filter((node) => !commands.includes(node));
    graph.set(file, others);
    return commands;
  });
}

/**
 * Returns `['class', 'add']` for `bin/commands/class/class-add.ts`.
 *
 * @param {string} file
 */
function getCommandName(file) {
  const words = [...new Set(file.replace('bin/commands/', '').split(/\W/))];
  const isSubcommand = /^bin\/commands\/(?:author|class|cluster)\b/.test(file);
  return words.slice(0, isSubcommand ? 2 : 1);
}

/** @param {string} file */
function isTestCode(file) {
  return /(?:^test\/.*|\/testing\/.*|\.test)\.tsx?$/.test(file);
}

/**
 * Lists the words in a file's strings, apart from its test titles.
 *
 * @param {string} file
 */
function listQuotedWords(file) {
  const code = readCode(file).replace(/\b(?:it|describe)\((['"`]).*?\1/g, '');
  const strings = code.match(/'[^'\n]*'|"[^"\n]*"|`[^`]*`/g) ?? [];
  return strings.join().match(/(?<=['"`\s])[a-z]+\b(?![./(])/g) ?? [];
}
