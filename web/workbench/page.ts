import { type Markup, markup } from '../../text/index.ts';
import { contentsAddress, workbenchPath } from '../frame/addresses.ts';
import type { Page } from '../frame/layout.ts';
import type { SiteMessages } from '../frame/site-messages.ts';
import { installMarkup } from '../install/install-markup.ts';
import { workspaceDialogMarkup } from '../storage/workspace-dialog-markup.ts';
import { createStartGuard } from './start-guard.ts';

/** Builds the page where exercises are solved. Its script fills in the empty panes. */
export function workbenchPage(words: SiteMessages): Page {
  const closeButton = markup`<form method="dialog"><button autofocus>${words.translate('frame.close')}</button></form>`;
  return {
    address: workbenchPath,
    title: words.translate('frame.workbench'),
    description: words.translate('workbench.about'),
    bundle: 'workbench',
    messageSections: [
      'controls',
      'editor',
      'failure',
      'headline',
      'hints',
      'routes',
      'scene',
      'simulation',
      'storage',
      'summary',
      'tools',
      'types',
      'verdict',
      'workbench',
    ],
    inlineScript: createStartGuard(words),
    tools: markup`<button type="button" data-open-workspace>${words.translate('workbench.yourWork')}</button>
<button type="button" id="install" aria-label="${words.translate('install.heading')}">${words.translate('frame.install')}</button>`,
    body: (link, assets) => markup`<p id="notice" role="alert"></p>
<p id="message" role="alert"></p>
<main id="main">
  <div id="loading">
    <p class="loads">${words.translate('workbench.loads')}</p>
    <noscript><p>${words.translate('workbench.needsScripts')}</p></noscript>
    <p>${words.html('workbench.meanwhile', { contents: link(contentsAddress) })}</p>
  </div>
  ${exerciseMarkup(words)}
  <div id="page" class="pane" hidden></div>
</main>
<footer class="next-bar">
  <div id="milestone"></div>
  <a class="button" id="next" hidden></a>
</footer>
<dialog id="dialog" aria-labelledby="dialog-title">
  <header><h2 id="dialog-title"></h2>${closeButton}</header>
  <div id="dialog-body" class="text" tabindex="0"></div>
</dialog>
<dialog id="install-dialog" aria-labelledby="install-title">
  <header><h2 id="install-title">${words.translate('install.heading')}</h2>${closeButton}</header>
  ${installMarkup(words, link, assets)}
  <button type="button" data-download>${words.translate('workbench.downloadWorkspace')}</button>
</dialog>
${workspaceDialogMarkup(words)}`,
  };
}

function exerciseMarkup(words: SiteMessages): Markup {
  const label = (pane: string) => words.translate(`workbench.${pane}`);
  const button = (action: string) =>
    markup`<button type="button" data-action="${action}">${words.translate(`tools.${action}`)}</button>`;
  const tabs = ['task', 'code', 'cluster'].map(
    (pane) => markup`<button type="button" value="${pane}">${label(pane)}</button>`,
  );
  return markup`<div id="exercise" hidden>
  <div id="tabs">${tabs}</div>
  <section class="pane" id="task" aria-label="${label('task')}">
    <header id="task-header"></header>
    <div id="brief" class="text" tabindex="0"></div>
    <div id="hints"></div>
  </section>
  <section class="pane" id="code" aria-label="${label('code')}">
    <div class="bar"><b id="file-name"></b><span class="tools">${['types', 'changes', 'reset'].map(button)}<button type="button" id="widen" aria-pressed="false">${words.translate('tools.widen')}</button></span></div>
    <div id="editor"></div>
    <p class="editor-status"><span><span id="file-state"></span> <button type="button" id="storage-risk" data-open-workspace hidden>${words.translate('editor.atRisk')}</button></span><span class="running">${words.translate('editor.running')}</span><span class="escape">${words.translate('editor.escape')}</span><span id="types-state"></span></p>
    <div class="bar">
      <p id="headline" role="status"></p>
      <button type="button" id="run" aria-keyshortcuts="Control+S Meta+S" title="Ctrl+S / ⌘S">${words.translate('verdict.run')}</button>
    </div>
    <div id="verdict" role="group" aria-label="${words.translate('verdict.label')}" tabindex="0"></div>
  </section>
  <section class="pane" id="cluster" aria-label="${label('cluster')}"></section>
</div>`;
}
