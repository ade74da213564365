import {
  listExercisesWithGuide,
  readCatalog,
  readGuide,
  readTextFile,
} from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { UsageError } from '../../platform/index.ts';
import { getCurrentLanguage } from '../choose-language.ts';
import { findExercise } from '../find-exercise.ts';
import { printMarkdown } from './brief.ts';

/** Prints an exercise's guide. It asks for no pass, so that a teacher can read it without a workspace. Throws UsageError. */
export async function guide(name: string, options: { readonly answer?: boolean }): Promise<void> {
  const catalog = readCatalog(courseRoot);
  const exercise = findExercise(catalog, name);
  const wanted = getCurrentLanguage();
  const found = readGuide(exercise, wanted);
  if (!found)
    throw new UsageError(
      `${exercise.id} has no guide.`,
      `Exercises with a guide: ${listExercisesWithGuide(catalog).join(', ')}.`,
    );
  const offer = `To see the answer: \`npx course guide ${exercise.id} --answer\``;
  const { language } = readTextFile(exercise, 'guide', wanted);
  await printMarkdown(`${found.text}\n${options.answer ? found.answer : offer}`, language);
}
