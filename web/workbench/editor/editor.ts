import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import { javascript } from '@codemirror/lang-javascript';
import { lintGutter } from '@codemirror/lint';
import { EditorState, type Extension, type Line } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { basicSetup } from 'codemirror';
import type { EditorPosition } from '../../../presenter/index.ts';
import { msg, t } from '../../../text/messages.ts';
import { element } from '../../frame/element.ts';
import type { Draft } from '../../storage/crash-marker.ts';
import { workspacePath } from '../../storage/index.ts';
import { watchDisk } from '../../storage/workspace-files.ts';
import { typeWorker } from '../../types/type-worker.ts';
import { editorKeys, protectAltSymbols } from './editor-keys.ts';
import { type Mark, setMarks } from './editor-marks.ts';
import { editorTheme } from './editor-theme.ts';
import { languageFeatures, markTypeErrors } from './editor-types.ts';
import type { Failure } from './failures.ts';

const typeCheckLabels = {
  loading: msg('Loading types'),
  on: msg('Type checking is on'),
  off: msg('Type checking is off. Reload to try again.'),
};

type SaveKind = 'auto' | 'manual';

/** Every save triggers grading, so wait for a pause in typing. */
const autosaveDelayMs = 1000;
const typeCheckDelayMs = 400;

/**
 * The in-page code editor. It shows one workspace file at a time and keeps it in sync with the file
 * system.
 */
export class Editor {
  private readonly view = new EditorView({ parent: element('editor') });
  /** The states of previously shown files, including cursor and undo history. */
  private readonly states = new Map<string, EditorState>();
  private path: string | null = null;
  /** The file's contents when it was last read or written. */
  private saved = '';
  private timer: ReturnType<typeof setTimeout> | undefined;
  private typesTimer: ReturnType<typeof setTimeout> | undefined;

  /** How the learner last saved this file, or null if it was just opened or replaced. */
  lastSave: SaveKind | null = null;

  /** Calls `leave` on Esc, and `saveDraft` on every edit. */
  constructor(
    private readonly leave: () => void,
    private readonly saveDraft: (draft: Draft) => void,
  ) {
    protectAltSymbols(this.view.dom);
    typeWorker.onChange = () => {
      element('types-state').textContent =
        typeWorker.state === 'waiting' ? '' : t(typeCheckLabels[typeWorker.state]);
      this.checkTypes();
    };
    watchDisk(() => this.reloadIfChanged());
    // A long verdict takes its space from the editor, which could hide the line being edited.
    new ResizeObserver(() => this.revealCursor()).observe(this.view.dom);
    document.addEventListener('visibilitychange', () => this.save());
    addEventListener('beforeunload', (event) => {
      // The browser persists it asynchronously, and the page may be gone by then.
      if (this.save()) event.preventDefault();
    });
  }

  /** Saves at the learner's request. Writes even if nothing changed, so that the tests run. */
  saveNow(): void {
    if (!this.save('manual') && this.path) this.write('manual');
  }

  /** Shows a file without moving the focus. Returns false if the editor keeps its current file. */
  show(path: string): boolean {
    this.save();
    this.lastSave = null;
    if (path === this.path || !existsSync(path)) return false;
    if (this.path) this.states.set(this.path, this.view.state);
    const doc = readFileSync(path, 'utf8');
    this.path = path;
    this.view.setState(
      this.states.get(path) ?? EditorState.create({ doc, extensions: this.extensions(path) }),
    );
    this.saved = this.view.state.doc.toString();
    this.reloadIfChanged();
    element('file-name').textContent = relative(workspacePath, path);
    element('file-state').textContent = t('Saved');
    this.moveTo(this.view.state.selection.main.head);
    this.checkTypes();
    return true;
  }

  /** Moves the cursor, by default to the start of the line's text, and scrolls it into view. */
  goTo({ line, column }: EditorPosition): void {
    const { from, to, text } = this.lineAt(line);
    this.moveTo(column ? Math.min(from + column - 1, to) : to - text.trimStart().length);
  }

  focus(): void {
    this.view.focus();
  }

  /**
   * Replaces the failure marks. Shows none if the text has changed since it was saved, because the
   * line numbers would be wrong.
   */
  mark(failures: readonly Failure[]): void {
    // Load the type checker only now, so that it doesn't compete with the first grading for
    // bandwidth.
    void typeWorker.start();
    const relevant = this.isChanged() ? [] : failures.filter(({ path }) => path === this.path);
    const marks = relevant.map(({ line, message }): Mark => {
      const { to, text } = this.lineAt(line);
      return { from: to - text.trimStart().length, to, message };
    });
    setMarks(this.view, 'failure', marks);
  }

  private checkTypes(): void {
    clearTimeout(this.typesTimer);
    const { view, path } = this;
    if (path) this.typesTimer = setTimeout(() => markTypeErrors(view, path), typeCheckDelayMs);
  }

  /** Writes any unsaved text. Returns false if there was none. */
  save(kind: SaveKind = 'auto'): boolean {
    clearTimeout(this.timer);
    element('file-state').textContent = t('Saved');
    if (!this.path || !this.isChanged()) return false;
    this.write(kind);
    return true;
  }

  private write(kind: SaveKind): void {
    this.lastSave = kind;
    this.saved = this.view.state.doc.toString();
    writeFileSync(this.path!, this.saved);
    setMarks(this.view, 'failure', []);
  }

  private scheduleAutosave(): void {
    this.saveDraft({ path: this.path!, base: this.saved, text: this.view.state.doc.toString() });
    if (!this.isChanged()) return;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.save(), autosaveDelayMs);
    element('file-state').textContent = t('Editing');
  }

  /** Reloads the file if something else changed it, such as a reset or an undo. */
  private reloadIfChanged(): void {
    if (!this.path || !existsSync(this.path)) return;
    const text = readFileSync(this.path, 'utf8');
    if (text === this.saved) return;
    this.saved = text;
    this.lastSave = null;
    this.view.dispatch({ changes: { from: 0, to: this.view.state.doc.length, insert: text } });
    setMarks(this.view, 'failure', []);
  }

  private isChanged(): boolean {
    return this.view.state.doc.toString() !== this.saved;
  }

  private lineAt(number: number): Line {
    const { doc } = this.view.state;
    return doc.line(Math.max(1, Math.min(number, doc.lines)));
  }

  private revealCursor(): void {
    const { head } = this.view.state.selection.main;
    this.view.dispatch({ effects: EditorView.scrollIntoView(head, { yMargin: 40 }) });
  }

  private moveTo(anchor: number): void {
    const effects = EditorView.scrollIntoView(anchor, { y: 'center' });
    this.view.dispatch({ selection: { anchor }, effects });
  }

  private extensions(path: string): Extension {
    return [
      editorKeys(this.leave),
      basicSetup,
      javascript({ typescript: true }),
      languageFeatures(path),
      editorTheme,
      lintGutter(),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({
        'aria-label': t('Your code, {file}. Escape leaves the editor.', {
          file: relative(workspacePath, path),
        }),
        // It's focusable anyway, but without this, accessibility checkers report its scroll area as
        // unreachable.
        tabindex: '0',
      }),
      EditorView.updateListener.of(({ docChanged }) => {
        if (!docChanged) return;
        this.scheduleAutosave();
        this.checkTypes();
      }),
      EditorView.domEventObservers({ blur: () => void this.save() }),
    ];
  }
}
