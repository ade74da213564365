import { expect, it } from 'vitest';
import { plainText } from './line.ts';
import { sceneLines } from './scene-lines.ts';

it('a long command of a scene runs when its rows are copied together', () => {
  const commands = ['kubectl run big --image=web -o yaml | kubectl create -f -'];
  const rows = sceneLines({ kind: 'step', text: 'A Pod.', commands }, 44).map(plainText);
  expect(rows.slice(2)).toEqual([
    '  $ kubectl run big --image=web -o yaml | \\',
    '      kubectl create -f -',
  ]);
});
