import { expect, it } from 'vitest';
import { plainText } from '../../text/line.ts';
import { commandLines } from './scene-lines.ts';

it('a long command of a scene runs when its rows are copied together', () => {
  const commands = ['kubectl run big --image=web -o yaml | kubectl create -f -'];
  const rows = commands.flatMap((command) => commandLines(command, 44)).map(plainText);
  expect(rows).toEqual([
    '  $ kubectl run big --image=web -o yaml | \\',
    '      kubectl create -f -',
  ]);
});
