import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  canUndo,
  courseContents,
  diffWithStub,
  diffWithText,
  formatCd,
  isUntouched,
  learnerFile,
  lineToEdit,
  planUpdate,
  resetExercise,
  undo,
} from '../../../learner/index.ts';
import { measureBuilt, renderBuiltPage, saveBuiltPage } from '../../built/built-page.ts';
import type { WorkspacePort } from '../../tui/ports.ts';
import { readReferenceSolution } from '../solution.ts';
import type { LearnerDesk } from './learner-desk.ts';

/** The learner's folder for the screens. */
export function workspacePort(desk: LearnerDesk): WorkspacePort {
  const workspace = () => desk.sessionNow.workspace;
  return {
    get path() {
      return desk.path;
    },
    cd: () => formatCd(desk.path),
    exists: () => desk.hasWorkspace,
    create: () => desk.create(),
    fileOf: (id) => learnerFile(workspace(), desk.exercise(id)),
    pathOf: (file) => join(desk.path, ...file.split('/')),
    lineToEdit: (id, name, step) =>
      lineToEdit(id, readFileSync(learnerFile(workspace(), desk.exercise(id)), 'utf8'), name, step),
    isUntouched: (id) => isUntouched(workspace(), desk.exercise(id)),
    diff: (id, against) => {
      const exercise = desk.exercise(id);
      return against === 'stub'
        ? diffWithStub(workspace(), exercise)
        : diffWithText(workspace(), exercise, readReferenceSolution(exercise));
    },
    solution: (id) => readReferenceSolution(desk.exercise(id)),
    reset: (id) => void resetExercise(workspace(), desk.exercise(id)),
    undo: (id) => undo(workspace(), id) !== null,
    canUndo: (id) => canUndo(workspace(), id),
    measureBuilt: () => measureBuilt(desk.sessionNow),
    saveBuilt: () => saveBuiltPage(workspace(), renderBuiltPage(desk.sessionNow)),
    added: () => desk.session?.news.created ?? [],
    notice: () => desk.session?.news.notice ?? null,
    outdated: () =>
      desk.hasWorkspace
        ? planUpdate(workspace(), courseContents(desk.course.catalog)).map(
            ({ exercise }) => exercise.id,
          )
        : [],
  };
}
