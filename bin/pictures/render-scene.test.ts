import { expect, it } from 'vitest';
import { plainText } from '../../text/line.ts';
import { renderCommand } from './render-scene.ts';

it('wraps a long command so that it still runs when copied', () => {
  const commands = ['kubectl run big --image=web -o yaml | kubectl create -f -'];
  const rows = commands.flatMap((command) => renderCommand(command, 44)).map(plainText);
  expect(rows).toEqual([
    '  $ kubectl run big --image=web -o yaml | \\',
    '      kubectl create -f -',
  ]);
});
