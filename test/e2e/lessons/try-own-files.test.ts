// After a pass, an exercise without a scene or simulation offers its lesson's commands.
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { findCluster } from '../../../cluster/index.ts';
import { readCatalog, secretFiles } from '../../../exercises/index.ts';
import { courseRoot, listSimulationParts } from '../../../grader/index.ts';
import { sum } from '../../../platform/index.ts';
import { chooseDemo } from '../../../presenter/index.ts';
import { nightly } from '../../support/nightly.ts';
import { LessonCluster } from './lesson-cluster.ts';
import { canTry, kubectl, lessonsToTry } from './lessons-to-try.ts';

/** Its command only reads what the file writes in the background, and idle calls aren't counted. */
const heartbeat = 'kubelet/node-registration-heartbeat';
const exercises = readCatalog(courseRoot).filter(
  (exercise) =>
    exercise.id !== heartbeat && chooseDemo(exercise, listSimulationParts) === 'commands',
);

for (const { id, file, answerKey, lesson: lessonId } of exercises) {
  const lesson = lessonsToTry.find((each) => each.id === lessonId)!;
  it.runIf(canTry(lesson))(`the commands of ${lessonId} call ${file}`, nightly, async () => {
    const reader = new LessonCluster(kubectl);
    onTestFinished(() => reader.close());
    copyFileSync(join(answerKey, secretFiles.reference), join(reader.workspace, file));
    const cluster = (await findCluster(reader.workspace))!;
    await cluster.loadParts([id]);
    const countCalls = async (): Promise<number> =>
      sum(
        (await cluster.view()).happenings.map(
          (entry) => (entry.kind === 'work' && entry.calls[id]) || 0,
        ),
      );
    const before = await countCalls();
    for (const steps of lesson.fences) expect(await reader.runSteps(steps)).toBeNull();
    await expect.poll(countCalls).toBeGreaterThan(before);
  });
}
