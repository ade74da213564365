import type { EntryFile } from '../boundary/session.ts';
import type { Submission } from '../engine/submission/submission.ts';

/** Serves a sandbox's imports and maps its stack traces to the learner's files. */
export type SandboxFiles = Pick<Submission, 'importModule' | 'locate'>;

/** The code for one sandbox: its entry file and everything that it can import. */
export interface SandboxCode {
  readonly entry: EntryFile;
  readonly files: SandboxFiles;
}

/** The contents of a shared sandbox. All code is CommonJS. */
export interface SharedSandboxContents {
  /** The compiled simulation. */
  readonly simulation: string;
  /** The learner's compiled files, by exercise id. */
  readonly learnerFiles: ReadonlyMap<string, EntryFile>;
  /** The reference solutions for the remaining exercises, by exercise id. */
  readonly references: ReadonlyMap<string, string>;
  readonly submission: Submission;
}

/**
 * The name of the generated entry module. It can't collide with a learner's file, because those end
 * in `.ts`.
 */
const entryFile = 'stage.js';

/**
 * Packs a simulation and all its parts into one sandbox. A part is one exercise's module: the
 * learner's file or the reference solution. The parts call each other directly, so only the
 * simulation's frames (a snapshot to display per step) leave the sandbox. The entry file exports
 * `begin(seed)` and `translate(catalogJson)`, which sets the global that text/messages.ts reads.
 */
export function packSharedSandbox({
  simulation,
  learnerFiles,
  references,
  submission,
}: SharedSandboxContents): SandboxCode {
  const ids = [...learnerFiles.keys(), ...references.keys()];
  const parts = ids.map((id) => `${JSON.stringify(id)}: require(${JSON.stringify(id)})`).join(', ');
  const code = `
    const { simulation } = require('simulation');
    exports.translate = (catalogJson) => {
      globalThis.courseMessages = JSON.parse(catalogJson);
    };
    exports.begin = (seed) => {
      const parts = { ${parts} };
      return simulation.begin({}, seed, parts);
    };`;
  const files: SandboxFiles = {
    async importModule(from, specifier) {
      if (from !== entryFile) return submission.importModule(from, specifier);
      if (specifier === 'simulation') return { file: 'simulation.js', code: simulation };
      const reference = references.get(specifier);
      return reference === undefined
        ? learnerFiles.get(specifier)!
        : { file: `reference/${specifier}.js`, code: reference };
    },
    locate: (stack) => submission.locate(stack),
  };
  return { entry: { file: entryFile, code }, files };
}
