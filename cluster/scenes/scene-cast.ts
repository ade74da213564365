import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { publicFiles, readCatalog } from '../../exercises/index.ts';
import { loadReferenceCode, transformLearnerFile } from '../../grader/hosting.ts';
import { courseRoot } from '../../grader/index.ts';
import { type CoreCast, castCore, stageFile } from '../supervisor/core-cast.ts';
import { readCoreCode } from '../supervisor/core-code.ts';
import { TakenFiles } from '../supervisor/taken-files.ts';
import { type Prompted, prompt, prompterModule } from './stand-in.ts';

/** Where the reference takes the place of the learner's code. */
export type StandingIn = 'none' | 'unwritten' | 'all';

/** The files of a scene's box. */
export interface PromptedCast
  extends CoreCast,
    Pick<Prompted, 'standIns' | 'isUnwritten' | 'firstTask'> {}

const unprompted = { standIns: new Map(), isUnwritten: false, firstTask: '' };

/** The exercises `ids` for a box. Those of `own` have a tap, and are the files of the workspace `root`. Throws SubmissionProblem. */
export async function castScene(
  root: string,
  ids: readonly string[],
  own: readonly string[],
  standing: StandingIn,
): Promise<PromptedCast> {
  const exercises = readCatalog(courseRoot).filter(({ id }) => ids.includes(id));
  const [core, files] = [await readCoreCode(), new TakenFiles(root)];
  const cast = await castCore(core, { exercises, own, files });
  if (standing === 'none') return { ...cast, ...unprompted };
  if (standing === 'all') {
    const { module, place } = await castCore(core, { exercises, own: [], files });
    return { ...cast, module, place, ...unprompted };
  }
  const exercise = exercises.find(({ id }) => id === own[0])!;
  const { entry } = await files.take(exercise);
  const source = readFileSync(join(exercise.dir, publicFiles.stub), 'utf8');
  const prompted = prompt({
    own: entry.code,
    reference: await loadReferenceCode(exercise),
    stub: (await transformLearnerFile(exercise.file, source)).code,
    source,
  });
  const prompter = `require(${JSON.stringify(prompterModule)})`;
  const part = `module.exports = { ...require('own'), stoodIn: ${prompter}.stoodIn };`;
  return {
    ...cast,
    standIns: prompted.standIns,
    isUnwritten: prompted.isUnwritten,
    firstTask: prompted.firstTask,
    place: (stack) =>
      cast.place(
        stack.replace(/([^\s(]+):(\d+):(\d+)/g, (frame, file, line, column) =>
          file === entry.file ? `${file}:${line}:${prompted.columnBefore(+line, +column)}` : frame,
        ),
      ),
    stage: `${cast.stage}
      const { exchange } = exports;
      exports.exchange = (text) => (${prompter}.rest(), exchange(text));`,
    async module(from, specifier) {
      if (specifier === prompterModule) return { file: 'prompter.js', code: prompted.prompter };
      if (from === stageFile && specifier === exercise.id) return { file: 'part.js', code: part };
      if (from === 'part.js') return { ...entry, code: prompted.own };
      return cast.module(from, specifier);
    },
  };
}
