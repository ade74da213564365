import { describe, expect, it } from 'vitest';
import { courseRoot, plainPaint } from '../../grader/index.ts';
import { formatPathProgress, showsAll } from '../../learner/outline/active-path.ts';
import { readCourseOutline } from '../../learner/outline/course-outline.ts';
import {
  getCorePath,
  getFullPath,
  isDone,
  isExercise,
  type OutlineItem,
} from '../../learner/outline/outline.ts';
import { formatStepTitle, nextStep, stepAfter } from '../../learner/outline/steps.ts';
import { recordGrading, skipCheckpoint } from '../../learner/progress/exercise-progress.ts';
import { mergeProgress } from '../../learner/progress/merge-progress.ts';
import {
  markEndSeen,
  markLessonRead,
  noProgress,
  type Progress,
  setCurrent,
  setLeftCorePath,
  setPlace,
} from '../../learner/progress/progress-state.ts';
import { seededRandom } from '../../libraries/kit/random.ts';
import { LearnerContext } from '../../presenter/index.ts';
import { findNextRoute, listRoutes } from '../../web/workbench/routes.ts';
import { formatOutline } from '../commands/format-outline.ts';
import { createContentPort } from '../commands/launch/content-port.ts';
import { getNextTitle } from '../commands/launch/exit-summary.ts';
import { frontScreen } from './app-state.ts';
import { renderApp } from './testing/render-app.tsx';

const course = await readCourseOutline(courseRoot);
const { outline } = course;
const content = createContentPort(new LearnerContext(course, undefined));
await content.prepare();

const core = getCorePath(outline);
const side = getFullPath(outline).filter(({ heart }) => !heart);
const sideLesson = side.find(({ kind }) => kind === 'lesson')!;
const seeds = Array.from({ length: 30 }, (_, seed) => seed);

let now = 0;

function work(progress: Progress, item: OutlineItem, points = 100): Progress {
  if (item.kind === 'lesson') return markLessonRead(progress, item.id, ++now);
  const status = points < 100 ? 'failed' : 'passed';
  return recordGrading(progress, { exercise: item.id, status, points, maxPoints: 100 }, ++now);
}

/** Simulates a learner who mostly follows Next, but also takes detours and skips checkpoints. */
function createProgress(seed: number, maxActions: number): Progress {
  const random = seededRandom(seed);
  let progress = work(noProgress, core[0]!);
  for (let left = random.intn(maxActions); left > 0; left--) {
    const step = nextStep(outline, progress)!;
    if (random.intn(6) === 0) progress = work(progress, side[random.intn(side.length)]!);
    else if (step.kind === 'checkpoint') progress = skipCheckpoint(progress, step.id);
    else if (step.kind === 'milestone') progress = setCurrent(progress, step.milestone.items[0]!);
    else progress = work(progress, step, random.intn(4) === 0 ? 50 : 100);
  }
  const hasFinished = core.filter(isExercise).every((item) => isDone(item, progress));
  return hasFinished ? markEndSeen(progress, 'short-way') : progress;
}

it.each(seeds)(
  'the map, the commands and the site agree on the next step, seed %i',
  async (seed) => {
    const progress = createProgress(seed, 60);
    const step = nextStep(outline, progress)!;
    const title = formatStepTitle(step);
    expect(getNextTitle(outline, progress)).toBe(title);

    const lines = formatOutline(outline, progress, true, plainPaint).split('\n');
    const marked = lines.filter((line) => /<- next|^Next: /.test(line));
    expect(marked).toHaveLength(step.kind === 'checkpoint' ? 2 : 1);
    for (const line of marked) expect(line).toContain('milestone' in step ? title : step.id);

    const summary = listRoutes(outline).find(({ kind }) => kind === 'summary')!;
    const route = findNextRoute(summary, outline, progress)!;
    if (step.kind === 'milestone') expect(route.hash).toBe('milestones');
    else expect(route).toMatchObject({ kind: step.kind, id: step.id });

    const last = getFullPath(outline).find(
      ({ kind, id }) => kind === progress.current?.kind && id === progress.current.id,
    )!;
    if (isDone(last, progress)) expect(stepAfter(outline, progress, last)).toEqual(step);

    const app = renderApp({ outline, progress, real: { content } });
    expect(frontScreen(app.session.current())).toMatchObject({
      selected: { kind: step.kind, id: step.id },
    });
    if (step.kind === 'milestone') return;
    if (step.kind === 'checkpoint') expect(await app.lastFrame()).toContain(`Next: ${title}`);
    app.press('c');
    expect(frontScreen(app.session.current())).toMatchObject(
      step.kind === 'checkpoint' ? { milestone: step.milestone } : { kind: step.kind, id: step.id },
    );
  },
);

it.each(seeds.slice(0, 8))('no side lesson or exercise changes the path, seed %i', (seed) => {
  const describePath = (progress: Progress) => [
    formatStepTitle(nextStep(outline, progress)!),
    formatPathProgress(outline, progress),
    showsAll(outline, progress),
  ];
  const progress = createProgress(seed, 25);
  const before = describePath(progress);
  for (const item of side) {
    const opened = setPlace(progress, { screen: item.kind, id: item.id });
    expect(describePath(work(opened, item, 50)), item.id).toEqual(before);
    expect(describePath(work(opened, item)), item.id).toEqual(before);
  }
});

describe('leaving the core path', () => {
  const start = work(noProgress, core[0]!);

  it('makes Next follow the work off it, until the learner returns', () => {
    const left = work(setLeftCorePath(start, true), sideLesson);
    expect(nextStep(outline, left)).toBe(side[side.indexOf(sideLesson) + 1]);
    expect(nextStep(outline, setLeftCorePath(left, false))).toBe(core[1]);
  });

  it('lasts for someone who left in 0.11.0, and has read another side lesson since', () => {
    const left = markLessonRead(start, sideLesson.id, ++now, false);
    const other = side.findLast(({ kind }) => kind === 'lesson')!;
    expect(showsAll(outline, work(left, other))).toBe(true);
    expect(showsAll(outline, setLeftCorePath(left, false))).toBe(false);
  });

  it("doesn't happen when a detour arrives from another computer", () => {
    expect(showsAll(outline, mergeProgress(start, work(start, sideLesson)))).toBe(false);
  });
});
