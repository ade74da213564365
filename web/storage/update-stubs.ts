import type { LearnerContext } from '../../bin/index.ts';
import { courseContents, updateWorkspace } from '../../learner/index.ts';

/**
 * Does the work of `course update`, since the browser has no commands. Returns a notice for the
 * learner, if there is one.
 */
export function updateStubs({ session }: Pick<LearnerContext, 'session'>): string | null {
  if (!session) return null;
  const updates = updateWorkspace(session.workspace, courseContents(session.catalog));
  const describeUpdates = (kind: string, prefix: string) => {
    const files = updates
      .filter(({ step }) => step.kind === kind)
      .map((update) => update.exercise.file);
    return files.length > 0 ? [`${prefix}: ${files.join(', ')}.`] : [];
  };
  const notices = [
    ...describeUpdates(
      'left',
      'A newer stub conflicts with your edits, so your file was left unchanged',
    ),
    ...describeUpdates('merged', 'A newer stub was merged with your edits'),
  ];
  return notices.join(' ') || null;
}
