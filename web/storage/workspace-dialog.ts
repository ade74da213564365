/// <reference lib="dom" />

import { markup } from '../../text/index.ts';
import { element } from '../frame/element.ts';
import { translate } from '../frame/translate.ts';
import { downloadWorkspace } from './download.ts';
import { listReplacedWorkspaces, replaceWorkspace } from './index.ts';
import { LoadError } from './load/load-error.ts';
import { type LoadedWorkspace, loadWorkspace } from './load/load-workspace.ts';
import { listFolder, listZip } from './load/sources.ts';
import { describeStorageRisk } from './persistence.ts';

const maxListedFiles = 5;

/**
 * Wires up the "Your work" dialog, and every `[data-open-workspace]` and `[data-download]` element,
 * including those added later. It needs `openStorage`, but works even if the course fails to start.
 */
export function connectWorkspaceDialog(): void {
  document.addEventListener('click', ({ target }) => {
    if ((target as Element).closest('[data-open-workspace]')) void openDialog();
    if ((target as Element).closest('[data-download]')) downloadWorkspace();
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
  element('workspace-risk').textContent = risk ?? translate('storage.persistent');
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
    progress === 'missing' && translate('storage.noProgress'),
    progress === 'as-downloaded' && translate('storage.downloadedProgress'),
    skipped.length > 0 && translate('storage.skipped', { files: listed.join(', ') }),
  ];
  element('load-question').innerHTML = markup`<p>${translate('storage.confirm', { name })}</p>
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
    }) => markup`<button type="button" aria-describedby="replaced-${replacedAt}">${translate('storage.restore')}</button>
<p id="replaced-${replacedAt}">${translate('storage.replacedAt', { date: dates.format(replacedAt) })}</p>`,
  );
  const section = element('replaced-workspaces');
  section.hidden = rows.length === 0;
  section.innerHTML =
    markup`<h3>${translate('storage.replacedHeading')}</h3><div class="workspace-actions">${rows}</div>`.text;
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
    error instanceof LoadError ? error : { code: 'unreadable', detail: error.message };
  const reason = translate(`storage.${code}`, { detail });
  element('load-error').textContent = translate('storage.loadFailed', { reason });
  element('load-error').scrollIntoView({ block: 'nearest' });
}
