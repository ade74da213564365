// Simulated learners use the real course on two computers. The test keeps its own notes on what each
// one did, and checks the promises of the manual against those, without repeating the code's rules.

import { expect, it } from 'vitest';
import { courseRoot, plainPaint } from '../../grader/index.ts';
import {
  answerCheckpoint,
  chooseMilestone,
  formatStepTitle,
  getFullPath,
  getProjectLessons,
  isItem,
  isReached,
  isRead,
  listLaterMilestones,
  listSteps,
  markEndSeen,
  markGoalReached,
  markLessonRead,
  markSkipped,
  moveOn,
  nextStep,
  noProgress,
  type OutlineItem,
  type PathStep,
  type Progress,
  parseProgress,
  projectStep,
  readCourseOutline,
  type StepFilter,
  type StepRef,
  setPlace,
} from '../../learner/index.ts';
import { recordGrading } from '../../learner/progress/exercise-progress.ts';
import { dateChoices, diffProgress, mergeProgress } from '../../learner/progress/merge-progress.ts';
import { serializeSharedProgress } from '../../learner/progress/progress-format.ts';
import { seededRandom } from '../../libraries/kit/random.ts';
import { formatRecap, LearnerContext } from '../../presenter/index.ts';
import { nightlyUnless } from '../../test/support/nightly.ts';
import { describePassedOver, worksInBrowser } from '../../web/frame/site-steps.ts';
import { findNextRoute, listRoutes } from '../../web/workbench/routes.ts';
import { formatOutline } from '../commands/format-outline.ts';
import { createContentPort } from '../commands/launch/content-port.ts';
import { getNextTitle } from '../commands/launch/exit-summary.ts';
import { outlineToJson } from '../commands/list.ts';
import { frontScreen } from './app-state.ts';
import { renderApp } from './testing/render-app.tsx';

const course = await readCourseOutline(courseRoot);
const { outline } = course;
const content = createContentPort(new LearnerContext(course, undefined));
await content.prepare();

const items = getFullPath(outline);
const later = listLaterMilestones(outline);
const routes = listRoutes(outline);
const seeds = Array.from({ length: 40 }, (_, seed) => seed);

/** A higher seed plays a longer history, so the sample is spread over all of them. */
const tierOf = (seed: number) => nightlyUnless(seed % 3 === 0);
const name = (step: StepRef | undefined): string | undefined => step && `${step.kind} ${step.id}`;

/** One learner's notes, which the course never sees, and the progress on each of their computers. */
class Learner {
  readonly done = new Set<string | undefined>();
  readonly skipped = new Set<string | undefined>();
  readonly random: ReturnType<typeof seededRandom>;
  #computers: [here: Progress, there: Progress] = [noProgress, noProgress];
  #now = 0;

  constructor(seed: number) {
    this.random = seededRandom(seed);
  }

  get progress(): Progress {
    return this.#computers[0];
  }

  get next(): PathStep | undefined {
    return nextStep(outline, this.progress);
  }

  pick<T>(choices: readonly T[]): T {
    return choices[this.random.intn(choices.length)]!;
  }

  act(): void {
    const { next } = this;
    const roll = this.random.intn(20);
    if (roll < 10 && next) this.finish(next);
    else if (roll < 13 && next) this.skip(next);
    else if (roll < 16) this.lookAround();
    else if (roll < 17) this.finish(this.pick([...items, projectStep]));
    else if (roll < 18) this.choose(this.pick([undefined, this.pick(later).id]));
    else this.switchComputers(roll === 19);
  }

  finish(step: PathStep): void {
    if (step.kind === 'milestone') {
      this.choose(step.id);
      return;
    }
    this.done.add(name(step));
    this.#save((before, now) => {
      if (step.kind === 'lesson') return markLessonRead(before, step.id, now);
      if (step.kind === 'finale') return markEndSeen(before, step.ending);
      if (step.kind === 'checkpoint') return markGoalReached(before, step.milestone.goal, now);
      if (step.kind === 'goal') return markGoalReached(before, step.id, now);
      return recordGrading(
        before,
        { exercise: step.id, status: 'passed', points: 1, maxPoints: 1 },
        now,
      );
    });
  }

  /** Presses Next on the step's own screen, and expects to arrive where the link said. */
  skip(step: PathStep, canOffer?: StepFilter): void {
    if (step.kind === 'finale' || step.kind === 'milestone') {
      this.finish(step);
      return;
    }
    const { to, skips } = moveOn(outline, this.progress, step, canOffer);
    this.skipped.add(name(step));
    this.#save((before, now) => markSkipped(before, skips, now));
    if (to) expect(name(listSteps(outline, this.progress, canOffer)[0])).toBe(name(to));
  }

  answerQuestions({ id }: PathStep): void {
    for (const question of ['1', '2', '3']) {
      this.#save((before, now) =>
        answerCheckpoint(before, id, { lesson: 'a', id: question, choices: [] }, 0, now),
      );
    }
  }

  choose(id: string | undefined): void {
    this.#save((before, now) => chooseMilestone(before, id, now));
  }

  /** Opens something else, and then reads it or saves a failing edit. That must not move Next. */
  lookAround(): void {
    const before = name(this.next);
    const item = this.pick(items.filter((each) => name(each) !== before));
    this.#save((progress) => setPlace(progress, { screen: item.kind, id: item.id }));
    if (item.kind === 'lesson') this.finish(item);
    else this.#edit(item);
    expect(name(this.next)).toBe(before);
  }

  /** Goes to the other computer, with or without pushing and pulling first. */
  switchComputers(syncs: boolean): void {
    const [here, there] = this.#computers;
    this.#computers = syncs ? [pull(there, here), pull(here, there)] : [there, here];
    const [first, second] = this.#computers.map((each) => listSteps(outline, each).map(name));
    if (syncs) expect(first).toEqual(second);
  }

  #edit({ id }: OutlineItem): void {
    const verdict = { exercise: id, status: 'failed', points: 0, maxPoints: 1 } as const;
    this.#save((before, now) => recordGrading(before, verdict, now));
  }

  #save(change: (progress: Progress, now: number) => Progress): void {
    const now = ++this.#now;
    this.#computers[0] = dateChoices(this.progress, change(this.progress, now), now);
  }
}

/** Merges what `.course-progress/` would bring. */
function pull(ours: Progress, theirs: Progress): Progress {
  const file = serializeSharedProgress(diffProgress(noProgress, theirs));
  return mergeProgress(ours, parseProgress(file, '') as Progress);
}

function simulate(seed: number): Learner {
  const learner = new Learner(seed);
  learner.finish(items[0]!);
  for (let left = 1 + seed * 5; left > 0; left--) learner.act();
  learner.switchComputers(true);
  return learner;
}

/** Few learners stop at the project by chance, so this one goes on until it's next. */
function walkToProject(learner: Learner): Learner {
  while (listSteps(outline, learner.progress).indexOf(projectStep) > 0)
    learner.finish(learner.next!);
  return learner;
}

for (const seed of seeds)
  it(`every front end names the same next step, seed ${seed}`, tierOf(seed), async () => {
    const learner = seed % 8 === 1 ? walkToProject(simulate(seed)) : simulate(seed);
    const progress = setPlace(learner.progress, { screen: 'home', id: null });
    const json = outlineToJson(outline, progress) as { next: string; nextStep: StepRef };
    const step = nextStep(outline, progress)!;
    const title = formatStepTitle(step);
    expect(json.nextStep).toEqual({ kind: step.kind, id: step.id });
    if (isItem(step)) expect(json.next).toBe(step.id);
    expect(getNextTitle(outline, progress)).toBe(title);
    expect(formatRecap(outline, progress).at(-1)).toBe(`Next: ${title}`);
    for (const showAll of [true, false]) {
      const marked = formatOutline(outline, progress, showAll, plainPaint).match(
        /^(. )?> .*|^Next: .*/gm,
      );
      expect(marked).not.toBeNull();
      for (const line of marked!) expect(line).toContain(isItem(step) ? step.id : title);
    }

    const elsewhere = items.find((item) => item.kind === 'lesson' && name(item) !== name(step))!;
    const page = routes.find((route) => name(route) === name(elsewhere))!;
    const { to, route } = findNextRoute(page, outline, progress);
    if (step.kind === 'goal' || name(step) === 'exercise apiserver/authentication')
      expect(describePassedOver(outline, progress, to)).toContain(title);
    else if (isItem(step) || step.kind === 'checkpoint') expect(name(route)).toBe(name(step));
    else expect(route?.hash).toBe(step.kind === 'finale' ? 'finale' : 'milestones');

    const screen = {
      lesson: { kind: 'lesson', id: step.id },
      exercise: { kind: 'exercise', id: step.id },
      checkpoint: { kind: 'checkpoint', milestone: { id: step.id } },
      milestone: { kind: 'home', selected: { kind: 'milestone', id: step.id } },
      goal: { kind: 'goal', goal: { name: step.id } },
      finale: { kind: 'scene', id: 'finale' },
    }[step.kind];
    const inLesson = setPlace(progress, { screen: 'lesson', id: 'course/typescript' });
    const afterBreak = { progress, now: Date.UTC(2030) };
    for (const start of [
      { progress: inLesson },
      afterBreak,
      ...(step.kind === 'milestone' ? [] : [{ progress }]),
    ]) {
      const app = renderApp({ outline, real: { content }, now: 0, ...start });
      await app.pressSlowly(']');
      expect(frontScreen(app.session.current())).toMatchObject(screen);
    }
  });

/** Follows Next, skipping now and then, until it only repeats skipped exercises. */
function followNext(learner: Learner, canOffer?: StepFilter): void {
  const stuck = new Set(
    [...items, projectStep].filter(() => learner.random.intn(6) === 0).map(name),
  );
  for (let presses = 0; presses < 300; presses++) {
    const [step] = listSteps(outline, learner.progress, canOffer);
    if (!step) return;
    if (step.kind !== 'finale') expect(learner.done).not.toContain(name(step));
    if (stuck.has(name(step))) learner.skip(step, canOffer);
    else if (canOffer && step.kind === 'checkpoint') learner.answerQuestions(step);
    else learner.finish(step);
  }
  for (const step of listSteps(outline, learner.progress, canOffer))
    expect(stuck).toContain(name(step));
}

it.each(seeds.flatMap((seed) => [[seed, seed % 2 === 0 ? 'terminal' : 'site'] as const]))(
  'following Next leaves nothing behind unasked, seed %i in the %s',
  (seed, frontEnd) => {
    const learner = simulate(seed);
    followNext(learner, frontEnd === 'site' ? worksInBrowser : undefined);
    const { done, skipped, progress } = learner;
    const left = items.filter((item) => !done.has(name(item)) && !skipped.has(name(item)));
    const exercises = left.filter(({ kind }) => kind === 'exercise').map(({ id }) => id);
    expect(frontEnd === 'site' ? ['apiserver/authentication'] : []).toEqual(
      expect.arrayContaining(exercises),
    );
    const project = name(projectStep);
    expect(isReached({ name: projectStep.id }, progress)).toBe(done.has(project));
    if (frontEnd === 'terminal') expect([...done, ...skipped]).toContain(project);
    // A lesson may also be left out for someone who has finished a task that builds on it.
    for (const lesson of left.filter(({ kind }) => kind === 'lesson')) {
      const own = outline.milestones.find((each) => each.items.includes(lesson))?.items ?? [
        ...getProjectLessons(outline),
        projectStep,
      ];
      expect(own).toContain(lesson);
      const passed = own
        .slice(own.indexOf(lesson))
        .filter((each) => each.kind !== 'lesson' && done.has(name(each)));
      expect(passed, lesson.id).not.toEqual([]);
    }
    for (const item of items.filter(({ kind }) => kind === 'lesson'))
      expect(isRead(progress, item.id), item.id).toBe(done.has(name(item)));
  },
);
