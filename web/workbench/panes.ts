import { element } from '../frame/element.ts';
import type { Editor } from './editor/editor.ts';

/** The parts of an exercise. A narrow window shows one at a time. */
export type Pane = 'task' | 'code' | 'cluster';

const listTabs = () => element('tabs').querySelectorAll('button');

/** Brings a pane to the front in a narrow window. */
export function showPane(pane: Pane): void {
  element('exercise').dataset.pane = pane;
  for (const tab of listTabs()) tab.ariaPressed = `${tab.value === pane}`;
}

/** Wires up the tabs, the editor's buttons and the keyboard shortcuts. */
export function connectPanes(editor: Editor): void {
  for (const tab of listTabs()) tab.onclick = () => showPane(tab.value as Pane);
  // A pane in the background keeps its layout, so Tab can reach it.
  for (const pane of ['task', 'code', 'cluster'] as const)
    element(pane).addEventListener('focusin', () => showPane(pane));
  element('widen').onclick = () => {
    element('widen').ariaPressed = `${element('exercise').classList.toggle('wide')}`;
  };
  const run = () => editor.saveNow();
  element('run').onclick = run;
  const shortcuts: Readonly<Record<string, () => void>> = {
    f2: () => (element('editor').matches(':focus-within') ? element('brief') : editor).focus(),
    f4: () => element('next').focus(),
    'mod+s': run,
  };
  const handleKey = (event: KeyboardEvent) => {
    const modifier = event.ctrlKey || event.metaKey ? 'mod+' : '';
    const shortcut = shortcuts[modifier + event.key.toLowerCase()];
    if (!shortcut || event.altKey || element('exercise').hidden) return;
    event.preventDefault();
    shortcut();
  };
  addEventListener('keydown', handleKey, { capture: true });
}
