import { courseRoot } from '../../grader/index.ts';
import {
  describeEarlierWork,
  findEarlierWork,
  followAssignment,
  formatMilestoneTitle,
  formatStepCommand,
  getCorePath,
  getEpilogue,
  getFullPath,
  getProjectLessons,
  getRealApiserverLessons,
  isDone,
  itemsOf,
  listLaterMilestones,
  type Outline,
  type OutlineItem,
  type Progress,
  projectStep,
  readCourseOutline,
  tryFindWorkspace,
} from '../../learner/index.ts';
import { t } from '../../text/messages.ts';
import { activateLanguage, getActiveLanguage, getCurrentLanguage } from '../choose-language.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { recoverWorkspace } from '../session.ts';
import { readWorkspaceProgress } from '../status.ts';
import { printText } from '../terminal.ts';

interface LaunchOptions {
  readonly workspace?: string;
}

/**
 * Opens the terminal UI. Without a capable terminal, prints the course outline with the commands
 * for each step instead.
 */
export async function launch(
  id: string | undefined,
  { workspace }: LaunchOptions,
): Promise<ExitCode> {
  const isTerminal = process.stdin.isTTY && process.stdout.isTTY;
  if (isTerminal && supportsUi(process.env)) {
    const { launchUi } = await import('./launch/launch-ui.ts');
    return launchUi(workspace, id);
  }
  if (recoverWorkspace(workspace)) activateLanguage(getCurrentLanguage(workspace));
  const existingWorkspace = tryFindWorkspace({ from: process.cwd(), flag: workspace });
  const course = await readCourseOutline(courseRoot, getActiveLanguage());
  const { outline } = existingWorkspace
    ? await followAssignment(course, existingWorkspace.dir)
    : course;
  const reason = isTerminal
    ? t(
        "This terminal can't display the UI (TERM=dumb), so here is the course as a list of commands.",
      )
    : t('No terminal detected, so here is the course as a list of commands.');
  const progress = await readWorkspaceProgress(existingWorkspace, course.catalog);
  const notes = existingWorkspace
    ? [outline.assignmentChoice, outline.assignmentError]
    : describeEarlierWork(findEarlierWork(process.cwd()), process.cwd());
  const introduction = [reason, ...notes].filter(Boolean).join('\n');
  printText(formatPlainOutline(introduction, outline, progress, Boolean(existingWorkspace)));
  return exitCode.success;
}

/** Screen reader mode works even in a dumb terminal, because it draws nothing. */
function supportsUi({ TERM, ACCESSIBLE }: NodeJS.ProcessEnv): boolean {
  return TERM !== 'dumb' || ACCESSIBLE === '1';
}

function formatPlainOutline(
  introduction: string,
  outline: Outline,
  progress: Progress,
  hasWorkspace: boolean,
): string {
  const later = listLaterMilestones(outline).map((each) => ({
    ...each,
    title: formatMilestoneTitle(each),
  }));
  const path = getFullPath(outline);
  const { assignment } = outline;
  const assigned = assignment?.isActive ? [assignment] : [];
  const sections = [
    ...assigned,
    { title: t('The core path'), items: getCorePath(outline) },
    { title: t('After the core path'), items: getRealApiserverLessons(outline) },
    ...later,
    {
      title: `${t('Final project')}  ${formatStepCommand(projectStep)}`,
      items: getProjectLessons(outline),
    },
    { title: t('Epilogue'), items: getEpilogue(outline) },
    { title: t('Optional'), items: itemsOf(outline).filter((item) => !path.includes(item)) },
  ].map(({ title, items }) =>
    [
      title,
      ...items.map((item) => `  ${isDone(item, progress) ? '✓' : ' '} ${formatStep(item)}`),
    ].join('\n'),
  );
  const initHint = hasWorkspace ? [] : [t('Create your workspace first:\n    npx course init')];
  return `${[introduction, ...initHint, ...sections].join('\n\n')}\n`;
}

function formatStep(item: OutlineItem): string {
  if (item.kind === 'lesson')
    return `${item.lesson.title}\n      npx course read ${item.id}\n      npx course quiz ${item.id}`;
  return `${item.exercise.title}\n      npx course open ${item.id}\n      npx course grade ${item.id}\n      npx course hint ${item.id}`;
}
