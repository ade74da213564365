import { courseRoot } from '../../../grader/index.ts';
import { courseOutline, nextItem, noProgress, restoreEditor } from '../../../learner/index.ts';
import { getCurrentLanguage } from '../../choose-language.ts';
import type { ExitCode } from '../../exit-code.ts';
import { printText } from '../../terminal.ts';
import { runTerminalUi } from '../../tui/launch.tsx';
import type { ClockPort, ContentPort } from '../../tui/ports.ts';
import { clusterPort } from './cluster-port.ts';
import { contentPort } from './content-port.ts';
import { debuggerPort } from './debugger-port.ts';
import { editorPort } from './editor-port.ts';
import { clusterFarewell, farewell } from './farewell.ts';
import { goalPort } from './goal-port.ts';
import { graderPort } from './grader-port.ts';
import { languagePort } from './language-port.ts';
import { LearnerDesk } from './learner-desk.ts';
import { logPort } from './log-port.ts';
import { progressPort } from './progress-port.ts';
import { simulatorPort } from './simulator-port.ts';
import { workspacePort } from './workspace-port.ts';

const clock: ClockPort = {
  after: (ms, act) => {
    const timer = setTimeout(act, ms);
    return () => clearTimeout(timer);
  },
};

/** Opens the terminal UI; when it is left, prints the last verdict to the normal screen. */
export async function launchUi(flag: string | undefined): Promise<ExitCode> {
  const desk = await openDesk(flag);
  const grader = graderPort(desk);
  const log = logPort(desk);
  const content = contentPort(desk);
  const cluster = clusterPort(desk);
  const goals = goalPort(desk, cluster.start, process.env);
  const ports = {
    content,
    language: languagePort(desk, content),
    progress: progressPort(desk),
    simulator: simulatorPort(desk),
    cluster,
    goals,
    workspace: workspacePort(desk),
    editor: editorPort(restoreEditor(process.env)),
    debugger: debuggerPort(desk),
  };
  // A lesson that was open is part of the first picture; else it waits until that stands.
  if (ports.progress.read().place.screen === 'lesson') await content.prepare();
  const left = runTerminalUi({ ...ports, grader, clock, log });
  await content.prepare();
  readAhead(content, desk);
  const summary = await left;
  await grader.close();
  for (const line of await goals.close()) printText(`${line}\n`);
  if (summary.reason === 'quit' && desk.session) printText(await clusterFarewell(desk.path));
  return farewell(summary, desk);
}

/** The course in the learner's language, with the workspace and its assignment. */
export async function openDesk(flag: string | undefined): Promise<LearnerDesk> {
  const before = getCurrentLanguage(flag);
  const desk = new LearnerDesk(await courseOutline(courseRoot, before), flag);
  // The desk completes a clone, and the stored language comes back with the progress.
  const language = getCurrentLanguage(flag);
  if (language !== before) desk.course = await courseOutline(courseRoot, language);
  await desk.followAssignment();
  return desk;
}

/** Reads the lesson that is probably opened next, while the learner looks at the first picture. */
function readAhead(content: ContentPort, { course, session }: LearnerDesk): void {
  const next = nextItem(course.outline, session?.progress.read() ?? noProgress);
  try {
    if (next?.kind === 'lesson') content.lesson(next.id);
  } catch {
    // Whoever opens it is told what is wrong with it.
  }
}
