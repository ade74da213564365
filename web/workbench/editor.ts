import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import { javascript } from '@codemirror/lang-javascript';
import { lintGutter } from '@codemirror/lint';
import { EditorState, type Extension, type Line } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { basicSetup } from 'codemirror';
import type { EditorPosition } from '../../bin/index.ts';
import type { Draft } from '../storage/crash-marker.ts';
import { workspacePath } from '../storage/index.ts';
import { watchDisk } from '../storage/workspace-files.ts';
import { typeWorker } from '../types/type-worker.ts';
import { editorKeys, protectAltSymbols } from './editor-keys.ts';
import { type Mark, setMarks } from './editor-marks.ts';
import { editorTheme } from './editor-theme.ts';
import { languageFeatures, markTypeErrors } from './editor-types.ts';
import type { Failure } from './failures.ts';
import { element } from './frame.ts';
import { workbenchMessages } from './wording.ts';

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

  /** Whether the last save was automatic rather than requested by the learner. */
  wasAutosaved = false;

  /** Calls `leave` on Esc, and `saveDraft` on every edit. */
  constructor(
    private readonly leave: () => void,
    private readonly saveDraft: (draft: Draft) => void,
  ) {
    protectAltSymbols(this.view.dom);
    typeWorker.onChange = () => {
      element('types-state').textContent = workbenchMessages.types[typeWorker.state];
      this.checkTypes();
    };
    watchDisk(() => this.reloadIfChanged());
    document.addEventListener('visibilitychange', () => this.save());
    addEventListener('beforeunload', (event) => {
      // The browser persists it asynchronously, and the page may be gone by then.
      if (this.save()) event.preventDefault();
    });
    addEventListener('keydown', (event) => {
      if (event.key.toLowerCase() !== 's' || event.altKey) return;
      if (!event.ctrlKey && !event.metaKey) return;
      event.preventDefault();
      // Write even if nothing changed, because Ctrl+S requests a verdict.
      if (!this.save() && this.path) this.write(false);
    });
  }

  /** Shows a file without moving the focus. */
  show(path: string): void {
    if (path === this.path || !existsSync(path)) return;
    this.save();
    if (this.path) this.states.set(this.path, this.view.state);
    const doc = readFileSync(path, 'utf8');
    this.path = path;
    this.view.setState(
      this.states.get(path) ?? EditorState.create({ doc, extensions: this.extensions(path) }),
    );
    this.saved = this.view.state.doc.toString();
    this.reloadIfChanged();
    element('welcome').hidden = true;
    element('file').hidden = false;
    element('file-name').textContent = relative(workspacePath, path);
    element('file-state').textContent = workbenchMessages.saved;
    this.moveTo(this.view.state.selection.main.head);
    this.checkTypes();
  }

  /** Shows a file and focuses the editor. */
  open(path: string, position: EditorPosition | null): void {
    this.show(path);
    if (position) {
      const { from, to } = this.lineAt(position.line);
      this.moveTo(Math.min(from + (position.column ?? 1) - 1, to));
    }
    this.focus();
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

  /** Returns false if there was nothing to save. */
  private save(isAutosave = false): boolean {
    clearTimeout(this.timer);
    element('file-state').textContent = workbenchMessages.saved;
    if (!this.path || !this.isChanged()) return false;
    this.write(isAutosave);
    return true;
  }

  private write(isAutosave: boolean): void {
    this.wasAutosaved = isAutosave;
    this.saved = this.view.state.doc.toString();
    writeFileSync(this.path!, this.saved);
  }

  private scheduleAutosave(): void {
    this.saveDraft({ path: this.path!, base: this.saved, text: this.view.state.doc.toString() });
    if (!this.isChanged()) return;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.save(true), autosaveDelayMs);
    element('file-state').textContent = workbenchMessages.typing;
  }

  /** Reloads the file if something else changed it, such as a reset or an undo. */
  private reloadIfChanged(): void {
    if (!this.path || !existsSync(this.path)) return;
    const text = readFileSync(this.path, 'utf8');
    if (text === this.saved) return;
    this.saved = text;
    this.wasAutosaved = false;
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
        'aria-label': workbenchMessages.editorName(relative(workspacePath, path)),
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
