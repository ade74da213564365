import { courseRoot } from '../../grader/index.ts';
import {
  courseOutline,
  followAssignment,
  isDone,
  noProgress,
  type Outline,
  type OutlineItem,
  openProgress,
  type Progress,
  shortWay,
  tryFindWorkspace,
} from '../../learner/index.ts';
import { getCurrentLanguage } from '../choose-language.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { repairClonedWorkspace } from '../session.ts';
import { printText } from '../terminal.ts';

interface LaunchOptions {
  readonly workspace?: string;
}

/** Opens the terminal UI; without a terminal that can draw prints the outline and the command for every step. */
export async function launch({ workspace }: LaunchOptions): Promise<ExitCode> {
  const isTerminal = process.stdin.isTTY && process.stdout.isTTY;
  if (isTerminal && canDraw(process.env)) {
    const { launchUi } = await import('./launch/launch-ui.ts');
    return launchUi(workspace);
  }
  repairClonedWorkspace(workspace);
  const found = tryFindWorkspace({ from: process.cwd(), flag: workspace });
  const course = await courseOutline(courseRoot, getCurrentLanguage(workspace));
  const { outline } = found ? await followAssignment(course, found.dir) : course;
  const why = isTerminal
    ? "This terminal can't display the UI (TERM=dumb)"
    : 'No terminal detected';
  const progress = found ? openProgress(found).read() : noProgress;
  printText(stepsText(why, outline, progress, Boolean(found)));
  return exitCode.success;
}

/** A screen reader needs no drawing. */
function canDraw({ TERM, ACCESSIBLE }: NodeJS.ProcessEnv): boolean {
  return TERM !== 'dumb' || ACCESSIBLE === '1';
}

function stepsText(
  why: string,
  outline: Outline,
  progress: Progress,
  hasWorkspace: boolean,
): string {
  const rest = outline.components
    .map(({ title, items }) => ({ title, items: items.filter(({ heart }) => !heart) }))
    .filter(({ items }) => items.length > 0);
  const { assignment } = outline;
  const assigned = assignment?.leads ? [assignment] : [];
  const parts = [...assigned, { title: 'The core path', items: shortWay(outline) }, ...rest].map(
    ({ title, items }) =>
      [
        title,
        ...items.map((item) => `  ${isDone(item, progress) ? '✓' : ' '} ${stepText(item)}`),
      ].join('\n'),
  );
  const first = hasWorkspace ? [] : ['Create your workspace first:\n    npx course init'];
  return `${[`${why}, so here is the course as a list of commands.`, ...first, ...parts].join('\n\n')}\n`;
}

function stepText(item: OutlineItem): string {
  if (item.kind === 'lesson')
    return `${item.lesson.title}\n      npx course read ${item.id}\n      npx course quiz ${item.id}`;
  return `${item.exercise.title}\n      npx course open ${item.id}\n      npx course grade ${item.id}\n      npx course hint ${item.id}`;
}
