/// <reference lib="dom" />
import { history, historyKeymap, standardKeymap } from '@codemirror/commands';
import { typescriptLanguage } from '@codemirror/lang-javascript';
import { EditorView, keymap } from '@codemirror/view';
import { translate } from '../frame/translate.ts';
import { editorTheme } from '../workbench/editor-theme.ts';

const debounceMs = 900;

/**
 * Replaces the text in `host` with an editor that calls `onChange` when typing pauses. Returns a
 * function that sets the editor's text.
 */
export function openFunctionEditor(
  host: HTMLElement,
  onChange: (code: string) => void,
): (code: string) => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const emitChange = () => {
    clearTimeout(timer);
    onChange(view.state.doc.toString());
  };
  const view = new EditorView({
    doc: host.textContent,
    extensions: [
      history(),
      keymap.of([...standardKeymap, ...historyKeymap]),
      typescriptLanguage,
      editorTheme,
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ 'aria-label': translate('controls.function') }),
      EditorView.updateListener.of(({ docChanged }) => {
        if (!docChanged) return;
        clearTimeout(timer);
        timer = setTimeout(emitChange, debounceMs);
      }),
    ],
  });
  host.replaceChildren(view.dom);
  return (insert) => {
    view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert } });
    emitChange();
  };
}
