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
import { editorKeys, keepSigns } from './editor-keys.ts';
import { editorLook } from './editor-look.ts';
import { type Mark, setMarks } from './editor-marks.ts';
import { markTypeErrors, typeHelp } from './editor-types.ts';
import type { Failure } from './failures.ts';
import { element } from './frame.ts';
import { words } from './wording.ts';

/** Each save is graded, so half a word is not saved at once. */
const pauseMs = 1000;
const typesPauseMs = 400;

/** Shows one file of the workspace, and keeps its text and the disk's the same. */
export class Editor {
  private readonly view = new EditorView({ parent: element('editor') });
  /** Of the files that were shown before, with their cursor and their history. */
  private readonly states = new Map<string, EditorState>();
  private path: string | null = null;
  /** What the disk had when it was last read or written. */
  private saved = '';
  private timer: ReturnType<typeof setTimeout> | undefined;
  private typesTimer: ReturnType<typeof setTimeout> | undefined;

  /** Was the last save one after a pause, which the learner did not ask for? */
  hasSavedItself = false;

  /** Esc calls `leave`, and each change of the text calls `keepDraft`. */
  constructor(
    private readonly leave: () => void,
    private readonly keepDraft: (draft: Draft) => void,
  ) {
    keepSigns(this.view.dom);
    typeWorker.onChange = () => {
      element('types-state').textContent = words.types[typeWorker.state];
      this.checkTypes();
    };
    watchDisk(() => this.followDisk());
    document.addEventListener('visibilitychange', () => this.save());
    addEventListener('beforeunload', (event) => {
      // The browser stores it a moment later, and the page may be gone by then.
      if (this.save()) event.preventDefault();
    });
    addEventListener('keydown', (event) => {
      if (event.key.toLowerCase() !== 's' || event.altKey) return;
      if (!event.ctrlKey && !event.metaKey) return;
      event.preventDefault();
      // It asks for a verdict, also of a text that is saved already.
      if (!this.save() && this.path) this.write(false);
    });
  }

  /** Shows a file, and leaves the keyboard where it is. */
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
    this.followDisk();
    element('welcome').hidden = true;
    element('file').hidden = false;
    element('file-name').textContent = relative(workspacePath, path);
    element('file-state').textContent = words.saved;
    this.moveTo(this.view.state.selection.main.head);
    this.checkTypes();
  }

  /** Shows a file, and takes the keyboard. */
  open(path: string, place: EditorPosition | null): void {
    this.show(path);
    if (place) {
      const { from, to } = this.lineAt(place.line);
      this.moveTo(Math.min(from + (place.column ?? 1) - 1, to));
    }
    this.focus();
  }

  focus(): void {
    this.view.focus();
  }

  /** Marks the lines of these failures and no others. Lines of a text that has changed since would be wrong. */
  mark(failures: readonly Failure[]): void {
    // Only now, so that the first verdict has the connection to itself.
    void typeWorker.start();
    const own = this.isChanged() ? [] : failures.filter(({ path }) => path === this.path);
    const marks = own.map(({ line, message }): Mark => {
      const { to, text } = this.lineAt(line);
      return { from: to - text.trimStart().length, to, message };
    });
    setMarks(this.view, 'failure', marks);
  }

  private checkTypes(): void {
    clearTimeout(this.typesTimer);
    const { view, path } = this;
    if (path) this.typesTimer = setTimeout(() => markTypeErrors(view, path), typesPauseMs);
  }

  /** False when there was nothing to save. */
  private save(byItself = false): boolean {
    clearTimeout(this.timer);
    element('file-state').textContent = words.saved;
    if (!this.path || !this.isChanged()) return false;
    this.write(byItself);
    return true;
  }

  private write(byItself: boolean): void {
    this.hasSavedItself = byItself;
    this.saved = this.view.state.doc.toString();
    writeFileSync(this.path!, this.saved);
  }

  private saveSoon(): void {
    this.keepDraft({ path: this.path!, base: this.saved, text: this.view.state.doc.toString() });
    if (!this.isChanged()) return;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.save(true), pauseMs);
    element('file-state').textContent = words.typing;
  }

  /** A reset or an undo changes the file from outside. */
  private followDisk(): void {
    if (!this.path || !existsSync(this.path)) return;
    const text = readFileSync(this.path, 'utf8');
    if (text === this.saved) return;
    this.saved = text;
    this.hasSavedItself = false;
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
      typeHelp(path),
      editorLook,
      lintGutter(),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({
        'aria-label': words.editorName(relative(workspacePath, path)),
        // It has the focus without this too, but checkers then take its scrolling for out of reach.
        tabindex: '0',
      }),
      EditorView.updateListener.of(({ docChanged }) => {
        if (!docChanged) return;
        this.saveSoon();
        this.checkTypes();
      }),
      EditorView.domEventObservers({ blur: () => void this.save() }),
    ];
  }
}
