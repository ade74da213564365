import { openProgress } from '../../../learner/progress/progress.ts';
import { setPlace } from '../../../learner/progress/progress-state.ts';
import { findWorkspace } from '../../../learner/workspace.ts';

/** As if somebody had left home with this lesson selected: the next launch from the folder opens there, not in the warm-up. */
export function leaveFromHome(folder: string, lesson: string): void {
  openProgress(findWorkspace({ from: folder })).update((progress) =>
    setPlace(progress, { screen: 'home', kind: 'lesson', id: lesson }),
  );
}
