import { existsSync, readFileSync, renameSync } from 'node:fs';
import { writeKubeconfig } from '../servers/certificates/kubeconfig.ts';
import { replaceFile } from '../supervisor/store/replace-file.ts';
import type { ClusterFolder, ClusterSettings } from './cluster-folder.ts';

/** Makes the kubeconfig lead to the cluster at this port. What people have set in it stays. One that cannot be read is put aside. */
export async function keepKubeconfig(
  { kubeconfig: path }: ClusterFolder,
  settings: ClusterSettings,
  port: number,
): Promise<void> {
  const fresh = writeKubeconfig({ ...settings, port });
  const kept = existsSync(path) ? readFileSync(path, 'utf8') : undefined;
  if (kept === undefined) return replaceFile(path, fresh);
  if (kept === fresh) return;
  // Few starts need a reader of YAML.
  const { mergeKubeconfig } = await import('../servers/certificates/merge-kubeconfig.ts');
  const merged = mergeKubeconfig(kept, fresh);
  if (merged === undefined) renameSync(path, `${path}.damaged`);
  replaceFile(path, merged ?? fresh);
}
