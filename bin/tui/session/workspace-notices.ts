import { plural, t } from '../../../text/messages.ts';
import type { WorkspacePort } from '../ports.ts';

/** Returns the notices about the workspace to show at startup, most important first. */
export function getWorkspaceNotices(workspace: WorkspacePort): string[] {
  const [notice, added, outdated] = [workspace.notice(), workspace.added(), workspace.outdated()];
  return [
    ...(notice === null ? [] : [notice]),
    ...(added.length > 0 ? [addedText(added)] : []),
    ...(outdated.length > 0 ? [outdatedText(outdated.length)] : []),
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
  return plural(
    'A newer stub is available. Run npx course update; it keeps your edits.',
    '{count} newer stubs are available. Run npx course update; it keeps your edits.',
    count,
  );
}
