import { join } from 'node:path';
import {
  checkWorkspaceExists,
  courseContents,
  diffReplacement,
  diffWithStub,
  diffWithText,
  findEarlierWork,
  findLineToEdit,
  formatCd,
  formatVersions,
  isUntouched,
  learnerFile,
  planScaffoldUpdate,
  planUndo,
  planUpdate,
  readLearnerText,
  replaceFiles,
} from '../../learner/index.ts';
import { measureBuilt, renderBuiltPage, saveBuiltPage } from '../built/built-page.ts';
import { readReferenceSolution } from '../exercise/reference-solution.ts';
import type { LearnerContext } from './learner-context.ts';
import { planTarget } from './plan-target.ts';
import type { WorkspacePort } from './ports.ts';

/** Gives a front end access to the learner's workspace. */
export function createWorkspacePort(context: LearnerContext): WorkspacePort {
  const workspace = () => context.requiredSession.workspace;
  return {
    get path() {
      return context.path;
    },
    cd: () => formatCd(context.path),
    exists: () => context.hasWorkspace,
    create: () => context.create(),
    earlierWork: () => findEarlierWork(process.cwd()),
    restore: (lost) => context.restore(lost),
    fileOf: (id) => learnerFile(workspace(), context.exercise(id)),
    pathOf: (file) => join(context.path, ...file.split('/')),
    lineToEdit: (id, name, step) =>
      findLineToEdit(id, readLearnerText(workspace(), context.exercise(id)) ?? '', name, step),
    isUntouched: (id) => isUntouched(workspace(), context.exercise(id)),
    diff: (id, against) => {
      const exercise = context.exercise(id);
      return against === 'stub'
        ? diffWithStub(workspace(), exercise)
        : diffWithText(workspace(), exercise, readReferenceSolution(exercise));
    },
    solution: (id) => readReferenceSolution(context.exercise(id)),
    versions: (id) => {
      checkWorkspaceExists(workspace().dir);
      return formatVersions(workspace(), context.exercise(id));
    },
    diffVersion: (id, version) =>
      diffReplacement(workspace(), planTarget(context, id, { version })!),
    reset: (id, target) => {
      const replacement = planTarget(context, id, target);
      return replacement ? replaceFiles(workspace(), replacement).map(({ file }) => file) : [];
    },
    canUndo: (id) => planUndo(workspace(), id) !== null,
    measureBuilt: () => measureBuilt(context.requiredSession),
    saveBuilt: () => saveBuiltPage(workspace(), renderBuiltPage(context.requiredSession)),
    added: () => context.session?.notices.created ?? [],
    notice: () => context.session?.notices.notice ?? context.session?.notices.missing ?? null,
    outdated: () =>
      context.hasWorkspace
        ? planUpdate(workspace(), courseContents(context.course.catalog))
            .map(({ exercise }) => exercise.file)
            .concat(planScaffoldUpdate(workspace(), courseContents(context.course.catalog)))
        : [],
  };
}
