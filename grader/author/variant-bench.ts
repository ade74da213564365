import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
import { type GradeRequest, Grader } from '../engine/grader.ts';
import { typeErrors } from '../type-check.ts';
import type { ResultRecord } from '../verdict/record.ts';

/** An author's hundreds of gradings share the machine with others; no verdict may depend on that. */
const patience = 200;

/** Grades texts as if a learner had written them, each in the exercise's own file name. */
export class VariantBench {
  private readonly grader: Grader;
  private readonly folder = mkdtempSync(join(tmpdir(), 'course-variant-'));

  /** A grader that is `lent` is warm, and stays open. */
  constructor(
    private readonly exercise: Exercise,
    private readonly lent?: Grader,
  ) {
    this.grader = lent ?? Grader.open();
  }

  grade(text: string): Promise<ResultRecord> {
    return this.gradeText(text);
  }

  /** As `grade`, but it ends when a test has failed and those with these ids have: most that are wrong show it early. */
  gradeUntilFailed(text: string, ids: readonly string[] = []): Promise<ResultRecord> {
    return this.gradeText(text, { untilFailed: ids });
  }

  /** What a text earns. */
  async countPoints(text: string): Promise<number> {
    return (await this.gradeText(text, { pointsOnly: true })).points;
  }

  /** Of each text the first error of the type checker, as `line N: message`; null if there is none. */
  async findTypeErrors(texts: readonly string[]): Promise<(string | null)[]> {
    const files = texts.map((text, i) => this.write(`typed-${i}.ts`, text));
    const found = await typeErrors(this.folder, files);
    return files.map((file) => {
      const [first] = found?.get(file) ?? [];
      return first ? `line ${first.at.line}: ${first.message}` : null;
    });
  }

  async close(): Promise<void> {
    if (!this.lent) await this.grader.close();
    rmSync(this.folder, { recursive: true, force: true });
  }

  private gradeText(
    text: string,
    extent: Pick<GradeRequest, 'untilFailed' | 'pointsOnly'> = {},
  ): Promise<ResultRecord> {
    const { exercise, folder: root } = this;
    this.write(exercise.file, text);
    return this.grader.grade({ exercise, root, patience, owner: root, ...extent });
  }

  private write(file: string, text: string): string {
    const path = join(this.folder, file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
    return file;
  }
}
