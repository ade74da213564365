import type { GraderPort, Ports } from '../../bin/index.ts';
import { fingerprintFile } from '../../learner/index.ts';
import type { CrashMarker } from '../storage/crash-marker.ts';
import { watchDisk } from '../storage/workspace-files.ts';
import type { Editor } from './editor.ts';
import { words } from './wording.ts';

/** Opening an exercise runs its file. So the one that was open in a crash is not graded until the learner asks for it. */
export function holdAfterCrash(
  note: CrashMarker,
  editor: Editor,
  { grader, progress, workspace }: Pick<Ports, 'grader' | 'progress' | 'workspace'>,
): GraderPort {
  const { screen, id: held } = progress.read().place;
  if (!note.hasCrashed || screen !== 'exercise' || held === null) return grader;
  const file = workspace.fileOf(held);
  const crashed = fingerprintFile(file);
  let isHeld = true;
  let resume: (() => void) | undefined;
  const release = () => {
    if (!isHeld) return;
    isHeld = false;
    note.shouldPersist = false;
    resume?.();
  };
  watchDisk(() => fingerprintFile(file) !== crashed && !editor.hasSavedItself && release());
  return {
    ...grader,
    gradeNow(id, ...rest) {
      if (id === held) release();
      return grader.gradeNow(id, ...rest);
    },
    watch(id, listener) {
      if (id !== held || !isHeld) return grader.watch(id, listener);
      // A reload would open this exercise again.
      note.shouldPersist = true;
      let stop = () => {
        note.shouldPersist = false;
        resume = undefined;
      };
      resume = () => {
        stop = grader.watch(id, listener);
      };
      listener.started();
      listener.failed(new Error(words.held));
      return () => stop();
    },
  };
}
