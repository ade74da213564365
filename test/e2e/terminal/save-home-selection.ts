import { openProgress } from '../../../learner/progress/progress.ts';
import { setPlace } from '../../../learner/progress/progress-state.ts';
import { findWorkspace } from '../../../learner/workspace.ts';

/**
 * Saves progress as if the learner had quit on the home screen with this lesson selected, so the
 * next launch opens there instead of the warm-up.
 */
export function saveHomeSelection(folder: string, lesson: string): void {
  openProgress(findWorkspace({ from: folder })).update((progress) =>
    setPlace(progress, { screen: 'home', kind: 'lesson', id: lesson }),
  );
}
