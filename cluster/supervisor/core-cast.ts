import type { Exercise } from '../../exercises/index.ts';
import type {
  EntryFile,
  ModuleResponse,
  SourceLocation,
  Submission,
} from '../../grader/hosting.ts';
import { loadReferenceCode } from '../../grader/hosting.ts';
import { readCoreCode } from './core-code.ts';
import type { TakenFiles } from './taken-files.ts';

/** Whose files a cluster is made of. */
export interface CastRequest {
  /** The exercises that the cluster needs. */
  readonly exercises: readonly Exercise[];
  /** Those of them whose files are the learner's. */
  readonly own: readonly string[];
  readonly files: TakenFiles;
  /** The code of a Mistake that a goal plants. */
  readonly mistake?: string | undefined;
}

/** The files of a cluster's core, as its process asks for them. */
export interface CoreCast {
  /** The program that binds the parts together. */
  readonly stage: string;
  /** What it asks for by computed names. For a box that must get all files beforehand. */
  readonly parts?: readonly string[];
  readonly module: (from: string, specifier: string) => Promise<ModuleResponse>;
  /** Where in the learner's own lines a stack leads. */
  readonly place: (stack: string) => SourceLocation | null;
}

/** The name of the program that binds the parts together. No learner's file can have it: they end in `.ts`. */
export const stageFile = 'stage.js';

const stackChars = 16_384;

/** Reads every part. Throws SubmissionProblem for a learner's file that is no TypeScript. */
export async function castCore(
  core: string,
  { exercises, own, files, mistake }: CastRequest,
): Promise<CoreCast> {
  const parts = new Map<string, EntryFile>();
  const readers = new Map<string, Submission>();
  for (const exercise of exercises) {
    if (!own.includes(exercise.id)) {
      parts.set(exercise.id, await readReference(exercise));
      continue;
    }
    const { entry, submission } = await files.take(exercise);
    parts.set(exercise.id, entry);
    readers.set(entry.file, submission);
  }
  return {
    stage: makeStageCode(exercises, own, mistake),
    parts: [...parts.keys()],
    async module(from, specifier) {
      if (from === stageFile && (specifier === 'expressions' || specifier === 'yaml'))
        return { file: `${specifier}.js`, code: await readCoreCode(specifier) };
      if (from === stageFile)
        return specifier === 'core' ? { file: 'core.js', code: core } : parts.get(specifier)!;
      const reader = readers.get(from);
      if (!reader) return { refused: `${from} can import only course/kit` };
      const answer = await reader.importModule(from, specifier);
      // What several parts import is one module for all of them, and the first one has read it.
      if ('file' in answer && !readers.has(answer.file)) readers.set(answer.file, reader);
      return answer;
    },
    place: (stack) => findPlace(stack, new Set(readers.values())),
  };
}

async function readReference(exercise: Exercise): Promise<EntryFile> {
  return { file: `reference/${exercise.id}.js`, code: await loadReferenceCode(exercise) };
}

/** A stack can lead through the files of several parts. The first line counts. */
function findPlace(stack: string, submissions: ReadonlySet<Submission>): SourceLocation | null {
  for (const line of stack.slice(0, stackChars).split('\n'))
    for (const submission of submissions) {
      const place = submission.locate(line);
      if (place) return place;
    }
  return null;
}

/** A part that cannot be loaded is named. */
function makeStageCode(
  exercises: readonly Exercise[],
  own: readonly string[],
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
      loadExpressions: () => require('expressions').expressions,
      loadYaml: () => require('yaml').yaml,
    }, ${JSON.stringify(own)}, ${mistake}));`;
}
