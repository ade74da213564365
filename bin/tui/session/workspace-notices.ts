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

function addedText([first, ...others]: readonly string[]): string {
  if (others.length === 0) return `New in the course: ${first}.`;
  return `New in the course: ${others.length + 1} exercises, starting with ${first}.`;
}

function outdatedText(count: number): string {
  const stubs = count === 1 ? 'A newer stub is' : `${count} newer stubs are`;
  return `${stubs} available. Run npx course update; it keeps your edits.`;
}
