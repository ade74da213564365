import type { EditorPosition, WorkspacePort } from '../ports.ts';
import type { Effect } from './effect.ts';
import type { Helpers } from './helpers.ts';
import { troubleText } from './trouble.ts';

/** Opens the learner's file in the editor; one that lives in the terminal borrows the terminal. */
export async function edit(
  { exercise, place }: Extract<Effect, { effect: 'edit' }>,
  { ports, terminal, tell }: Helpers,
): Promise<void> {
  const { editor, workspace, log } = ports;
  try {
    const { path, at } = findPlace(exercise, place, workspace);
    const open = () => editor.open(path, at);
    await (editor.inTerminal ? terminal.lend(open) : open());
    if (!editor.inTerminal && !editor.isEmbedded)
      tell({ type: 'said', message: `Opened ${path} in ${editor.name}.` });
  } catch (error) {
    const why = troubleText(error as Error, log);
    tell({ type: 'said', message: `Couldn't open ${editor.name}: ${why}` });
  }
}

/** A place may be in another file of the learner's, which the exercise's imports. */
function findPlace(
  exercise: string,
  { at, name, step }: Extract<Effect, { effect: 'edit' }>['place'],
  workspace: WorkspacePort,
): { readonly path: string; readonly at: EditorPosition | null } {
  if (at) return { path: workspace.pathOf(at.file), at };
  const line = workspace.lineToEdit(exercise, name, step ?? null);
  return { path: workspace.fileOf(exercise), at: line === null ? null : { line } };
}
