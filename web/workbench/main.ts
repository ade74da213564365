import { t } from '../../text/messages.ts';
import { element } from '../frame/element.ts';
import { connectInstall } from '../install/connect-install.ts';
import { openStorage } from '../storage/index.ts';
import { connectWorkspaceDialog } from '../storage/workspace-dialog.ts';
import { loadCourseFolder } from './course-folder.ts';

/** A startup failure. Unlike a storage problem, it isn't cleared by a successful save. */
let failure: string | null = null;

/** Asks the tab that holds the workspace to hand it over. Only set while this one is waiting. */
let requestHandover: (() => void) | undefined;

function showNotice(text: string | null, takeOver?: () => void): void {
  requestHandover = takeOver;
  const notice = element('notice');
  const hadFocus = notice.matches(':focus-within');
  notice.textContent = text;
  if (!takeOver) return;
  const button = document.createElement('button');
  Object.assign(button, { textContent: t('Use it here'), className: 'primary', onclick: takeOver });
  notice.append(' ', button);
  if (hadFocus) button.focus();
}

/**
 * Remembers a click on a button that needs the workspace, and asks for the workspace if another tab
 * has it. Returns a function that repeats the click.
 */
function deferWorkspaceClicks(): () => void {
  let clicked: HTMLElement | undefined;
  const defer = ({ target }: MouseEvent) => {
    const button = (target as Element).closest<HTMLElement>(
      '[data-open-workspace], [data-download]',
    );
    if (!button) return;
    clicked = button;
    requestHandover?.();
  };
  document.addEventListener('click', defer);
  return () => {
    document.removeEventListener('click', defer);
    clicked?.click();
  };
}

try {
  connectInstall();
  element('install').onclick = () => element<HTMLDialogElement>('install-dialog').showModal();
  const repeatClick = deferWorkspaceClicks();
  await openStorage((text, takeOver) => showNotice(text ?? failure, takeOver));
  // This comes first, so that work can be downloaded even if the course fails to start.
  connectWorkspaceDialog();
  repeatClick();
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
