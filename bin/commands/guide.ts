import {
  listExercisesWithGuide,
  readCatalog,
  readGuide,
  readTextFile,
} from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { UsageError } from '../../platform/index.ts';
import { findExercise } from '../../presenter/index.ts';
import { joinItems, t } from '../../text/messages.ts';
import { getActiveLanguage } from '../choose-language.ts';
import { openSessionToRead } from '../session.ts';
import { findDefaultExercise } from '../status.ts';
import { printMarkdown } from './brief.ts';

/**
 * Prints an exercise's guide. Doesn't require a pass, so that a teacher can read it without a
 * workspace. Throws UsageError.
 */
export async function guide(
  name: string | undefined,
  options: { readonly answer?: boolean; readonly workspace?: string },
): Promise<void> {
  const catalog = readCatalog(courseRoot);
  const exercise = name
    ? findExercise(catalog, name)
    : await findDefaultExercise(await openSessionToRead(options.workspace));
  const preferredLanguage = getActiveLanguage();
  const content = readGuide(exercise, preferredLanguage);
  if (!content)
    throw new UsageError(
      t('{id} has no guide.', { id: exercise.id }),
      t('Exercises with a guide: {ids}.', { ids: joinItems(listExercisesWithGuide(catalog)) }),
    );
  const answerHint = t('To see the answer: `npx course guide {id} --answer`', { id: exercise.id });
  const text = `${content.text}\n${options.answer ? content.answer : answerHint}`;
  await printMarkdown({ ...readTextFile(exercise, 'guide', preferredLanguage), text });
}
