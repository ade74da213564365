import { settleOverrides } from '../../authors/authorship/settle-changes.ts';
import { formatLearnerName } from '../../inputs/assignment/learner-name.ts';
import { parseExtension } from '../../inputs/assignment/parse-extension.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import type { NewAdjustment } from '../../store/adjustment-log.ts';
import type { Override } from '../../store/adjustments.ts';
import { getCell } from '../gradebook/get-cell.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import { OpenedClass } from '../opened-class.ts';
import { type AddWorkOptions, addWork } from './add-work.ts';
import { CommentedFiles } from './commented-files.ts';
import { type CorrectTimeOptions, correctTime, describeAttempts } from './correct-time.ts';
import { findLearnerCell, findLearnerRow } from './find-learner-row.ts';
import { splitLines } from './find-line.ts';
import { type HistoryEntry, readHistory } from './history.ts';
import { findRecipients, type Recipients } from './recipients.ts';
import { saveChange, saveExtension, type TeamChange } from './save-change.ts';
import { createOverride, type SetPointsOptions } from './set-points.ts';

/** A request about one learner, who may be named in any way that `findLearnerRow` accepts. */
type Request<Fields> = Readonly<
  Fields & {
    learner: string;
    /** The number of adjustments that the caller has seen. The write fails if there are more. */
    since?: number;
  }
>;

/** Without `recipients`, a change is the learner's own. They should include the learner. */
type TeamRequest<Fields> = Request<Fields & { recipients?: Recipients }>;

/**
 * A class with the teacher's manual adjustments, which survive a regrade. Each method throws
 * ClassInputError for an unknown name or an invalid value.
 */
export class AdjustableClass extends OpenedClass {
  /** Sets or removes a manual override of points, and returns what was stored. */
  async override(request: TeamRequest<SetPointsOptions>): Promise<NewAdjustment<'overrides'>> {
    const override = await createOverride(this, request);
    await this.#save({ ...override, table: 'overrides' }, request);
    return override;
  }

  /** Lists the manual points that count. A team's are listed for each member. */
  async listOverrides(): Promise<readonly Override[]> {
    return settleOverrides(await this.store.data.listCurrentChanges('overrides')).active;
  }

  /**
   * Sets whether a learner is excused, which means that they get no grade, and returns their id.
   * This overrides the roster and the assignment.
   */
  async excuse(request: Request<{ excused: boolean; reason: string }>): Promise<string> {
    const { excused, reason } = request;
    const learner = await this.#findId(request.learner);
    const decision = { learner, about: 'excused', value: Number(excused), reason } as const;
    await this.store.data.adjustments.append('decisions', decision, request.since);
    return learner;
  }

  /**
   * Grants an extension. `text` is a duration such as `48h` or `2d`, a date or a timestamp. Null
   * restores the roster's value. Returns the recipients who get it.
   */
  async extend(
    request: TeamRequest<{ text: string | null; reason: string }>,
  ): Promise<GradebookRow[]> {
    const { text, reason, since } = request;
    const recipients =
      request.recipients ?? (await findRecipients(this, request.learner, { isExtension: true }));
    const extension = text === null ? null : parseExtension(text, this.rules());
    return saveExtension(this, recipients, { extension, text, reason }, since);
  }

  /**
   * Chooses which of a learner's attempts counts and returns their id. Null restores the
   * assignment's rule.
   */
  async chooseAttempt(
    request: Request<{ attempt: number | null; reason: string }>,
  ): Promise<string> {
    const { attempt, reason } = request;
    const learner = await this.#findId(request.learner);
    const attempts = await this.listAttempts(learner);
    if (attempt !== null && !attempts.includes(attempt))
      throw new ClassInputError(
        `${learner} has no attempt ${attempt}.`,
        attempts.length === 0
          ? 'Nothing was submitted.'
          : `The attempts are ${attempts.join(', ')}, oldest first.`,
      );
    const decision = { learner, about: 'attempt', value: attempt, reason } as const;
    await this.store.data.adjustments.append('decisions', decision, request.since);
    return learner;
  }

  /**
   * Comments on a line of the file that counts, and returns that line of code. `line` is 1-based,
   * and a null `text` removes the comment.
   */
  async comment(
    request: TeamRequest<{ exercise: string; line: number; text: string | null }>,
  ): Promise<string> {
    const { line, text } = request;
    const { cell, row, id } = await findLearnerCell(this, request.learner, request.exercise);
    const { exercise, job } = cell;
    if (job === null)
      throw new ClassInputError(
        `${formatLearnerName(row.learner)} has no file for ${exercise}.`,
        'You can only comment on a file that was submitted.',
      );
    const lines = splitLines(await this.readSubmittedFile(job));
    const code = lines[line - 1];
    if (code === undefined)
      throw new ClassInputError(
        `The file has no line ${line}: it ends at line ${lines.length}.`,
        'Line numbers start at 1, as in an editor.',
      );
    await this.#save({ table: 'comments', learner: id, exercise, job, line, text }, request);
    return code;
  }

  /** Returns the comment that a learner sees on a line of the file that counts. */
  async findComment(
    row: GradebookRow,
    exercise: string,
    line: number,
  ): Promise<string | undefined> {
    const files = await CommentedFiles.read(this);
    const comments = await files.place(row.learner.id, getCell(row, exercise));
    return comments.find((comment) => comment.line === line)?.text;
  }

  /** Comments on a learner's whole submission and returns their id. A null `text` removes it. */
  async commentOverall(request: TeamRequest<{ text: string | null }>): Promise<string> {
    const learner = await this.#findId(request.learner);
    // Normalize the text as a browser's text field does, so that merely viewing it doesn't count as
    // a change.
    const text = request.text?.replace(/\r\n?/g, '\n').trim() || null;
    await this.#save({ table: 'overall_comments', learner, text }, request);
    return learner;
  }

  /** Adds an upload for the next `enroll`, or takes one back. */
  addWork(options: AddWorkOptions): Promise<string> {
    return addWork(this, options, { trees: this.trees, catalog: this.catalog });
  }

  /** Sets the time of one upload, or takes that back. */
  correctTime(options: CorrectTimeOptions): Promise<{ id: string; description: string }> {
    return correctTime(this, options);
  }

  /** Describes a learner's attempts, one line each. */
  async describeAttempts(learner: string): Promise<string[]> {
    return describeAttempts(this, await findLearnerRow(this, learner));
  }

  /** Returns who adjusted grades manually and when, for one learner, a team or everyone. */
  async history(name?: string): Promise<HistoryEntry[]> {
    if (!name) return readHistory(this);
    const { rows } = await findRecipients(this, name);
    return readHistory(
      this,
      rows.map(({ learner }) => learner.id),
    );
  }

  async #save(
    change: TeamChange & { readonly learner: string },
    { recipients, since }: TeamRequest<object>,
  ): Promise<void> {
    await saveChange(
      this,
      recipients ?? (await findRecipients(this, change.learner)),
      change,
      since,
    );
  }

  async #findId(name: string): Promise<string> {
    return (await findLearnerRow(this, name)).learner.id;
  }
}
