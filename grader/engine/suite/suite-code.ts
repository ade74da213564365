import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { secretFiles } from '../../../exercises/index.ts';
import { readBuilt } from '../../bundle/built-file.ts';
import { bundleSource } from '../../bundle/bundle-source.ts';
import { hashText } from '../../bundle/hash.ts';
import { isBuiltFrom, isUpToDate } from '../../bundle/up-to-date.ts';
import { courseRoot } from '../../course-root.ts';
import { defaultSeed } from '../../verdict/result.ts';
import type { SuiteCode } from '../thread/protocol.ts';
import { listTests } from './list-tests.ts';

/** Returns the path of an exercise's prebuilt suite, relative to the course root. */
export function compiledSuitePath(id: string): string {
  return join('dist', 'answer-keys', `${id}.suite.json.gz`);
}

/** Keyed by the answer key's directory. */
const cache = new Map<string, SuiteCode>();

/**
 * Returns an exercise's compiled suite: the prebuilt one, or a fresh build if the sources are
 * present and differ. Throws an error naming the directory if there is neither.
 */
export async function loadSuiteCode(id: string, answerKey: string): Promise<SuiteCode> {
  const built = cache.get(answerKey) ?? readBuilt<SuiteCode>(compiledSuitePath(id));
  const source = join(answerKey, secretFiles.suite);
  if (!existsSync(source)) {
    if (!built)
      throw new Error(
        `no suite for ${id}: ${answerKey} has no ${secretFiles.suite}, and none was built`,
      );
    return cacheSuite(answerKey, built);
  }
  const isCurrent = built && isBuiltFrom(built, source) && isUpToDate(built);
  return cacheSuite(answerKey, isCurrent ? built : await compileSuite(source, id));
}

/**
 * Compiles a suite and collects its tests. The output must not depend on where the files are: the
 * code determines the hash, the hash determines the seed, and an answer key has to produce the same
 * verdicts wherever a school stores it.
 */
export async function compileSuite(source: string, id: string): Promise<SuiteCode> {
  const external = ['vitest', 'fast-check', 'course/kit', '#suite', '#exercise/*'];
  const bundle = await bundleSource(source, external, { sourceMap: true });
  const code = normalizeLocation(bundle.code, dirname(source), id);
  const hash = hashText(code);
  const [, seed] = /^\/\/ @seed (\d+)\s*$/m.exec(readFileSync(source, 'utf8')) ?? [];
  const suite = { ...bundle, code, hash, ...(seed && { seed: Number(seed) }) };
  // A title may contain random input, so the list needs the seed that gradings use.
  return { ...suite, ...(await listTests(suite, suite.seed ?? defaultSeed(hash))) };
}

/**
 * Removes the two things in esbuild's output that depend on a file's location: its path in a
 * comment, and whether an enclosing package.json marks it as an ES module. Paths are rewritten to
 * the layout of the released versions, which had the libraries in exercises/, and every suite is
 * treated as a module.
 */
function normalizeLocation(code: string, folder: string, id: string): string {
  const relativeFolder = relative(courseRoot, folder).split(sep).join('/');
  return code
    .replaceAll(`\n// ${relativeFolder}/`, `\n// grader/answer-keys/${id}/`)
    .replaceAll('\n// libraries/', '\n// exercises/')
    .replace(/__toESM\(require\(("[^"]*")\)\)/g, '__toESM(require($1), 1)');
}

function cacheSuite(answerKey: string, suite: SuiteCode): SuiteCode {
  cache.set(answerKey, suite);
  return suite;
}
