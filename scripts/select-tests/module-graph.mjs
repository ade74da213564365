// @ts-check
// Works out which files each module uses. A module uses every file that it names in a string, which
// covers imports, the entry points of a bundle, the programs in dist/ and most test data.
//
// The inputs that esbuild lists are too coarse for this. They contain everything behind an index,
// even the code that it then drops, and the CLI's list is nearly the whole repository. In this graph,
// each export of an index is a node of its own, such as `grader/index.ts#openGrader`.
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { entryPoints } from '../entry-points.mjs';

/** @typedef {Map<string, string[]>} Graph Maps each node to the nodes that it uses. */

/** Matches the modules that collect other modules' exports, or load them on demand. */
const indexPattern = /\/(?:index|suite-tools)\.ts$|^\w+\/(?:browser|hosting|lazy)\.ts$/;
const commentPattern = /^\s*(?:\/\/|\/?\*).*$/gm;
const typeImportPattern = /^(?:import|export) type [{*][^;]*;|typeof import\([^)]*\)/gm;

/** @type {Record<string, string>} */
const aliases = {
  ...JSON.parse(readFileSync('package.json', 'utf8')).imports,
  'course/kit': './libraries/kit/index.ts',
};
const programs = new Map(Object.values(entryPoints).flatMap(Object.entries));

/**
 * Reads a module without its comments and type imports, which have no effect at run time.
 *
 * @param {string} file
 */
export function readCode(file) {
  return readFileSync(file, 'utf8').replace(commentPattern, '').replace(typeImportPattern, '');
}

/**
 * @param {readonly string[]} files
 * @returns {Graph}
 */
export function createModuleGraph(files) {
  const known = new Set(files);
  const indexes = new Map(
    files.filter((file) => indexPattern.test(file)).map((file) => [file, readExports(file)]),
  );
  /** @type {(file: string, code: string) => string[]} */
  const listUsed = (file, code) => {
    const words = new Set(code.match(/\w+/g));
    return listNamedFiles(file, code, known).flatMap((used) => {
      const names = [...(indexes.get(used)?.keys() ?? [])].filter((name) => words.has(name));
      return [used, ...names.map((name) => `${used}#${name}`)];
    });
  };
  /** @type {Graph} */
  const graph = new Map();
  for (const file of files.filter((each) => /\.(?:tsx?|[cm]js|css)$/.test(each))) {
    const exports = indexes.get(file);
    graph.set(file, exports ? [] : listUsed(file, readCode(file)));
    for (const [name, code] of exports ?? []) graph.set(`${file}#${name}`, listUsed(file, code));
  }
  return graph;
}

/**
 * Maps each export of a module to the code that defines it.
 *
 * @param {string} file
 * @returns {Map<string, string>}
 */
function readExports(file) {
  const statements = readCode(file).split(/^(?=\w)/m);
  const shared = statements.filter((statement) => !statement.startsWith('export ')).join('');
  const exports = new Map();
  for (const statement of statements) {
    const declared = /^export (?:async )?(?:const|let|class|function\*?) (\w+)/.exec(statement);
    if (declared) exports.set(declared[1], shared + statement);
    const [, list, from] = /^export (\*|\{[^}]*\})(?: from '(.*)')?/.exec(statement) ?? [];
    const source = from ? `'${from}'` : shared;
    const entries =
      list === '*' && from
        ? readExports(resolveSpecifier(file, from)).keys()
        : (list?.match(/(?<=[{,]\s*)(?!type )\w+(?: as \w+)?/g) ?? []);
    for (const entry of entries) exports.set(entry.split(' ').at(-1), `${entry} from ${source}`);
  }
  return exports;
}

/**
 * Lists the files that some code names. A path may be split into the arguments of `join`, and in an
 * import, a placeholder stands for any directory.
 *
 * @param {string} file
 * @param {string} code
 * @param {ReadonlySet<string>} known
 */
function listNamedFiles(file, code, known) {
  const named = [code, code.replaceAll("', '", '/')]
    .flatMap((text) => text.match(/(?<=['"])[\w#./-]+(?=['"])/g) ?? [])
    .filter((specifier) => /[#./]/.test(specifier))
    .flatMap((specifier) => [resolveSpecifier(file, specifier), posix.join(file, '..', specifier)])
    .filter((path) => known.has(path));
  const matched = (code.match(/(?<=import\(`)\.[^`]*/g) ?? []).flatMap((template) => {
    const pattern = RegExp(`^${resolveSpecifier(file, template).replace(/\$\{.*?\}/g, '[^/]+')}$`);
    return [...known].filter((path) => pattern.test(path));
  });
  return [...new Set([...named, ...matched])];
}

/**
 * Returns the path that a string in `file` would refer to. For a built program, that's its source.
 *
 * @param {string} file
 * @param {string} specifier
 * @returns {string}
 */
function resolveSpecifier(file, specifier) {
  const [, program = ''] = /([\w-]+)\.c?js$/.exec(specifier) ?? [];
  const [prefix, ...rest] = specifier.split('/');
  const alias = aliases[specifier] ?? aliases[`${prefix}/*`]?.replace('*', rest.join('/'));
  const base = specifier.startsWith('.') ? posix.dirname(file) : '.';
  return programs.get(program) ?? posix.join(base, alias ?? specifier);
}

/**
 * Returns the given files and all files that can be reached from them, nearest first.
 *
 * @param {Iterable<string>} start
 * @param {(node: string) => readonly string[] | undefined} getNext
 */
export function walk(start, getNext) {
  const found = new Set(start);
  for (const node of found) {
    for (const next of getNext(node) ?? []) found.add(next);
  }
  return [...found].filter((node) => !node.includes('#'));
}
