import { openStorage } from '../storage/index.ts';
import { loadCourseFolder } from './course-folder.ts';
import { connectButtons, showNotice } from './frame.ts';
import { workbenchMessages } from './wording.ts';

/** A startup failure. Unlike a storage problem, it isn't cleared by a successful save. */
let failure: string | null = null;

try {
  await openStorage((storageProblem) => showNotice(storageProblem ?? failure));
  connectButtons();
  await loadCourseFolder();
  const { launch } = await import('./launch.ts');
  await launch();
} catch (error) {
  console.error(error);
  failure = workbenchMessages.notStarted((error as Error).message);
  showNotice(failure);
}
