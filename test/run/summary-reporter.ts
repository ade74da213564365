import { appendFileSync } from 'node:fs';
import type { SerializedError } from 'vitest';
import type { Reporter, TestCase, TestModule, TestSuite, Vitest } from 'vitest/node';

interface FileCost {
  readonly file: string;
  readonly cpuSeconds: number | undefined;
  readonly wallSeconds: number;
}

const shownFileCount = 10;

/**
 * Ends a run with its most expensive files, a line for each skip and failure, and the line "N passed,
 * N failed". If TEST_COSTS names a file, the cost of every test file is appended to it.
 */
export default class SummaryReporter implements Reporter {
  #vitest!: Vitest;

  onInit(vitest: Vitest): void {
    this.#vitest = vitest;
  }

  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: readonly SerializedError[]): void {
    const costs = modules.map(getCost).toSorted(compareCosts).map(formatCost);
    if (process.env.TEST_COSTS) appendFileSync(process.env.TEST_COSTS, joinLines(costs));
    const mostExpensive = [
      'The most expensive files, in seconds of CPU and wall time:',
      ...costs.slice(0, shownFileCount),
      '',
    ];
    const lines = [
      ...(costs.length > 0 ? mostExpensive : []),
      ...this.#summarize(modules, unhandledErrors),
    ];
    this.#vitest.logger.log(lines.join('\n'));
  }

  #summarize(modules: readonly TestModule[], errors: readonly SerializedError[]): string[] {
    const passed = modules.flatMap((module) => [...module.children.allTests('passed')]);
    const skipped = modules
      .flatMap((module) => [...module.children.allTests('skipped')])
      .filter((test) => this.#wasExpectedToRun(test));
    const failures = [
      ...modules.flatMap(listFailures),
      ...errors.map((error) => `an unhandled error: ${getFirstLine(error)}`),
    ];
    const skippedByFile = Map.groupBy(skipped, (test) => test.module.relativeModuleId);
    const counts = [`${passed.length} passed`, `${failures.length} failed`];
    if (skipped.length > 0) counts.push(`${skipped.length} skipped`);
    return [
      ...skippedByFile.entries().map(([file, tests]) => `Skipped: ${tests.length} in ${file}`),
      ...failures.map((failure) => `Failed: ${failure}`),
      counts.join(', '),
    ];
  }

  /** Vitest also reports a test as skipped if a filter left it out. */
  #wasExpectedToRun({ tags, fullName }: TestCase): boolean {
    const { tagsFilter = [], testNamePattern } = this.#vitest.config;
    const leftOutFilter = tags.includes('nightly') ? '!nightly' : 'nightly';
    return (
      !tags.includes('skips-on-purpose') &&
      !tagsFilter.includes(leftOutFilter) &&
      (testNamePattern?.test(fullName) ?? true)
    );
  }
}

/** A file or suite that fails outside its tests, in an import or a hook for example, counts once. */
function listFailures(module: TestModule): string[] {
  const describe = (title: string, error: SerializedError | undefined): string =>
    `${module.relativeModuleId} > ${title}: ${getFirstLine(error)}`;
  const groups: (TestModule | TestSuite)[] = [module, ...module.children.allSuites()];
  return [
    ...groups
      .filter((group) => group.errors().length > 0)
      .map((group) =>
        describe(group.type === 'suite' ? group.fullName : 'the file', group.errors()[0]),
      ),
    ...module.children
      .allTests('failed')
      .map((test) => describe(test.fullName, test.result().errors?.[0])),
  ];
}

function getFirstLine(error: SerializedError | undefined): string {
  return error?.message?.split('\n')[0] ?? 'no message';
}

function getCost(module: TestModule): FileCost {
  const { collectDuration, duration } = module.diagnostic();
  const { name } = module.project;
  return {
    file: module.relativeModuleId + (name.startsWith('browser-') ? ` (${name})` : ''),
    cpuSeconds: module.meta().cpuSeconds,
    wallSeconds: (collectDuration + duration) / 1000,
  };
}

function compareCosts(a: FileCost, b: FileCost): number {
  return (b.cpuSeconds ?? 0) - (a.cpuSeconds ?? 0) || b.wallSeconds - a.wallSeconds;
}

function formatCost({ file, cpuSeconds, wallSeconds }: FileCost): string {
  const columns = [cpuSeconds, wallSeconds].map((each) => (each?.toFixed(1) ?? '-').padStart(7));
  return `${columns.join(' ')}  ${file}`;
}

function joinLines(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('');
}
