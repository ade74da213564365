import { type Markup, markup } from '../../text/index.ts';
import type { SiteMessages } from '../frame/site-messages.ts';

/** Renders the dialog for downloading and loading a workspace. workspace-dialog.ts wires it up. */
export function workspaceDialogMarkup(words: SiteMessages): Markup {
  return markup`<dialog id="workspace-dialog" aria-labelledby="workspace-heading">
<header>
  <h2 id="workspace-heading">${words.translate('storage.heading')}</h2>
  <form method="dialog"><button>${words.translate('frame.close')}</button></form>
</header>
<div id="workspace-overview">
  <p>${words.translate('storage.location')}</p>
  <p id="workspace-risk"></p>
  <div class="workspace-actions">
    <button type="button" class="primary" id="download" data-download autofocus>${words.translate('storage.download')}</button>
    <p>${words.html('storage.aboutDownload')}</p>
    <button type="button" id="load-zip">${words.translate('storage.loadZip')}</button>
    <p>${words.translate('storage.aboutLoadZip')}</p>
    <button type="button" id="load-folder">${words.translate('storage.loadFolder')}</button>
    <p>${words.translate('storage.aboutLoadFolder')}</p>
  </div>
  <input type="file" id="zip-input" accept=".zip,application/zip" hidden>
  <input type="file" id="folder-input" webkitdirectory hidden>
  <div id="replaced-workspaces"></div>
</div>
<div id="load-confirmation" hidden>
  <div id="load-question"></div>
  <footer>
    <button type="button" id="cancel-load" aria-describedby="load-question">${words.translate('storage.cancel')}</button>
    <button type="button" class="primary" id="confirm-load">${words.translate('storage.replace')}</button>
  </footer>
</div>
<p id="load-error" role="alert"></p>
</dialog>`;
}
