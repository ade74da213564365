import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
import { createTempFolder, removeTempFolder } from '../../platform/index.ts';
import { type GradeRequest, Grader } from '../engine/grader.ts';
import { findTypeErrors } from '../type-check.ts';
import type { ResultRecord } from '../verdict/record.ts';

/**
 * Lets a test take this multiple of its time limit in wall-clock time. An author's hundreds of grading runs
 * share the machine with other work, and no verdict may depend on that load.
 */
const wallClockFactor = 200;

/**
 * Grades variants of a solution (the stub, the reference, mutants) as if a learner had saved each
 * one under the exercise's file name.
 */
export class VariantGrader {
  private readonly grader: Grader;
  private readonly folder = createTempFolder('course-variant-');

  /** Pass `sharedGrader` to reuse a warm grader. `close` leaves it open. */
  constructor(
    private readonly exercise: Exercise,
    private readonly sharedGrader?: Grader,
  ) {
    this.grader = sharedGrader ?? Grader.open();
  }

  grade(
    text: string,
    options: Pick<GradeRequest, 'bail' | 'pointsOnly'> = {},
  ): Promise<ResultRecord> {
    const { exercise, folder: root } = this;
    this.write(exercise.file, text);
    return this.grader.grade({
      exercise,
      root,
      wallClockFactor,
      owner: root,
      ...options,
    });
  }

  /** Returns the first type error of each source as `line N: message`, or null if it has none. */
  async findTypeErrors(texts: readonly string[]): Promise<(string | null)[]> {
    const files = texts.map((text, i) => this.write(`typed-${i}.ts`, text));
    const errorsByFile = await findTypeErrors(this.folder, files);
    return files.map((file) => {
      const [first] = errorsByFile?.get(file) ?? [];
      return first ? `line ${first.at.line}: ${first.message}` : null;
    });
  }

  async close(): Promise<void> {
    if (!this.sharedGrader) await this.grader.close();
    removeTempFolder(this.folder);
  }

  private write(file: string, text: string): string {
    const path = join(this.folder, file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
    return file;
  }
}
