import { strToU8, type Zippable, zipSync } from 'fflate';
import { readWorkspaceWithDraft } from './crash-marker.ts';
import { hiddenFilesPath, serializeHiddenFiles } from './hidden-files.ts';
import { type WorkspaceSnapshot, workspacePath } from './workspace-files.ts';

const folder = workspacePath.slice(1);

/**
 * Downloads the workspace as `my-cluster.zip`. It's built from memory, so it works even if browser
 * storage doesn't.
 */
export function downloadWorkspace(): void {
  const link = document.createElement('a');
  const zip = zipWorkspace(readWorkspaceWithDraft());
  link.href = URL.createObjectURL(new Blob([zip], { type: 'application/zip' }));
  link.download = `${folder}.zip`;
  link.click();
}

/** Builds the archive that a learner downloads. */
export function zipWorkspace(workspace: WorkspaceSnapshot): Uint8Array<ArrayBuffer> {
  const files = new Map(workspace).set(hiddenFilesPath, serializeHiddenFiles(workspace));
  const entries: Zippable = {};
  for (const [path, text] of files) {
    const mode = text.startsWith('#!') ? 0o100755 : 0o100644;
    entries[`${folder}/${path}`] = [strToU8(text), { os: 3, attrs: mode << 16 }];
  }
  return zipSync(entries) as Uint8Array<ArrayBuffer>;
}
