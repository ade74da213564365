import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { secretFiles } from '../../../exercises/index.ts';
import { readBuilt } from '../../bundle/built-file.ts';
import { bundleSource } from '../../bundle/bundle-source.ts';
import { hashText } from '../../bundle/hash.ts';
import { isBuiltFrom, isUpToDate } from '../../bundle/up-to-date.ts';
import { courseRoot } from '../../course-root.ts';
import type { SuiteCode } from '../thread/protocol.ts';
import { listTests } from './list-tests.ts';

/** Where the build puts the compiled suite of an exercise, relative to the course. */
export function compiledSuitePath(id: string): string {
  return join('dist', 'answer-keys', `${id}.suite.json.gz`);
}

/** By answer key. */
const known = new Map<string, SuiteCode>();

/**
 * The suite of an exercise: as the build compiled it or, where its sources lie here and differ, compiled afresh.
 * Throws an Error that names the folder when there is neither.
 */
export async function suiteCode(id: string, answerKey: string): Promise<SuiteCode> {
  const built = known.get(answerKey) ?? readBuiltSuite(id);
  const source = join(answerKey, secretFiles.suite);
  if (!existsSync(source)) {
    if (!built)
      throw new Error(
        `no suite for ${id}: ${answerKey} has no ${secretFiles.suite}, and none was built`,
      );
    return remember(answerKey, built);
  }
  const isCurrent = built && isBuiltFrom(built, source) && isUpToDate(built);
  return remember(answerKey, isCurrent ? built : await compileSuite(source, id));
}

/**
 * Compiles a suite and collects its tests. Where the files lie leaves no trace in the text:
 * the text gives the hash, the hash the seed, and an answer key must give the same verdicts wherever a school keeps it.
 */
export async function compileSuite(source: string, id: string): Promise<SuiteCode> {
  const external = ['vitest', 'fast-check', 'course/kit', '#suite', '#exercise/*'];
  const { code: placed, externals, inputs } = await bundleSource(source, external);
  const code = removePlace(placed, dirname(source), id);
  const tests = await listTests({ code, externals });
  const [, seed] = /^\/\/ @seed (\d+)\s*$/m.exec(readFileSync(source, 'utf8')) ?? [];
  return {
    hash: hashText(code),
    ...(seed && { seed: Number(seed) }),
    code,
    tests,
    externals,
    inputs,
  };
}

/**
 * Two things in the compiler's text tell where a file lay: its path in a comment, and whether a package.json above it says
 * that it is a module. The answer key's folder is named as in the course, and every suite is a module.
 */
function removePlace(code: string, folder: string, id: string): string {
  const here = relative(courseRoot, folder).split(sep).join('/');
  return code
    .replaceAll(`\n// ${here}/`, `\n// grader/answer-keys/${id}/`)
    .replace(/__toESM\(require\(("[^"]*")\)\)/g, '__toESM(require($1), 1)');
}

/** An older build has no list of tests. */
function readBuiltSuite(id: string): SuiteCode | undefined {
  const built = readBuilt<SuiteCode>(compiledSuitePath(id));
  return built?.tests && built;
}

function remember(answerKey: string, suite: SuiteCode): SuiteCode {
  known.set(answerKey, suite);
  return suite;
}
