import type { Exercise } from '../../exercises/index.ts';
import type {
  EntryFile,
  ModuleResponse,
  SourceLocation,
  Submission,
} from '../../grader/hosting.ts';
import { listFrames, loadReferenceCode } from '../../grader/hosting.ts';
import { readCoreCode } from './core-code.ts';
import type { LearnerFileCache } from './learner-file-cache.ts';

/** Selects the files that a cluster runs. */
export interface CoreBundleOptions {
  /** The exercises that the cluster needs. */
  readonly exercises: readonly Exercise[];
  /** The exercises that use the learner's file instead of the reference solution. */
  readonly learnerIds: readonly string[];
  /** The exercises whose calls can be recorded. Defaults to `learnerIds`. */
  readonly recordedIds?: readonly string[];
  readonly files: LearnerFileCache;
  /** The source code of a Mistake that a goal injects. */
  readonly mistake?: string | undefined;
}

/** The modules of a cluster's core, which its process loads on demand. */
export interface CoreBundle {
  /** The source of the entry module, which wires the parts together. */
  readonly entryCode: string;
  /**
   * The modules that the entry module requires by computed name, for sandboxes that need all files
   * up front.
   */
  readonly parts?: readonly string[];
  readonly importModule: (from: string, specifier: string) => Promise<ModuleResponse>;
  /** Maps a stack trace to a line in the learner's files. */
  readonly locate: (stack: string) => SourceLocation | null;
}

/**
 * The entry module's file name. It can't collide with a learner's file, because those end in `.ts`.
 */
export const entryFile = 'stage.js';

/**
 * Reads every part into a bundle. Throws SubmissionProblem if a learner's file isn't valid
 * TypeScript.
 */
export async function buildCoreBundle(
  core: string,
  { exercises, learnerIds, recordedIds = learnerIds, files, mistake }: CoreBundleOptions,
): Promise<CoreBundle> {
  const parts = new Map<string, EntryFile>();
  const readers = new Map<string, Submission>();
  for (const exercise of exercises) {
    if (!learnerIds.includes(exercise.id)) {
      parts.set(exercise.id, await readReference(exercise));
      continue;
    }
    const { entry, submission } = await files.load(exercise);
    parts.set(exercise.id, entry);
    readers.set(entry.file, submission);
  }
  return {
    entryCode: generateEntryCode(exercises, recordedIds, mistake),
    parts: [...parts.keys()],
    async importModule(from, specifier) {
      if (from === entryFile && (specifier === 'expressions' || specifier === 'yaml'))
        return { file: `${specifier}.js`, code: await readCoreCode(specifier) };
      if (from === entryFile)
        return specifier === 'core' ? { file: 'core.js', code: core } : parts.get(specifier)!;
      const reader = readers.get(from);
      if (!reader) return { rejected: `${from} can import only course/kit` };
      const response = await reader.importModule(from, specifier);
      // A file that several parts import is a single shared module, owned by the first part to read
      // it.
      if ('file' in response && !readers.has(response.file)) readers.set(response.file, reader);
      // An import of another part gets the version that passed that part's tests.
      const part =
        'file' in response && [...parts.values()].find(({ file }) => file === response.file);
      return part ? { file: part.file, code: part.code } : response;
    },
    locate: (stack) => locateInSubmissions(stack, new Set(readers.values())),
  };
}

async function readReference(exercise: Exercise): Promise<EntryFile> {
  return { file: `reference/${exercise.id}.js`, code: await loadReferenceCode(exercise) };
}

/** A stack may pass through several parts' files. The topmost frame wins. */
function locateInSubmissions(
  stack: string,
  submissions: ReadonlySet<Submission>,
): SourceLocation | null {
  for (const line of listFrames(stack)) {
    for (const submission of submissions) {
      const location = submission.locate(line);
      if (location) return location;
    }
  }
  return null;
}

/** Generates the entry module. If a part fails to load, the error names it. */
function generateEntryCode(
  exercises: readonly Exercise[],
  learnerIds: readonly string[],
  mistake = 'undefined',
): string {
  const ids = JSON.stringify(exercises.map(({ id }) => id));
  return `
    const { makeStage } = require('core');
    const parts = {};
    for (const id of ${ids})
      try { parts[id] = require(id); }
      catch (error) { error.message = id + ': ' + error.message; throw error; }
    Object.assign(exports, makeStage(parts, {
      loadCel: () => require('expressions').expressions,
      loadYaml: () => require('yaml').yaml,
    }, ${JSON.stringify(learnerIds)}, ${mistake}));`;
}
