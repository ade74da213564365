import { relative } from 'node:path';
import { defaultWorkspace } from '../../learner/index.ts';
import { t } from '../../text/messages.ts';
import { printText } from '../terminal.ts';

/** Prints what `init` did to the workspace in `dir`, followed by the command that opens it. */
export function printWithNextStep(dir: string, lines: readonly string[]): void {
  const next = t('Next: {command}', { command: `npx course launch${formatWorkspaceFlag(dir)}` });
  printText(`${[...lines, '', next].join('\n')}\n`);
}

/** Returns the `--workspace` flag for `dir`, unless a command finds it by itself. */
export function formatWorkspaceFlag(dir: string): string {
  const relativePath = relative(process.cwd(), dir);
  const isFound = relativePath === defaultWorkspace || relativePath === '';
  return isFound ? '' : ` --workspace ${JSON.stringify(relativePath)}`;
}
