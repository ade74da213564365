import { resolve } from 'node:path';
import type { Exercise } from '../../../exercises/index.ts';
import { courseVersion } from '../../../grader/index.ts';
import type { CourseOutline } from '../../../learner/index.ts';
import {
  completeClone,
  courseContents,
  createWorkspace,
  defaultWorkspace,
  followAssignment,
  type LearnerSession,
  sessionWith,
  tryFindWorkspace,
  type Workspace,
} from '../../../learner/index.ts';
import { findExercise } from '../../find-exercise.ts';

/** What every port of the terminal UI works on: the course, and the learner's session once there is a workspace. */
export class LearnerDesk {
  private opened: LearnerSession | undefined;

  /** Throws UsageError when `--workspace` or a workspace nearby cannot be used. */
  constructor(
    public course: CourseOutline,
    private readonly flag: string | undefined,
  ) {
    const search = { from: process.cwd(), flag, courseVersion };
    const completed = completeClone(search, () => course.catalog);
    const found = completed?.workspace ?? tryFindWorkspace(search);
    if (found) this.open(found, completed?.progressNews);
  }

  /** Absolute path of the workspace, or of where it would be made. */
  get path(): string {
    return this.opened?.workspace.dir ?? resolve(this.flag ?? defaultWorkspace);
  }

  get hasWorkspace(): boolean {
    return this.opened !== undefined;
  }

  /** Null as long as there is no workspace. */
  get session(): LearnerSession | null {
    return this.opened ?? null;
  }

  /** The session; for what is only offered once there is a workspace. */
  get sessionNow(): LearnerSession {
    if (!this.opened) throw new Error('there is no workspace yet');
    return this.opened;
  }

  /** Reads the workspace's assignment, if it has one. The screens open after this. */
  async followAssignment(): Promise<void> {
    this.course = await followAssignment(this.course, this.path);
    if (this.opened) this.opened = { ...this.opened, outline: this.course.outline };
  }

  create(): void {
    this.open(createWorkspace(this.path, courseContents(this.course.catalog)).workspace);
  }

  exercise(id: string): Exercise {
    return findExercise(this.course.catalog, id);
  }

  private open(workspace: Workspace, news?: string): void {
    this.opened = sessionWith(this.course, workspace, news);
  }
}
