import type { EntryFile } from '../boundary/session.ts';
import type { Submission } from '../engine/submission/submission.ts';

/** What a learner's box asks for while a simulation is played in it. */
export type BoxFiles = Pick<Submission, 'importModule' | 'locate'>;

/** A simulation with all of its parts, as files of one box. */
export interface OneBox {
  readonly entry: EntryFile;
  readonly files: BoxFiles;
}

/** What is put into the box. All codes are CommonJS. */
export interface OneBoxContents {
  /** The compiled simulation. */
  readonly simulation: string;
  /** The learner's parts by their exercises' ids, as `entry` of the submission gave them. */
  readonly own: ReadonlyMap<string, EntryFile>;
  /** All others, by id. */
  readonly references: ReadonlyMap<string, string>;
  readonly submission: Submission;
}

/** A name that no file of a learner's can have: they end in `.ts`. */
const stage = 'stage.js';

/**
 * Puts a simulation and everything that it needs into one box: the parts call each other there, and only its moments come out.
 * The box's entry exports `begin(seed)`.
 */
export function packOneBox({ simulation, own, references, submission }: OneBoxContents): OneBox {
  const ids = [...own.keys(), ...references.keys()];
  const parts = ids.map((id) => `${JSON.stringify(id)}: require(${JSON.stringify(id)})`).join(', ');
  const code = `
    const { simulation } = require('simulation');
    exports.begin = (seed) => {
      const parts = { ${parts} };
      return simulation.begin({}, seed, parts);
    };`;
  const files: BoxFiles = {
    async importModule(from, specifier) {
      if (from !== stage) return submission.importModule(from, specifier);
      if (specifier === 'simulation') return { file: 'simulation.js', code: simulation };
      const reference = references.get(specifier);
      return reference === undefined
        ? own.get(specifier)!
        : { file: `reference/${specifier}.js`, code: reference };
    },
    locate: (stack) => submission.locate(stack),
  };
  return { entry: { file: stage, code }, files };
}
