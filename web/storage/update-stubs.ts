import type { LearnerContext } from '../../bin/index.ts';
import { courseContents, updateWorkspace } from '../../learner/index.ts';

/** Does what `course update` does, because the page has no commands. Gives what the learner should know of it. */
export function updateStubs({ session }: Pick<LearnerContext, 'session'>): string | null {
  if (!session) return null;
  const updates = updateWorkspace(session.workspace, courseContents(session.catalog));
  const tellOf = (kind: string, words: string) => {
    const files = updates.filter(({ step }) => step.kind === kind).map((it) => it.exercise.file);
    return files.length > 0 ? [`${words}: ${files.join(', ')}.`] : [];
  };
  const news = [
    ...tellOf('left', 'A newer stub conflicts with your edits, so your file was left unchanged'),
    ...tellOf('merged', 'A newer stub was merged with your edits'),
  ];
  return news.join(' ') || null;
}
