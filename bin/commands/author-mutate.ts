import { type Exercise, readCatalog } from '../../exercises/index.ts';
import { courseRoot, mutateAccepted, mutateExercise, scoreThresholds } from '../../grader/index.ts';
import { countNoun } from '../../text/words.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { findExercise } from '../find-exercise.ts';
import { needsClone } from './needs-clone.ts';

/** Measures how many machine-made mistakes each suite notices; names the survivors. */
export async function authorMutate(
  ids: readonly string[],
  { accepted = false }: { readonly accepted?: boolean },
): Promise<ExitCode> {
  needsClone();
  const catalog = readCatalog(courseRoot);
  const chosen = ids.length > 0 ? ids.map((id) => findExercise(catalog, id)) : catalog;
  return accepted ? mutateSolutions(chosen) : mutateReferences(chosen);
}

async function mutateReferences(chosen: readonly Exercise[]): Promise<ExitCode> {
  let code: ExitCode = exitCode.done;
  for (const exercise of chosen) {
    const score = await mutateExercise(exercise, showProgress(exercise.id));
    if (score.score < scoreThresholds.minScore) code = exitCode.notPassed;
    const survivors = score.survivors
      .map((survivor) => `    grader/answer-keys/${exercise.id}/reference.ts:${survivor}\n`)
      .join('');
    process.stdout.write(
      `${exercise.id}: ${score.score}% (${score.killed} of ${score.all} killed, ${score.equivalent} equivalent)\n${survivors}`,
    );
  }
  return code;
}

/** Names what no test notices in accepted solutions, in the words of judged.json. */
async function mutateSolutions(chosen: readonly Exercise[]): Promise<ExitCode> {
  let code: ExitCode = exitCode.done;
  for (const exercise of chosen) {
    const survivors = await mutateAccepted(exercise, showProgress(exercise.id));
    if (survivors.length > 0) code = exitCode.notPassed;
    process.stdout.write(`${exercise.id}: ${countNoun(survivors.length, 'survivor')} to review\n`);
    for (const { file, line, name } of survivors)
      process.stdout.write(`    ${file}:${line}  ${JSON.stringify(name)}\n`);
  }
  return code;
}

/** A counter on a terminal, nothing elsewhere. */
function showProgress(id: string): (done: number, all: number) => void {
  if (!process.stderr.isTTY) return () => {};
  return (done, all) =>
    void process.stderr.write(`\r${id}: ${done} of ${all}${done === all ? '\n' : ''}`);
}
