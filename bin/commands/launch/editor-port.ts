import { chooseEditor, type Editor, openInEditor } from '../../../learner/index.ts';
import { UsageError } from '../../../platform/index.ts';
import type { EditorPort } from '../../tui/ports.ts';

/** Lets the terminal UI open files in the learner's editor, which is detected on first use. */
export function createEditorPort(env: NodeJS.ProcessEnv): EditorPort {
  let cached: { readonly editor: Editor | null } | undefined;
  const findEditor = () => {
    cached ??= { editor: tryChooseEditor(env) };
    return cached.editor;
  };
  return {
    get name() {
      return findEditor()?.name ?? null;
    },
    get inTerminal() {
      return findEditor()?.inTerminal ?? false;
    },
    open: async (path, position) =>
      openInEditor(findEditor() ?? chooseEditor(env, path), path, position ?? undefined),
  };
}

function tryChooseEditor(env: NodeJS.ProcessEnv): Editor | null {
  try {
    return chooseEditor(env);
  } catch (error) {
    if (error instanceof UsageError) return null;
    throw error;
  }
}
