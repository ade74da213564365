import { relative } from 'node:path';
import { defaultWorkspace } from '../../learner/index.ts';
import { t } from '../../text/messages.ts';
import { printText } from '../terminal.ts';

/** Prints what `init` did to the workspace in `dir`, followed by the command that opens it. */
export function printWithNextStep(dir: string, lines: readonly string[]): void {
  const relativePath = relative(process.cwd(), dir);
  const isFound = relativePath === defaultWorkspace || relativePath === '';
  const flag = isFound ? '' : ` --workspace ${JSON.stringify(relativePath)}`;
  const next = t('Next: {command}', { command: `npx course launch${flag}` });
  printText(`${[...lines, '', next].join('\n')}\n`);
}
