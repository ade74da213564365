import { expect, it } from 'vitest';
import { Mirror } from './mirror.ts';

const pod = (name: string, uid = name, resourceVersion = '1') => ({
  metadata: { namespace: 'course', name, uid, resourceVersion },
});

it('a new list tells only what has changed, and that a Pod with a new uid is another one', () => {
  const mirror = new Mirror();
  mirror.replace('pods', [pod('same'), pod('gone'), pod('again')]);
  mirror.takeChanges();
  mirror.replace('pods', [pod('same'), pod('again', 'second', '2')]);
  expect(
    mirror.takeChanges().map(({ object, isDeleted }) => [object.metadata?.uid, isDeleted]),
  ).toEqual([
    ['gone', true],
    ['again', true],
    ['second', false],
  ]);
});

it('a new scheduler hears of a binding before the watch tells of it', () => {
  const mirror = new Mirror();
  mirror.put('pods', pod('web'));
  mirror.noteBinding(pod('web'), 'node-a');
  mirror.put('pods', pod('web', 'web', '2'));
  mirror.rewind();
  expect(mirror.takeChanges()).toMatchObject([{ object: { spec: { nodeName: 'node-a' } } }]);
});
