import type { SceneEvent } from '../../cluster/index.ts';
import { indentLines, type Line, line, span } from './line.ts';
import { breakCommand } from './markdown/break-command.ts';
import { wrapLine } from './wrap.ts';

/** The lines of one event of a scene, for the plain command and for the screen. Those of a step and of the end begin with an empty one. */
export function sceneLines(event: SceneEvent, columns: number): Line[] {
  const hang = (head: Line, text: Line): Line[] => {
    const width = head.reduce((sum, each) => sum + each.text.length, 0);
    const [first = [], ...others] = wrapLine(text, columns - width);
    return [[...head, ...first], ...indentLines(others, ' '.repeat(width))];
  };
  switch (event.kind) {
    case 'preparing':
      return wrapLine(line(event.text, 'muted'), columns);
    case 'step':
      return [
        [],
        ...wrapLine(line(event.text, 'strong'), columns),
        ...event.commands.flatMap((each) => commandLines(each, columns)),
      ];
    case 'call':
      return [
        [span('  '), span(`Your ${event.exercise}.ts`, 'accent')],
        ...hang(line('    is asked  ', 'muted'), line(event.asked)),
        ...hang(line('    answers   ', 'muted'), line(event.answered, 'accent', 'strong')),
        ...hang(line('    '), line(event.meaning)),
      ];
    case 'seen':
      return hang(line('  → '), line(event.text));
    case 'end':
      return [[], ...hang(event.ok ? line('✓ ', 'pass') : line('✗ ', 'fail'), line(event.text))];
  }
}

/** Rows that run when they are copied together. A word that is wider than the screen is still seen whole. */
function commandLines(command: string, columns: number): Line[] {
  const prompt = '  $ ';
  const room = columns - prompt.length;
  const rows = breakCommand(command, room).flatMap((row) => wrapLine(line(row, 'muted'), room));
  return indentLines(rows, line(prompt, 'muted'));
}
