/// <reference lib="dom" />
// The page controls around the terminal and the editor: the notice, the buttons and the install
// dialog.
import { existsSync } from 'node:fs';
import { connectInstall } from '../install/connect-install.ts';
import { downloadWorkspace, workspacePath } from '../storage/index.ts';
import { watchDisk } from '../storage/workspace-files.ts';

/** Returns an element defined in page.ts. */
export function element<T extends HTMLElement>(id: string): T {
  return document.getElementById(id) as T;
}

/** Shows a problem above the panes, or clears it if null. */
export function showNotice(text: string | null): void {
  element('notice').textContent = text;
}

/** Opens the dialog that explains how to continue with the installed course. */
export function showInstallDialog(title: string): void {
  element('way-title').textContent = title;
  element<HTMLDialogElement>('way').showModal();
}

/**
 * Wires up the buttons. This runs first, so that work can be downloaded even if the course fails to
 * start.
 */
export function connectButtons(): void {
  connectInstall();
  element('install').onclick = () => showInstallDialog(element('install').ariaLabel!);
  for (const id of ['download', 'way-download']) {
    const button = element<HTMLButtonElement>(id);
    const enable = () => button.toggleAttribute('disabled', !existsSync(workspacePath));
    button.onclick = downloadWorkspace;
    enable();
    watchDisk(enable);
  }
}

/**
 * Wires up switching between panes. It uses F2 and F4, because the terminal and the editor both
 * capture Tab. If only one pane fits, the focused one is shown.
 */
export function connectPanes(terminal: { focus(): void }, editor: { focus(): void }): void {
  const isInTerminal = () => element('terminal').contains(document.activeElement);
  const showPane = (pane: 'task' | 'code') => {
    element('main').dataset.pane = pane;
    for (const name of ['task', 'code']) element(`show-${name}`).ariaPressed = `${name === pane}`;
  };
  element('main').addEventListener('focusin', ({ target }) => {
    if ((target as Element).closest('.pane')) showPane(isInTerminal() ? 'task' : 'code');
  });
  element('show-task').onclick = () => terminal.focus();
  element('show-code').onclick = () => {
    showPane('code');
    editor.focus();
  };
  const focusKeys: Readonly<Record<string, () => void>> = {
    F2: () => (isInTerminal() ? editor : terminal).focus(),
    F4: () => element(element('next').hidden ? 'download' : 'next').focus(),
  };
  addEventListener('keydown', (event) => {
    const moveFocus = focusKeys[event.key];
    if (!moveFocus || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    moveFocus();
  });
}
