import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Exercise } from '../../exercises/catalog.ts';
import { Grader } from '../engine/grader.ts';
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
    return this.gradeText(text, ids);
  }

  /** The first error of the type checker, as `line N: message`; null if there is none. */
  async typeError(text: string): Promise<string | null> {
    this.write(text);
    const { file } = this.exercise;
    const [first] = (await typeErrors(this.folder, [file]))?.get(file) ?? [];
    return first ? `line ${first.at.line}: ${first.message}` : null;
  }

  async close(): Promise<void> {
    if (!this.lent) await this.grader.close();
    rmSync(this.folder, { recursive: true, force: true });
  }

  private gradeText(text: string, untilFailed?: readonly string[]): Promise<ResultRecord> {
    this.write(text);
    const { exercise, folder: root } = this;
    return this.grader.grade({ exercise, root, untilFailed, patience, owner: root });
  }

  private write(text: string): void {
    const path = join(this.folder, this.exercise.file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
}
