// Types what lessons ask their readers to type, on a cluster of its own for each lesson.
import { spawnSync } from 'node:child_process';
import { afterEach, describe, expect, it } from 'vitest';
import { readLessons } from '../../../content/lessons.ts';
import { courseRoot } from '../../../grader/index.ts';
import { findClients, newest } from '../../support/clients/find-clients.ts';
import { splitCases } from '../../support/nightly.ts';
import { findRealProgram } from '../../support/real-programs.ts';
import { TrialCluster } from './trial-cluster.ts';
import { TypedCommand } from './typed-command.ts';

const lessons = readLessons(courseRoot).flatMap(({ id, blocks }) => {
  const fences = blocks.flatMap((block) => (block.type === 'try' ? [block.steps] : []));
  return fences.length > 0 ? [{ id, fences }] : [];
});
/** These lessons tell their readers that they see something else without bubblewrap. */
const needWalls = ['proxy/pod-network'];
const needReal = ['addons/the-real-one'];
const hasReal = findRealProgram('kube-apiserver', `the commands of ${needReal}`) !== undefined;
const kubectl = (await findClients(newest))?.kubectl ?? '';
const hasTools =
  spawnSync('etcdctl', ['version']).status === 0 && spawnSync('dig', ['-v']).status === 0;
if (!hasTools)
  console.warn('SKIPPED: the commands of the lessons, because etcdctl or dig is not installed');

it('an output that a lesson only imagines is found', async () => {
  const step = { command: 'echo node/node-1', shows: ['node/moon'] };
  const typed = new TypedCommand(step, courseRoot, process.env, 60_000);
  expect(await typed.waitFor()).toBe('$ echo node/node-1\nshould show: node/moon\nnode/node-1\n');
});

let cluster: TrialCluster | undefined;
afterEach(() => cluster?.close());

describe.skipIf(!kubectl || !hasTools).each([
  { walls: true, where: 'on this computer' },
  { walls: false, where: 'as an ordinary user without bubblewrap' },
])('a reader sees what the lesson says, $where', ({ walls }) => {
  const possible = lessons.filter(({ id }) => walls || !needWalls.includes(id));
  for (const [{ id, fences }, tier] of splitCases(possible, walls ? lessons.length : 2))
    it.skipIf(needReal.includes(id) && !hasReal)(id, tier, async () => {
      cluster = new TrialCluster(kubectl, walls);
      for (const steps of fences) expect(await cluster.type(steps)).toBeNull();
    });
});
