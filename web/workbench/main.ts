import { t } from '../../text/messages.ts';
import { element } from '../frame/element.ts';
import { connectInstall } from '../install/connect-install.ts';
import { openStorage } from '../storage/index.ts';
import { connectWorkspaceDialog } from '../storage/workspace-dialog.ts';
import { loadCourseFolder } from './course-folder.ts';

/** A startup failure. Unlike a storage problem, it isn't cleared by a successful save. */
let failure: string | null = null;

function showNotice(text: string | null, takeOver?: () => void): void {
  const notice = element('notice');
  const hadFocus = notice.matches(':focus-within');
  notice.textContent = text;
  if (!takeOver) return;
  const button = document.createElement('button');
  Object.assign(button, { textContent: t('Use it here'), className: 'primary', onclick: takeOver });
  notice.append(' ', button);
  if (hadFocus) button.focus();
}

try {
  connectInstall();
  element('install').onclick = () => element<HTMLDialogElement>('install-dialog').showModal();
  await openStorage((text, takeOver) => showNotice(text ?? failure, takeOver));
  // This comes first, so that work can be downloaded even if the course fails to start.
  connectWorkspaceDialog();
  await loadCourseFolder();
  const { launch } = await import('./launch.ts');
  await launch();
} catch (error) {
  console.error(error);
  failure = t(
    'The course could not start. Reload the page, holding Shift if the site was just updated. Your work is safe. Cause: {reason}',
    { reason: (error as Error).message },
  );
  showNotice(failure);
}
