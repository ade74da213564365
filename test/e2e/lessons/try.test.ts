// Runs the commands that lessons ask readers to try, without bubblewrap and on a fresh cluster for
// each lesson. try-on-shared-cluster.test.ts runs them with bubblewrap.
import { describe, expect, it, onTestFinished } from 'vitest';
import { courseRoot } from '../../../grader/index.ts';
import { defineSample } from '../../support/nightly.ts';
import { LessonCluster } from './lesson-cluster.ts';
import { LessonCommand } from './lesson-command.ts';
import { canTry, kubectl, lessonsToTry } from './lessons-to-try.ts';

/** These lessons tell readers that the output differs without bubblewrap. */
const lessonsNeedingBubblewrap = ['proxy/pod-network'];

it("detects expected output that a command doesn't print", async () => {
  const step = { command: 'echo node/node-1', shows: ['node/moon'] };
  const command = new LessonCommand(step, courseRoot, process.env, 60_000);
  expect(await command.waitForExpectedOutput()).toBe(
    '$ echo node/node-1\nshould show: node/moon\nnode/node-1\n',
  );
});

describe('commands print what the lesson says as an unprivileged user without bubblewrap', () => {
  const lessons = lessonsToTry.filter(({ id }) => !lessonsNeedingBubblewrap.includes(id));
  const tierOf = defineSample(
    lessons.map(({ id }) => id),
    ['etcd/overview'],
  );
  for (const lesson of lessons)
    it.runIf(canTry(lesson))(lesson.id, tierOf(lesson.id), async () => {
      const cluster = new LessonCluster(kubectl, false);
      onTestFinished(() => cluster.close());
      const fences = lesson.fences.filter(([first]) => !first!.command.startsWith('bwrap '));
      for (const steps of fences) expect(await cluster.runSteps(steps)).toBeNull();
    });
});
