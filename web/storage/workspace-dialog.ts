/// <reference lib="dom" />

import { version } from '../../package.json';
import { markup } from '../../text/index.ts';
import { msg, t } from '../../text/messages.ts';
import { element } from '../frame/element.ts';
import { downloadWorkspace } from './download.ts';
import { listReplacedWorkspaces, replaceWorkspace } from './index.ts';
import { LoadError } from './load/load-error.ts';
import { type LoadedWorkspace, loadWorkspace } from './load/load-workspace.ts';
import { listFolder, listZip } from './load/sources.ts';
import { describeStorageRisk } from './persistence.ts';

const loadErrors = {
  notZip: msg(
    "That file isn't a zip archive, or it's damaged or incomplete. Choose the my-cluster.zip that you downloaded.",
  ),
  notWorkspace: msg(
    "There's no workspace in there. Choose my-cluster.zip or the my-cluster folder.",
  ),
  severalWorkspaces: msg(
    "There's more than one workspace in there ({detail}). Choose just one of those folders.",
  ),
  newerVersion: msg(
    'That workspace comes from a newer version of the course ({detail}) than this site ({version}). Open it with that version.',
  ),
  tooLarge: msg(
    "That's too large to be a workspace. Choose just the my-cluster folder, and move any unrelated files out of it.",
  ),
  invalidPath: msg(
    'That archive contains an invalid path ({detail}). Zip the my-cluster folder again.',
  ),
  unreadable: msg("The browser couldn't read those files ({detail}). Try choosing them again."),
  notStored: msg(
    "This browser couldn't store the workspace, because its storage is full or blocked.",
  ),
};

const maxListedFiles = 5;

/**
 * Wires up the "Your work" dialog, and every `[data-open-workspace]` and `[data-download]` element,
 * including those added later. It needs `openStorage`, but works even if the course fails to start.
 */
export function connectWorkspaceDialog(): void {
  document.addEventListener('click', ({ target }) => {
    if ((target as Element).closest('[data-open-workspace]')) void openDialog();
    if ((target as Element).closest('[data-download]')) void downloadWorkspace();
  });
  connectPicker('zip', async ([zip]) =>
    confirmLoad(zip!.name, await loadWorkspace(await listZip(zip!))),
  );
  connectPicker('folder', async (files) => {
    const workspace = await loadWorkspace(listFolder(files));
    confirmLoad(files[0]!.webkitRelativePath.split('/')[0]!, workspace);
  });
  element('cancel-load').onclick = () => {
    showView('overview');
    element('load-zip').focus();
  };
}

async function openDialog(): Promise<void> {
  const risk = await describeStorageRisk();
  element('workspace-risk').textContent =
    risk ?? t('This browser has agreed not to delete your work on its own.');
  element('workspace-risk').classList.toggle('workspace-warning', risk !== null);
  await showReplacedWorkspaces();
  showView('overview');
  element<HTMLDialogElement>('workspace-dialog').showModal();
}

function connectPicker(kind: 'zip' | 'folder', onPick: (files: File[]) => Promise<void>): void {
  const input = element<HTMLInputElement>(`${kind}-input`);
  element(`load-${kind}`).onclick = () => input.click();
  input.onchange = async () => {
    await onPick([...input.files!]).catch(showError);
    // Otherwise, picking the same file again wouldn't count as a change.
    input.value = '';
  };
}

function confirmLoad(name: string, { files, progress, skipped }: LoadedWorkspace): void {
  const listed =
    skipped.length > maxListedFiles ? [...skipped.slice(0, maxListedFiles), '…'] : skipped;
  const warnings = [
    progress === 'missing' &&
      t(
        "Only your code will be loaded, because no progress was found. It's kept in the hidden .course and .course-progress folders, which some browsers skip. If you chose a folder, zip it and load the zip file instead.",
      ),
    progress === 'as-downloaded' &&
      t(
        "Your progress will be as it was when you downloaded this workspace. If you've used it with the installed course since then, zip the folder and load the zip file instead.",
      ),
    skipped.length > 0 &&
      t("These files will be left out because they're too large or aren't text: {files}", {
        files: listed.join(', '),
      }),
  ];
  element('load-question').innerHTML =
    markup`<p>${t('Replace the work in this browser with “{name}”? Your current work will be kept, and you can restore it here.', { name })}</p>
${warnings.map((warning) => warning && markup`<p class="workspace-warning">${warning}</p>`)}`.text;
  element('confirm-load').onclick = () => replaceWorkspace({ files }).catch(showError);
  showView('confirmation');
  element('cancel-load').focus();
}

async function showReplacedWorkspaces(): Promise<void> {
  const workspaces = await listReplacedWorkspaces();
  const dates = new Intl.DateTimeFormat(document.documentElement.lang, {
    dateStyle: 'medium',
    timeStyle: 'short',
  });
  const rows = workspaces.map(
    ({
      replacedAt,
    }) => markup`<button type="button" aria-describedby="replaced-${replacedAt}">${t('Restore')}</button>
<p id="replaced-${replacedAt}">${t('Replaced on {date}', { date: dates.format(replacedAt) })}</p>`,
  );
  const section = element('replaced-workspaces');
  section.hidden = rows.length === 0;
  section.innerHTML =
    markup`<h3>${t('Earlier work')}</h3><div class="workspace-actions">${rows}</div>`.text;
  section.querySelectorAll('button').forEach((button, index) => {
    button.onclick = () => replaceWorkspace(workspaces[index]!).catch(showError);
  });
}

function showView(view: 'overview' | 'confirmation'): void {
  element('workspace-overview').hidden = view !== 'overview';
  element('load-confirmation').hidden = view !== 'confirmation';
  element('load-error').textContent = '';
}

function showError(error: Error): void {
  const { code, detail } =
    error instanceof LoadError ? error : { code: 'unreadable' as const, detail: error.message };
  const reason = t(loadErrors[code], { detail, version });
  element('load-error').textContent = t('{reason} Your work has not changed.', { reason });
  element('load-error').scrollIntoView({ block: 'nearest' });
}
