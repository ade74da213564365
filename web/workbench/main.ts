import { element } from '../frame/element.ts';
import { translate } from '../frame/translate.ts';
import { connectInstall } from '../install/connect-install.ts';
import { openStorage } from '../storage/index.ts';
import { connectWorkspaceDialog } from '../storage/workspace-dialog.ts';
import { loadCourseFolder } from './course-folder.ts';

/** A startup failure. Unlike a storage problem, it isn't cleared by a successful save. */
let failure: string | null = null;

function showNotice(text: string | null): void {
  element('notice').textContent = text;
}

try {
  connectInstall();
  element('install').onclick = () => element<HTMLDialogElement>('install-dialog').showModal();
  await openStorage((storageProblem) => showNotice(storageProblem ?? failure));
  // This comes first, so that work can be downloaded even if the course fails to start.
  connectWorkspaceDialog();
  await loadCourseFolder();
  const { launch } = await import('./launch.ts');
  await launch();
} catch (error) {
  console.error(error);
  failure = translate('workbench.notStarted', { reason: (error as Error).message });
  showNotice(failure);
}
