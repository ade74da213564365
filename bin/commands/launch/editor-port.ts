import { chooseEditor, type Editor, openInEditor } from '../../../learner/index.ts';
import { UsageError } from '../../../platform/index.ts';
import type { EditorPort } from '../../tui/ports.ts';

/** The learner's editor for the screens; looked for when it is first asked about. */
export function editorPort(env: NodeJS.ProcessEnv): EditorPort {
  let found: { readonly editor: Editor | null } | undefined;
  const findEditor = () => {
    found ??= { editor: editorIfAny(env) };
    return found.editor;
  };
  return {
    get name() {
      return findEditor()?.name ?? null;
    },
    get inTerminal() {
      return findEditor()?.inTerminal ?? false;
    },
    open: async (path, place) =>
      openInEditor(findEditor() ?? chooseEditor(env, path), path, place ?? undefined),
  };
}

function editorIfAny(env: NodeJS.ProcessEnv): Editor | null {
  try {
    return chooseEditor(env);
  } catch (error) {
    if (error instanceof UsageError) return null;
    throw error;
  }
}
