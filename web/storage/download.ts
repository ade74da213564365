import { strToU8, type Zippable, zipSync } from 'fflate';
import { assetUrl } from '../frame/site-url.ts';
import { readWorkspaceWithDraft } from './crash-marker.ts';
import { hiddenFilesPath, serializeHiddenFiles } from './hidden-files.ts';
import { type WorkspaceSnapshot, workspacePath } from './workspace-files.ts';

const folder = workspacePath.slice(1);

/**
 * Downloads the workspace as `my-cluster.zip`. It's built from memory, so it works even if browser
 * storage doesn't.
 */
export async function downloadWorkspace(): Promise<void> {
  const files = readWorkspaceWithDraft();
  const link = document.createElement('a');
  const zip = zipWorkspace(files, await fetchKit());
  link.href = URL.createObjectURL(new Blob([zip], { type: 'application/zip' }));
  link.download = `${folder}.zip`;
  link.click();
}

/** Browsers may block a download that starts long after the click. */
const kitTimeoutMs = 3000;

/**
 * Fetches the kit's code, which only Node and vitest need. Saving the learner's work matters more,
 * so a failure returns undefined. The installed course then adds the file.
 */
async function fetchKit(): Promise<string | undefined> {
  try {
    const signal = AbortSignal.timeout(kitTimeoutMs);
    const response = await fetch(assetUrl('workspace-kit.json'), { signal });
    return response.ok ? await response.json() : undefined;
  } catch {
    return undefined;
  }
}

/** Builds the archive that a learner downloads. */
export function zipWorkspace(workspace: WorkspaceSnapshot, kit?: string): Uint8Array<ArrayBuffer> {
  const files = new Map(workspace).set(hiddenFilesPath, serializeHiddenFiles(workspace));
  if (kit) files.set('.course-bin/kit.mjs', kit);
  const entries: Zippable = {};
  for (const [path, text] of files) {
    const mode = text.startsWith('#!') ? 0o100755 : 0o100644;
    entries[`${folder}/${path}`] = [strToU8(text), { os: 3, attrs: mode << 16 }];
  }
  return zipSync(entries) as Uint8Array<ArrayBuffer>;
}
