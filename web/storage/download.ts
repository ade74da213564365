import { strToU8, type Zippable, zipSync } from 'fflate';
import { readWorkspace, workspacePath } from './workspace-files.ts';

const folder = workspacePath.slice(1);

/**
 * Downloads the workspace as `my-cluster.zip`. It's built from memory, so it works even if browser
 * storage doesn't.
 */
export function downloadWorkspace(): void {
  const link = document.createElement('a');
  const zip = zipWorkspace() as Uint8Array<ArrayBuffer>;
  link.href = URL.createObjectURL(new Blob([zip], { type: 'application/zip' }));
  link.download = `${folder}.zip`;
  link.click();
}

function zipWorkspace(): Uint8Array {
  const entries: Zippable = {};
  for (const [path, text] of readWorkspace()) {
    const mode = text.startsWith('#!') ? 0o100755 : 0o100644;
    entries[`${folder}/${path}`] = [strToU8(text), { os: 3, attrs: mode << 16 }];
  }
  return zipSync(entries);
}
