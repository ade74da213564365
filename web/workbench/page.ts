import { markup, originalLanguage } from '../../text/index.ts';
import { contentsAddress, installAddress, workbenchPath } from '../frame/addresses.ts';
import type { Page } from '../frame/layout.ts';
import type { SiteMessages } from '../frame/site-messages.ts';
import { installMarkup } from '../install/install-markup.ts';
import { startGuard } from './start-guard.ts';

/**
 * Builds the workbench page, where exercises are solved in the browser, with the terminal UI next
 * to an editor.
 */
export function workbenchPage(words: SiteMessages): Page {
  // Messages from the course itself are always in English.
  const english = words.langAttribute(originalLanguage);
  return {
    address: workbenchPath,
    title: words.translate('frame.workbench'),
    description: words.translate('workbench.about'),
    bundle: 'workbench',
    messageSections: ['controls'],
    inlineScript: startGuard,
    tools: markup`<button type="button" id="download" aria-label="${words.translate('workbench.downloadWorkspace')}" disabled>${words.translate('workbench.download')}</button>
<button type="button" id="install" aria-label="${words.translate('install.heading')}">${words.translate('frame.install')}</button>`,
    body: (link, assets) => markup`<p id="notice"${english} role="alert"></p>
<p id="lost" role="alert" hidden><span id="lost-address"${english}></span> ${words.html('workbench.closest')}</p>
<main id="main" data-pane="task">
  <h1 class="visually-hidden">${words.translate('frame.workbench')}</h1>
  <section class="pane" id="task" aria-label="${words.translate('workbench.task')}">
    <div id="terminal"><div id="loading">
      <p class="loads">${words.translate('workbench.loads')}</p>
      <noscript><p>${words.translate('workbench.needsScripts')}</p></noscript>
      <p>${words.html('workbench.meanwhile', { contents: link(contentsAddress) })}</p>
    </div></div>
    <div class="visually-hidden">
      <h2>${words.translate('workbench.asText')}</h2>
      <div id="screen-text"></div>
      <p id="news" aria-live="polite"></p>
    </div>
  </section>
  <section class="pane" id="welcome" aria-label="${words.translate('workbench.welcome')}">
    <div>
      <h2>${words.translate('workbench.appearsHere')}</h2>
      <p>${words.translate('workbench.aboutEditor')}</p>
      <p>${words.translate('workbench.aboutStorage')}</p>
      <p>${words.html('workbench.aboutInstalled', { install: link(installAddress) })}</p>
    </div>
  </section>
  <section class="pane" id="file" aria-label="${words.translate('workbench.editor')}" hidden>
    <p class="bar"><span id="file-name"></span><span id="file-state"></span></p>
    <div id="editor"></div>
    <p class="bar">
      <span>${words.html('workbench.editorKeys')}</span>
      <span id="types-state"></span>
    </p>
  </section>
</main>
<footer class="strip">
  <span class="tabs">
    <button type="button" id="show-task" aria-pressed="true">${words.translate('workbench.task')}</button><button type="button" id="show-code" aria-pressed="false">${words.translate('workbench.code')}</button>
  </span>
  <p class="keys">${words.html('workbench.paneKeys')}</p>
  <p id="verdict"${english} role="status"></p>
  <a class="button" id="lesson-page" hidden>${words.translate('workbench.asPage')}</a>
  <button type="button" class="primary" id="next" hidden></button>
</footer>
<dialog id="way" aria-labelledby="way-title">
  <h2 id="way-title">${words.translate('install.heading')}</h2>
  ${installMarkup(words, link, assets)}
  <form method="dialog">
    <button type="button" id="way-download" disabled>${words.translate('workbench.downloadWorkspace')}</button>
    <button type="submit" autofocus>${words.translate('frame.close')}</button>
  </form>
</dialog>`,
  };
}
