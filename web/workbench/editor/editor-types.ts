import {
  autocompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
  insertCompletionText,
} from '@codemirror/autocomplete';
import { localCompletionSource } from '@codemirror/lang-javascript';
import type { EditorState, Extension } from '@codemirror/state';
import { type EditorView, hoverTooltip, type Tooltip } from '@codemirror/view';
import type { Description, Suggestion } from '../../types/type-service.ts';
import { type OpenFile, typeWorker } from '../../types/type-worker.ts';
import { setMarks } from './editor-marks.ts';

/**
 * Provides completions and hover info for a file. Falls back to the file's own identifiers if type
 * checking is unavailable.
 */
export function languageFeatures(path: string): Extension {
  const source = (context: CompletionContext) =>
    typeWorker.state === 'on' ? complete(path, context) : localCompletionSource(context);
  return [
    // Select nothing initially, so that Enter after a word inserts a newline.
    autocompletion({ override: [source], selectOnOpen: false, interactionDelay: 0, icons: false }),
    hoverTooltip(({ state }, offset) => hover(fileOf(path, state), offset), { hideOnChange: true }),
  ];
}

/** Underlines the type errors in the current text. */
export async function markTypeErrors(view: EditorView, path: string): Promise<void> {
  const { state } = view;
  const problems = await typeWorker.query(fileOf(path, state), 'check');
  if (view.state.doc === state.doc) setMarks(view, 'type', problems ?? []);
}

function fileOf(path: string, { doc }: EditorState): OpenFile {
  return { path, text: doc.toString() };
}

async function hover(file: OpenFile, offset: number): Promise<Tooltip | null> {
  const description = await typeWorker.query(file, 'describe', offset);
  // A misspelled name only shows `any`, and its error message is more useful.
  if (!description || description.declaration[0]?.text === 'any') return null;
  return {
    pos: description.from,
    end: description.to,
    create: () => ({ dom: renderDescription(description) }),
  };
}

async function complete(
  path: string,
  context: CompletionContext,
): Promise<CompletionResult | null> {
  const { pos, state, explicit } = context;
  const word = context.matchBefore(/[\w$#]*/)!;
  const shouldTrigger = word.text ? !/^\d/.test(word.text) : context.matchBefore(/[^\d.]\./);
  if (!shouldTrigger && !explicit) return null;
  const file = fileOf(path, state);
  const toOption = ({ name, kind, rank, edit }: Suggestion): Completion => ({
    label: name,
    detail: kind,
    boost: -rank,
    apply:
      edit &&
      ((view, _, _from, to) =>
        view.dispatch(insertCompletionText(view.state, edit.text, edit.from, to))),
    async info() {
      const description = await typeWorker.query(file, 'describeSuggestion', pos, name);
      return description && kind !== 'keyword' ? renderDescription(description) : null;
    },
  });
  const suggestions = (await typeWorker.query(file, 'suggest', pos)) ?? [];
  return { from: word.from, options: suggestions.map(toOption), validFor: /^[\w$#]*$/ };
}

function renderDescription({ declaration, comment }: Description): HTMLElement {
  const parts = declaration.map(({ text, kind }) => createElement('span', [text], `ts-${kind}`));
  const paragraphs = comment.split(/\n\s*\n/).filter(Boolean);
  return createElement(
    'div',
    [createElement('pre', parts), ...paragraphs.map(renderParagraph)],
    'cm-description',
  );
}

/** Renders a doc comment paragraph, joining its lines except in lists and indented examples. */
function renderParagraph(text: string): HTMLElement {
  const pieces = text.replace(/\n(?![\s*-]|\d+\. )/g, ' ').split(/`+/);
  return createElement(
    'p',
    pieces.map((piece, index) => (index % 2 ? createElement('code', [piece]) : piece)),
  );
}

function createElement(
  tag: string,
  children: readonly (Node | string)[],
  className = '',
): HTMLElement {
  const node = Object.assign(document.createElement(tag), { className });
  node.append(...children);
  return node;
}
