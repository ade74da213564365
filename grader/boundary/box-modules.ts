import * as kitModule from 'course/kit';
import { narrowExports } from './declared/narrow-exports.ts';
import type { ModuleAnswer, ModuleFile, Question } from './protocol.ts';
import type { Outside } from './realm/outside.ts';

type Exports = Record<string, unknown>;

/** A module gives each of its parts by a getter; an object is quicker. */
const kit = Object.freeze({ ...kitModule });

type Compile = Outside['compile'];

/** A learner's import that leads nowhere or out of the submission. */
class ImportError extends Error {
  override readonly name = 'ImportError';
}

/** The learner's modules: CommonJS code compiled under its own file name; other files are asked for one by one. */
export function boxModules(
  ask: (question: Question) => unknown,
  compile: Compile,
): {
  load(file: ModuleFile): Exports;
} {
  const loaded = new Map<string, { exports: Exports }>();

  function load({ file, code, types }: ModuleFile): Exports {
    const exported = run(file, code);
    return types ? narrowExports(exported, types) : exported;
  }

  function run(file: string, code: string): Exports {
    const known = loaded.get(file);
    if (known) return known.exports;
    const module = { exports: {} as Exports };
    loaded.set(file, module);
    const body = compile(code, file, ['exports', 'require', 'module']);
    body.call(
      module.exports,
      module.exports,
      (specifier: unknown) => requireFrom(file, String(specifier)),
      module,
    );
    return module.exports;
  }

  function requireFrom(from: string, specifier: string): unknown {
    if (specifier === 'course/kit') return kit;
    const answer = ask({ ask: 'module', from, specifier }) as ModuleAnswer;
    if ('refused' in answer) throw new ImportError(answer.refused);
    return load(answer);
  }

  return { load };
}
