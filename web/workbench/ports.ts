import { basename } from 'node:path';
import type {
  GraderPort,
  LearnerContext,
  Ports,
  ResultRecord,
  WorkspacePort,
} from '../../bin/index.ts';
import {
  createContentPort,
  createGraderPort,
  createProgressPort,
  createSimulatorPort,
  createWorkspacePort,
} from '../../bin/index.ts';
import { PicturePane } from '../scenes/picture-pane.ts';
import { playScene } from '../scenes/play-scene.ts';
import type { CrashMarker } from '../storage/crash-marker.ts';
import { updateStubs } from '../storage/update-stubs.ts';
import { withReadingEvents } from '../storage/with-reading-events.ts';
import { pauseGradingAfterCrash } from './after-crash.ts';
import { ignoreUnchangedAutosaves, isQuietVerdict } from './automatic-saves.ts';
import type { Editor } from './editor.ts';
import { listFailures } from './failures.ts';
import { showInstallDialog } from './frame.ts';
import { rewordExercises, rewordSimulatorErrors } from './without-commands.ts';
import { workbenchMessages } from './wording.ts';

/**
 * Creates the ports, the interfaces through which the course's terminal UI reaches files, grading
 * and the editor, for running that UI in a browser. They use the in-page editor, and reject
 * anything that needs the installed course.
 */
export async function createBrowserPorts(
  context: LearnerContext,
  editor: Editor,
  crashMarker: CrashMarker,
): Promise<Ports> {
  const content = createContentPort(context);
  await content.prepare();
  const basePort = createWorkspacePort(context);
  const updateNotice = updateStubs(context);
  const workspace = {
    ...basePort,
    storageName: workbenchMessages.storageName,
    cd: () => `cd ${basename(context.path)}`,
    // The page has already applied every update it could, and its notice lists the rest.
    outdated: () => [],
    notice: () => basePort.notice() ?? updateNotice,
  };
  const progress = ignoreUnchangedAutosaves(
    withReadingEvents(createProgressPort(context), context),
    editor,
  );
  const grader = pauseGradingAfterCrash(crashMarker, editor, {
    grader: createGraderPort(context),
    progress,
    workspace,
  });
  return {
    ...unsupportedPorts,
    cluster: {
      connect: async () => undefined,
      score: () => undefined,
      start: async () => requireInstall('The cluster'),
      playScene: (id, signal) => playScene(context.path, id, signal),
    },
    picture: new PicturePane(() => editor.focus()),
    noShellMessage: workbenchMessages.noShell,
    content: rewordExercises(content),
    workspace,
    progress,
    simulator: rewordSimulatorErrors(createSimulatorPort(context)),
    grader: withEditorSync(grader, context, workspace, editor),
    editor: {
      name: workbenchMessages.editor,
      inTerminal: false,
      isEmbedded: true,
      open: async (...args) => editor.open(...args),
    },
    clock: {
      after(ms, callback) {
        const timer = setTimeout(callback, ms);
        return () => clearTimeout(timer);
      },
    },
    // Capture `console.warn` now, because the console is redirected to this log while the UI is
    // open.
    log: { path: workbenchMessages.log, write: console.warn },
  };
}

/**
 * Wraps the grader so that the editor shows the watched exercise and marks each verdict's failures.
 */
function withEditorSync(
  grader: GraderPort,
  context: LearnerContext,
  workspace: WorkspacePort,
  editor: Editor,
): GraderPort {
  const mark = (record: ResultRecord) => {
    const { exercise } = record;
    editor.mark(workspace.isUntouched(exercise) ? [] : listFailures(record, context));
    return record;
  };
  return {
    ...grader,
    gradeNow: (...request) => grader.gradeNow(...request).then(mark),
    watch(id, listener) {
      editor.show(workspace.fileOf(id));
      const graded = (record: ResultRecord) => {
        listener.graded(mark(record), isQuietVerdict(record, editor));
        // Warn the learner before they start writing the file.
        if (record.problem?.kind === 'no-box')
          listener.failed(new Error(workbenchMessages.notGraded));
      };
      return grader.watch(id, { ...listener, graded });
    },
  };
}

function requireInstall(feature: string): never {
  showInstallDialog(workbenchMessages.needsInstall(feature));
  throw new Error(`${workbenchMessages.needsInstall(feature)}. ${workbenchMessages.seeInstall}`);
}

const rejectGoal = async () => requireInstall('A goal');

const unsupportedPorts: Pick<Ports, 'goals' | 'debugger'> = {
  goals: {
    open: async () => undefined,
    setUp: rejectGoal,
    leave: rejectGoal,
    runShell: rejectGoal,
    openPane: rejectGoal,
    shellCommand: () => 'npx course cluster shell',
    hasPanes: false,
  },
  debugger: { run: async () => requireInstall('The debugger') },
};
