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
import { takeNotes } from '../storage/take-notes.ts';
import { updateStubs } from '../storage/update-stubs.ts';
import { holdAfterCrash } from './after-crash.ts';
import { countFairly, isQuiet } from './automatic-saves.ts';
import type { Editor } from './editor.ts';
import { listFailures } from './failures.ts';
import { showWay } from './frame.ts';
import { rewordExercises, rewordRefusals } from './without-commands.ts';
import { words } from './wording.ts';

/** The ports of the installed course, with the page's editor, and refusals where a computer is needed. */
export async function pagePorts(
  desk: LearnerContext,
  editor: Editor,
  note: CrashMarker,
): Promise<Ports> {
  const content = createContentPort(desk);
  await content.prepare();
  const installed = createWorkspacePort(desk);
  const updated = updateStubs(desk);
  const workspace = {
    ...installed,
    storageName: words.keptIn,
    cd: () => `cd ${basename(desk.path)}`,
    // The page has updated what it could, and its notice names the rest.
    outdated: () => [],
    notice: () => installed.notice() ?? updated,
  };
  const progress = countFairly(takeNotes(createProgressPort(desk), desk), editor);
  const grader = holdAfterCrash(note, editor, {
    grader: createGraderPort(desk),
    progress,
    workspace,
  });
  return {
    ...refusals,
    cluster: {
      connect: async () => undefined,
      score: () => undefined,
      start: async () => refuse('The cluster'),
      playScene: (id, signal) => playScene(desk.path, id, signal),
    },
    picture: new PicturePane(() => editor.focus()),
    noShell: words.noShell,
    content: rewordExercises(content),
    workspace,
    progress,
    simulator: rewordRefusals(createSimulatorPort(desk)),
    grader: followedGrader(grader, desk, workspace, editor),
    editor: {
      name: words.editor,
      inTerminal: false,
      isEmbedded: true,
      open: async (...at) => editor.open(...at),
    },
    clock: {
      after(ms, act) {
        const timer = setTimeout(act, ms);
        return () => clearTimeout(timer);
      },
    },
    // Taken now: while the screens are open, the console writes to this log.
    log: { path: words.log, write: console.warn },
  };
}

/** The editor shows the exercise that is watched, and marks the failures of each verdict. */
function followedGrader(
  grader: GraderPort,
  desk: LearnerContext,
  workspace: WorkspacePort,
  editor: Editor,
): GraderPort {
  const mark = (record: ResultRecord) => {
    const { exercise } = record;
    editor.mark(workspace.isUntouched(exercise) ? [] : listFailures(record, desk));
    return record;
  };
  return {
    ...grader,
    gradeNow: (...request) => grader.gradeNow(...request).then(mark),
    watch(id, listener) {
      editor.show(workspace.fileOf(id));
      const graded = (record: ResultRecord) => {
        listener.graded(mark(record), isQuiet(record, editor));
        // The learner should know it before they write the file.
        if (record.problem?.kind === 'no-box') listener.failed(new Error(words.notGraded));
      };
      return grader.watch(id, { ...listener, graded });
    },
  };
}

function refuse(what: string): never {
  showWay(words.needsInstall(what));
  throw new Error(`${words.needsInstall(what)}. ${words.showsWay}`);
}

const refuseGoal = async () => refuse('A goal');

const refusals: Pick<Ports, 'goals' | 'debugger'> = {
  goals: {
    open: async () => undefined,
    setUp: refuseGoal,
    leave: refuseGoal,
    runShell: refuseGoal,
    openPane: refuseGoal,
    shellCommand: () => 'npx course cluster shell',
    hasPanes: false,
  },
  debugger: { run: async () => refuse('The debugger') },
};
