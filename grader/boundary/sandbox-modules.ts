import * as kitModule from 'course/kit';
import { passByValue } from './by-value/pass-by-value.ts';
import { Transfer } from './by-value/transfer.ts';
import { narrowExports } from './declared/narrow-exports.ts';
import { applyAndReword } from './errors.ts';
import type { ModuleFile, ModuleResponse, SandboxQuery } from './protocol.ts';
import type { CompiledFunction, RealmHost } from './realm/realm-host.ts';

type Exports = Record<string, unknown>;

/**
 * A plain copy is faster than the module namespace, which has a getter for each export. Without
 * `__esModule`, compiled code would give the kit a default export.
 */
function toModule(exported: Exports): Exports {
  return Object.freeze(Object.defineProperty({ ...exported }, '__esModule', { value: true }));
}

const courseKit = toModule(kitModule);

/** A solution gets its own copy of the kit's constants, because the course reads them too. */
function copyKit(): Exports {
  const entries = new Transfer('out', (live) => live).copy(Object.entries(courseKit));
  return toModule(Object.fromEntries(entries as [string, unknown][]));
}

type Compile = RealmHost['compile'];

/** Thrown when a learner's import can't be resolved or points outside the submission. */
class ImportError extends Error {
  override readonly name = 'ImportError';
}

/**
 * Creates a CommonJS loader for the learner's files. Each is compiled under its own file name, and
 * imported files are requested from the trusted side one at a time.
 */
export function createModuleLoader(
  query: (message: SandboxQuery) => unknown,
  compile: Compile,
): {
  load(file: ModuleFile): Exports;
} {
  const loaded = new Map<string, { exports: Exports }>();

  function load({ file, code, types }: ModuleFile): Exports {
    const exported = run(file, code, types ? copyKit() : courseKit);
    return types ? narrowExports(exported, types) : exported;
  }

  function run(file: string, code: string, kit: Exports): Exports {
    const cached = loaded.get(file);
    if (cached) return cached.exports;
    const module = { exports: {} as Exports };
    loaded.set(file, module);
    const requireFile = (specifier: unknown) => requireFrom(file, String(specifier), kit);
    applyAndReword(compileModule(code, file), undefined, [module.exports, requireFile, module]);
    return module.exports;
  }

  function compileModule(code: string, file: string): CompiledFunction {
    try {
      return compile(code, file, ['exports', 'require', 'module']);
    } catch {
      // esbuild renames a file's own `require` and `module`, but not its own `exports`.
      return compile(code, file, ['__exports', 'require', 'module']);
    }
  }

  function requireFrom(from: string, specifier: string, kit: Exports): unknown {
    if (specifier === 'course/kit') return kit;
    const response = query({ queryType: 'module', from, specifier }) as ModuleResponse;
    if ('rejected' in response) throw new ImportError(response.rejected);
    const exported = run(response.file, response.code, response.types ? copyKit() : kit);
    // Only an exercise's file has types, and only the course's code requires it with them. Their
    // calls stay inside this sandbox, so the channel doesn't copy the values.
    return response.types ? passByValue(exported, response.types) : exported;
  }

  return { load };
}
