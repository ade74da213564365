import type { TestResult } from '../verdict/record.ts';
import type { Trace } from './call-questions.ts';
import { applyMutation, type Mutation } from './mutations.ts';
import type { Question } from './question.ts';
import type { Solution } from './solution.ts';
import { guessByWords } from './word-match.ts';
import { wordRule } from './wording.ts';

/** A mistake that fails more tests isn't about one requirement. */
const maxFailedTests = 4;
const maxGuessChance = 0.2;
const shortFunctionLines = 8;
const maxRivals = 8;
/** Matches the title of a test that was ported from Go. */
const upstreamPattern = /Test[A-Z_]/;
const maxOtherLines = 2;
/** The search is limited by a count of gradings, so that it doesn't depend on the machine. */
const budget = 10;
const costs = { suite: 1, slowSuite: 3, oneTest: 0.25, timeout: 6 };

interface Candidate {
  readonly mutation: Mutation;
  readonly test: TestResult;

  readonly isFocused: boolean;
}

/** Finds lines that exist for the sake of one requirement, by grading the file with mistakes in it. */
export class RuleSearch {
  private readonly untried: Mutation[];
  private readonly usedTests = new Set<string>();
  private readonly reserve: Candidate[] = [];
  private spent = 0;

  constructor(
    private readonly solution: Solution,
    private readonly findings: Trace['findings'],
  ) {
    // A mistake that few calls expose probably fails just the test in which it first showed.
    const handicaps = new Map<number, number>();
    for (const finding of findings) {
      const id = finding.causes[0]!.mutation;
      if (finding.kind !== 'symptom' || handicaps.has(id) || !getBehavior(finding.test)) continue;
      handicaps.set(
        id,
        finding.frequency + +this.isGuessable(finding.test, [solution.mutations[id]!]),
      );
    }
    this.untried = solution.mutations
      .map((mutation, id) => ({
        mutation,
        lot: (handicaps.get(id) ?? 0.5) + solution.draw(`rule ${id}`),
      }))
      // A test's title is about a decision or an action, and rarely about an assignment.
      .filter(({ mutation }) => this.isWorthGrading(mutation) && !/^\S+ = /.test(mutation.before))
      .sort((a, b) => a.lot - b.lot)
      .map(({ mutation }) => mutation);
  }

  /**
   * Returns a question that isn't about one of the used lines, or undefined if it finds none. A
   * lenient search also takes one whose words hint at the line.
   */
  async next(usedLines: readonly number[], isLenient: boolean): Promise<Question | undefined> {
    const limit = isLenient ? 2 * budget : budget;
    while (this.spent < limit) {
      const candidate = (isLenient && this.reserve.shift()) || (await this.findCandidate(limit));
      if (!candidate) break;
      const { mutation, test } = candidate;
      if (usedLines.includes(mutation.line) || this.usedTests.has(test.id)) continue;
      if (!isLenient && (!candidate.isFocused || this.isGuessable(test, [mutation]))) {
        this.reserve[candidate.isFocused ? 'unshift' : 'push'](candidate);
        continue;
      }
      this.usedTests.add(test.id);
      const causes = await this.listCauses(mutation, test);
      const lines = causes.map(({ line }) => line);
      if (lines.length > maxOtherLines + 1 || lines.some((line) => usedLines.includes(line)))
        continue;
      if (isLenient || !this.isGuessable(test, causes))
        return { kind: 'rule', lines, ...wordRule(test.group, getBehavior(test)!, causes) };
    }
    return undefined;
  }

  /** Dropping a default mostly crashes, and a changed `while` loop may never end. */
  private isWorthGrading({ isBlunt, before, node }: Mutation): boolean {
    const isInWhile = this.solution.program
      .ancestors(node)
      .some(({ type }) => type.includes('While'));
    return !isBlunt && !before.startsWith('??') && !isInWhile;
  }

  private async findCandidate(limit: number): Promise<Candidate | undefined> {
    while (this.untried.length > 0 && this.spent < limit) {
      const mutation = this.untried.shift()!;
      const tests = await this.runTests(mutation);
      const failed = tests.filter(hasFailed);
      // Later failures tend to be side effects of the first.
      const test = failed.find(({ name }) => !upstreamPattern.test(name));
      if (test && getBehavior(test))
        return {
          mutation,
          test,
          isFocused: isFocused(test, tests),
        };
    }
    return undefined;
  }

  /** Adds the lines that are fair answers too, trying those with shared symptoms or nearby. */
  private async listCauses(main: Mutation, test: TestResult): Promise<Mutation[]> {
    const { mutations } = this.solution;
    const related = this.findings
      .filter(({ kind }) => kind === 'symptom')
      .map(({ causes }) => causes.map(({ mutation }) => mutations[mutation]))
      .filter((causes) => causes.includes(main))
      .flat();
    const distance = (each: Mutation) =>
      related.includes(each) ? 0 : Math.abs(each.line - main.line);
    const rivals = mutations
      .filter((each) => each.line !== main.line && this.isWorthGrading(each))
      .sort((a, b) => distance(a) - distance(b));
    const causes = [main];
    for (const rival of rivals.slice(0, maxRivals)) {
      if (causes.length > maxOtherLines + 1 || causes.some(({ line }) => line === rival.line))
        continue;
      if (await this.isAlsoCause(rival, test)) causes.push(rival);
    }
    return causes;
  }

  /** Returns whether a mistake fails the test in the same way, or fails little besides it. */
  private async isAlsoCause(
    rival: Mutation,
    { id, expected, received }: TestResult,
  ): Promise<boolean> {
    const failure = (await this.runTests(rival, id)).find(hasFailed);
    if (!failure) return false;
    if (failure.received === received && failure.expected === expected) return true;
    const failed = (await this.runTests(rival)).filter(hasFailed);
    return failed.length > 0 && failed.length <= maxFailedTests;
  }

  private isGuessable(test: TestResult, causes: readonly Mutation[]): boolean {
    const { listing, program } = this.solution;
    const lines = causes.map(({ line }) => line);
    const own = listing.filter(({ isProvided }) => !isProvided);
    const nearby = own.filter(
      ({ number }) => program.findFunction(number) === program.findFunction(lines[0]!),
    );
    // In a short function, finding the function is as good as finding the line.
    const giveaways =
      nearby.length <= shortFunctionLines ? nearby.map(({ number }) => number) : lines;
    if (guessByWords(`${test.group} ${getBehavior(test)}`, own, giveaways) > maxGuessChance)
      return true;
    return [own, nearby].some(
      (each) => guessByWords(getBehavior(test)!, each, lines) > maxGuessChance,
    );
  }

  /** Returns no results if the mistake makes the code crash or hang, which explains nothing. */
  private async runTests(mutation: Mutation, only?: string): Promise<TestResult[]> {
    const { program, source } = this.solution;
    const record = await this.solution.grade(applyMutation(program, mutation), {
      bail: maxFailedTests + 1,
      only,
    });
    if (!record) this.spent += costs.timeout;
    else if (only) this.spent += costs.oneTest;
    else this.spent += source.exercise.slow ? costs.slowSuite : costs.suite;
    const tests = record?.tests ?? [];
    const hasCrashed = tests.some(({ message, received }) =>
      /\b(Type|Reference|Range)Error\b|NaN/.test(`${message} ${received}`),
    );
    return hasCrashed || record?.boxesEnded ? [] : tests;
  }
}

function hasFailed({ status }: TestResult): boolean {
  return status === 'failed';
}

/** Returns whether a failed test's title is likely to describe just what the mistake breaks. */
function isFocused(test: TestResult, tests: readonly TestResult[]): boolean {
  const { did, group } = test;
  const failed = tests.filter(hasFailed);
  // A group starts with its basic case, which depends on most of the code.
  const isBasic = tests.find((each) => each.group === group) === test;
  // A test that tries a function on several cases starts with the one that its title is about.
  const isLaterCase = did.length > 1 && new Set(did.map((call) => call.split('(')[0])).size === 1;
  const isInOneGroup = failed.every((each) => each.group === group || !getBehavior(each));
  return failed.length <= maxFailedTests && isInOneGroup && !isBasic && !isLaterCase;
}

/** Returns a test's title if it states a requirement that makes sense without the test's code. */
function getBehavior({ name, seed }: Pick<TestResult, 'name' | 'seed'>): string | undefined {
  const title = name.replace(/ \(rules? [^)]*\)$/, '');
  const isVague =
    /^(handles|follows|works|matches the)\b|\b(random|examples?|brief|rules? \d)|: |[_[{]/.test(
      title,
    );
  return seed === null && !isVague && !upstreamPattern.test(title) && title.split(' ').length >= 5
    ? title
    : undefined;
}
