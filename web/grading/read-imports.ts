import type { ModuleFile, ModuleResponse, SandboxFiles } from '../../grader/browser.ts';
import type { Imports } from '../worker/protocol.ts';

const requireCall = /\brequire\((['"])(.*?)\1\)/g;

/**
 * Resolves a file's transitive imports in advance. A rejected import only becomes an error if the
 * code actually requires it.
 */
export async function readImports(entry: ModuleFile, files: SandboxFiles): Promise<Imports> {
  const imports: Record<string, Record<string, ModuleResponse>> = {};
  const queue = [entry];
  for (const { file, code } of queue) {
    if (file in imports) continue;
    imports[file] = {};
    for (const [, , specifier = ''] of code.matchAll(requireCall)) {
      if (specifier === 'course/kit') continue;
      const response = await files.importModule(file, specifier);
      imports[file][specifier] = response;
      if ('code' in response) queue.push(response);
    }
  }
  return imports;
}
