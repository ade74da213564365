import { expect, it } from 'vitest';
import { Mirror } from './mirror.ts';

const pod = (name: string, uid = name, resourceVersion = '1') => ({
  metadata: { namespace: 'course', name, uid, resourceVersion },
});

it('emits only the differences after a relist, and treats a new UID as a new Pod', () => {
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

it('replays a binding to a new scheduler before the watch confirms it', () => {
  const mirror = new Mirror();
  mirror.put('pods', pod('web'));
  mirror.assumeBinding(pod('web'), 'node-a');
  mirror.put('pods', pod('web', 'web', '2'));
  mirror.replayAll();
  expect(mirror.takeChanges()).toMatchObject([{ object: { spec: { nodeName: 'node-a' } } }]);
});
