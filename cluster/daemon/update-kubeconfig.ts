import { formatKubeconfig } from '../servers/certificates/kubeconfig.ts';
import { replaceFile } from '../supervisor/store/replace-file.ts';
import type { ClusterFolder, ClusterSettings } from './cluster-folder.ts';

/**
 * Points the kubeconfig at the cluster on this port, preserving the user's edits. A file that can't
 * be parsed is saved as `kubeconfig.damaged`.
 */
export async function updateKubeconfig(
  folder: ClusterFolder,
  settings: ClusterSettings,
  port: number,
): Promise<void> {
  const generated = formatKubeconfig({ ...settings, port });
  const path = folder.kubeconfig;
  const existing = folder.readKubeconfig();
  if (existing === undefined) return replaceFile(path, generated);
  if (existing === generated) return;
  // Imported lazily, because most starts don't need the YAML parser.
  const { mergeKubeconfig } = await import('../servers/certificates/merge-kubeconfig.ts');
  const merged = mergeKubeconfig(existing, generated);
  if (merged === undefined) replaceFile(`${path}.damaged`, existing);
  replaceFile(path, merged ?? generated);
}
