import type { WorkspacePort } from '../../../presenter/index.ts';
import { t } from '../../../text/messages.ts';

/**
 * Returns the notices about the workspace to show at startup. They share a line that may be cut off,
 * so the short one with a command comes first.
 */
export function getWorkspaceNotices(workspace: WorkspacePort): string[] {
  const notice = workspace.notice();
  const added = workspace.added();
  const outdated = workspace.outdated();
  return [
    ...(outdated.length > 0 ? [outdatedText(outdated.length)] : []),
    ...(notice === null ? [] : [notice]),
    ...(added.length > 0 ? [addedText(added)] : []),
  ];
}

function addedText([first = '', ...others]: readonly string[]): string {
  if (others.length === 0) return t('New in the course: {first}.', { first });
  return t('New in the course: {count} exercises, starting with {first}.', {
    count: others.length + 1,
    first,
  });
}

function outdatedText(count: number): string {
  return t('Newer files: {count}. Run npx course update.', { count });
}
