import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { VariantGrader } from '../author/variant-grader.ts';
import { builtFile } from '../bundle/built-file.ts';
import { hashText } from '../bundle/hash.ts';
import type { GradeRequest, Grader } from '../engine/grader.ts';
import { wasCancelled } from '../engine/was-cancelled.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { tracerFile } from './instrument.ts';
import { createListing, type ListingLine } from './listing.ts';
import { listMutations, type Mutation } from './mutations.ts';
import { Program } from './program.ts';
import type { PassingFile, SearchOptions } from './question.ts';
import { findOwnState } from './variables.ts';

/** The tracer's experiments count toward the time of the test that they interrupt. */
const tracedTimeLimitMs = 30_000;

/** A student's parsed file, which can run variants of itself in the sandbox. */
export class Solution {
  readonly program: Program;
  readonly mutations: readonly Mutation[];
  readonly listing: readonly ListingLine[];
  readonly ownState: ReadonlySet<string>;

  /** Throws SyntaxError. */
  constructor(
    readonly source: PassingFile,
    private readonly grader: Grader,
    private readonly options: SearchOptions,
  ) {
    const { exercise, text } = source;
    this.program = new Program(text, new Program(options.findStub(exercise, text)));
    this.mutations = listMutations(this.program);
    this.listing = createListing(this.program);
    this.ownState = findOwnState(this.program);
  }

  /** Returns a number in [0, 1) that depends only on the seed, the exercise and the key. */
  draw(key: string): number {
    const hash = hashText(`${this.options.seed} ${this.source.exercise.id} ${key}`);
    return Number.parseInt(hash.slice(0, 8), 16) / 2 ** 32;
  }

  /** Grades a version of the file. Returns null as soon as one test times out. */
  async grade(
    text: string,
    { isTraced, bail }: Pick<GradeRequest, 'bail'> & { isTraced?: boolean },
  ): Promise<ResultRecord | null> {
    const { exercise, root, file } = this.source;
    const { signal } = this.options;
    const timeLimitMs = isTraced ? tracedTimeLimitMs : exercise.timeLimitMs;
    // A slow exercise would report early on any failure, not just on a timeout.
    const variants = new VariantGrader(
      { ...exercise, file, timeLimitMs, slow: false },
      this.grader,
      root,
    );
    const timeout = new AbortController();
    try {
      if (isTraced)
        variants.write(
          posix.join(posix.dirname(file), tracerFile),
          readFileSync(builtFile('interview-tracer.js'), 'utf8'),
        );
      return await variants.grade(text, {
        bail,
        // This grader only ever runs one student's code.
        owner: 'student',
        onEarly: () => timeout.abort(),
        signal: AbortSignal.any(signal ? [signal, timeout.signal] : [timeout.signal]),
      });
    } catch (error) {
      if (signal?.aborted || !wasCancelled(error)) throw error;
      return null;
    } finally {
      await variants.close();
    }
  }
}
