import { courseRoot } from '../../../grader/index.ts';
import {
  nextStep,
  noProgress,
  type Progress,
  readCourseOutline,
  restoreEditor,
} from '../../../learner/index.ts';
import {
  createGraderPort,
  createProgressPort,
  createSimulatorPort,
  createWorkspacePort,
  findExercise,
  LearnerContext,
  systemClock,
} from '../../../presenter/index.ts';
import { activateLanguage, getActiveLanguage, getCurrentLanguage } from '../../choose-language.ts';
import type { ExitCode } from '../../exit-code.ts';
import { readCurrentProgress } from '../../status.ts';
import { printText } from '../../terminal.ts';
import { runTerminalUi } from '../../tui/launch.tsx';
import type { ContentPort, Lesson } from '../../tui/ports.ts';
import { createClusterPort } from './cluster-port.ts';
import { createContentPort } from './content-port.ts';
import { createDebuggerPort } from './debugger-port.ts';
import { createEditorPort } from './editor-port.ts';
import { getClusterReminder, printExitSummary } from './exit-summary.ts';
import { createGoalPort } from './goal-port.ts';
import { createLanguagePort } from './language-port.ts';
import { createLogPort } from './log-port.ts';
import { listRecapLessons } from './recap-index.ts';

/** Runs the terminal UI, and prints the last verdict to the normal screen when it exits. */
export async function launchUi(flag: string | undefined, id?: string): Promise<ExitCode> {
  const context = await openLearnerContext(flag);
  const firstExercise = id && findExercise(context.course.catalog, id).id;
  // The lessons are readable even if this fails. The UI then tries again, and reports the error.
  if (context.session) await readCurrentProgress(context.session).catch(() => {});
  const grader = createGraderPort(context);
  const log = createLogPort(context);
  const content = createContentPort(context);
  const cluster = createClusterPort(context);
  const goals = createGoalPort(context, cluster.start, process.env);
  const ports = {
    content,
    language: createLanguagePort(context, content),
    progress: createProgressPort(context),
    simulator: createSimulatorPort(context),
    cluster,
    goals,
    workspace: createWorkspacePort(context),
    editor: createEditorPort(restoreEditor(process.env)),
    debugger: createDebuggerPort(context),
  };
  // If a lesson was open, the first frame needs it. Otherwise the lesson parser loads after the
  // first frame.
  if (ports.progress.read().place.screen === 'lesson') await content.prepare();
  const recapLessons = firstExercise ? [] : await readRecapLessons(content, ports.progress.read());
  const exited = runTerminalUi({
    ...ports,
    grader,
    clock: systemClock,
    log,
    firstExercise,
    recapLessons,
  });
  await content.prepare();
  preloadNextLesson(content, context);
  const summary = await exited;
  await grader.close();
  for (const line of await goals.close()) printText(`${line}\n`);
  if (context.session) printText(await getClusterReminder(context.path));
  return printExitSummary(summary, context);
}

/** Loads the course in the learner's language, along with the workspace and its assignment. */
export async function openLearnerContext(flag: string | undefined): Promise<LearnerContext> {
  const initialLanguage = getActiveLanguage();
  const context = new LearnerContext(await readCourseOutline(courseRoot, initialLanguage), flag);
  // Check again: the constructor repairs a cloned workspace, which restores the progress file and
  // its language setting.
  const language = activateLanguage(getCurrentLanguage(flag));
  if (language !== initialLanguage) context.course = await readCourseOutline(courseRoot, language);
  await context.followAssignment();
  return context;
}

/** Leaves out a lesson that can't be read. Its error is reported if the learner opens it. */
async function readRecapLessons(content: ContentPort, progress: Progress): Promise<Lesson[]> {
  const ids = listRecapLessons(content.outline(), progress, systemClock.now());
  const results = await Promise.allSettled(ids.map(async (id) => content.lesson(id)));
  return results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
}

/**
 * Preloads the lesson that's likely to be opened next, while the learner is looking at the first
 * frame.
 */
function preloadNextLesson(content: ContentPort, { course, session }: LearnerContext): void {
  const next = nextStep(course.outline, session?.progress.read() ?? noProgress);
  try {
    if (next?.kind === 'lesson') content.lesson(next.id);
  } catch {
    // The error is reported if the learner opens the lesson.
  }
}
