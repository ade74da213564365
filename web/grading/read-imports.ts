import type { ModuleFile, ModuleResponse, SandboxFiles } from '../../grader/browser.ts';
import type { Imports } from '../worker/protocol.ts';

const requireCall = /\brequire\((['"])([^'"\n]*)\1\)/g;

/** All that a file can import, directly or not. What is refused only counts when the code really asks for it. */
export async function readImports(entry: ModuleFile, files: SandboxFiles): Promise<Imports> {
  const imports: Record<string, Record<string, ModuleResponse>> = {};
  const waiting = [entry];
  for (const { file, code } of waiting) {
    if (file in imports) continue;
    imports[file] = {};
    for (const [, , specifier = ''] of code.matchAll(requireCall)) {
      if (specifier === 'course/kit') continue;
      const answer = await files.importModule(file, specifier);
      imports[file][specifier] = answer;
      if ('code' in answer) waiting.push(answer);
    }
  }
  return imports;
}
