import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { type LessonSize, measureLesson, minutesToRead } from '../../content/lesson-size.ts';
import type { Exercise } from '../../exercises/catalog.ts';
import { estimateMinutes } from '../../grader/author/effort.ts';
import { courseRoot, type Grader, openGrader, type ResultRecord } from '../../grader/index.ts';
import { courseOutline } from '../../learner/outline/course-outline.ts';
import { createContentPort } from '../commands/launch/content-port.ts';
import { createSimulatorPort } from '../commands/launch/simulator-port.ts';
import { findExercise } from '../find-exercise.ts';
import { expectGolden } from './testing/golden.ts';
import { renderApp, small, type TestApp } from './testing/render-app.tsx';

const { catalog, outline } = await courseOutline(courseRoot);
const warmUp = findExercise(catalog, 'start/warm-up');
const stub = readFileSync(join(warmUp.dir, 'stub.ts'), 'utf8');

let folder: string;
let grader: Grader;
let stage: TestApp;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'course-first-evening-'));
  grader = await openGrader();
});
afterAll(async () => {
  await grader.close();
  rmSync(folder, { recursive: true, force: true });
});

/** The file as it is with another last line in its function, really graded. */
async function gradeWith(line: string): Promise<ResultRecord> {
  const path = join(folder, warmUp.file);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, stub.replace(/(?<=^ +)return .*/m, line));
  return grader.grade({ exercise: warmUp, root: folder });
}

/** The picture once nothing in it changes any more. */
async function stillPicture(): Promise<string> {
  for (let before = ''; ; ) {
    const now = await stage.lastFrame();
    if (now === before) return now;
    before = now;
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
}

/** What the file does is played after its verdict, in a moment of its own. */
async function showsPods(says: string): Promise<void> {
  await expect.poll(() => stage.lastFrame()).toContain(says);
}

function openDesk() {
  return {
    course: { catalog, outline },
    exercise: (id: string) => findExercise(catalog, id),
    path: folder,
  };
}

const fewest = 'toSorted((a, b) => a.pods - b.pods)[0]?.name ?? null;';

it('the first evening of a new learner: little to read and few keys before the first line of code', async () => {
  const desk = openDesk();
  const content = createContentPort(desk);
  await content.prepare();
  const real = { content, simulator: createSimulatorPort(desk) };
  stage = renderApp({ real, hasWorkspace: false, untouched: true }, small);
  onTestFinished(() => stage.unmount());
  const frames: string[] = [];
  let keys = 0;
  const see = async (says: string, ...pressed: string[]) => {
    stage.press(...pressed);
    keys += pressed.length;
    frames.push(`##### ${frames.length + 1}. ${says}\n${await stillPicture()}\n~`);
  };
  const save = async (line: string, shows: string) => {
    const record = await gradeWith(line);
    stage.ports.save();
    stage.ports.verdict(record);
    await showsPods(shows);
  };

  await see('The first launch');
  stage.press('enter');
  keys += 1;
  stage.ports.start();
  stage.ports.verdict(await gradeWith('$&'));
  await showsPods('6 Pods, overloaded');
  await see('Enter makes the workspace, and the warm-up opens');
  await see('e opens the file', 'e');
  expect(stage.ports.done.join()).toContain('edit /home/ada/my-cluster/start/warm-up.ts');
  expect(countWords([...frames, stub])).toBeLessThanOrEqual(400);
  expect(keys).toBeLessThanOrEqual(10);

  await save(`return nodes.${fewest}`, 'not ready, 2 Pods cannot run');
  await see('The first save is half right');
  await save(`return nodes.filter(({ ready }) => ready).${fewest}`, 'All 6 Pods run');
  await see('The second one passes');
  expect(frames.at(-1)).toContain('Your function works.');
  await see('] shows the map', ']');
  expect(frames.at(-1)).toContain('kube-apiserver');
  await see('The map offers the scene', 'down');
  expect(frames.at(-1)).toContain('New scene: press w to watch');
  await see('] opens the first lesson', ']');
  expect(await stage.lastFrame()).toContain('The whole picture ›');
  expectGolden(import.meta.dirname, 'walk-first-evening', frames.join('\n\n'));
});

it('after the warm-up, little is read before the first step decides where a Pod goes', async () => {
  const [, first] = catalog
    .filter(({ heart }) => heart)
    .toSorted((a, b) => a.heartOrder! - b.heartOrder!) as [Exercise, Exercise];
  const content = createContentPort(openDesk());
  await content.prepare();
  const lessons = await Promise.all([warmUp.lesson, first.lesson].map((id) => content.lesson(id)));
  const read = (name: string) => readFileSync(join(first.dir, name), 'utf8');
  const [step] = read('brief.md').split(/^.*\(step 2:/m) as [string];
  expect(step).toContain('(step 1: `insufficientResources`)');
  expect(
    read('stub.ts')
      .split('\n')
      .findIndex((line) => line.includes('TODO step 1')),
  ).toBeLessThan(25);

  const words = step.match(/\S+/g)!.length;
  const toWrite = Number(/rules 1 to (\d+)/.exec(read('stub.ts'))![1]);
  const [, code] = /```ts\n([^`]*)```/.exec(read('hints.md'))!;
  const stepMinutes = estimateMinutes({
    words,
    rules: toWrite,
    lines: code!.match(/^.*\w.*$/gm)!.length,
  });
  const [whole, own] = lessons.map(measureLesson) as [LessonSize, LessonSize];
  expect(whole.words + own.words + words).toBeLessThanOrEqual(1250);
  expect(minutesToRead(own) + stepMinutes).toBeLessThanOrEqual(16);
  expect(minutesToRead(whole) + minutesToRead(own) + stepMinutes).toBeLessThanOrEqual(25);
});

it('the first step passes by itself, and a file in the older order of steps keeps its points', async () => {
  const exercise = findExercise(catalog, 'scheduler/node-resources-fit');
  const pointsOf = async (text: string) => {
    const path = join(folder, exercise.file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
    return (await grader.grade({ exercise, root: folder })).points;
  };
  const [, code] = /```ts\n([^`]*)```/.exec(readFileSync(join(exercise.dir, 'hints.md'), 'utf8'))!;
  const begun = readFileSync(join(exercise.dir, 'stub.ts'), 'utf8').replace(/throw new .*/, code!);
  expect(await pointsOf(begun)).toBe(30);

  const older = readFileSync(join(exercise.answerKey, 'released', 'reference-9298a763.ts'), 'utf8');
  const withoutScore = older.replace('return nodeInfos.map', 'throw new Error(); $&');
  expect(await pointsOf(withoutScore)).toBe(75);
  expect(await pointsOf(withoutScore.replace('const places', 'throw new Error(); $&'))).toBe(45);
});

it.each(catalog.filter(({ heart }) => heart))(
  'no hint of $id leads with a signature that is given, or with "read the rules"',
  ({ dir }) => {
    const given = readFileSync(join(dir, 'stub.ts'), 'utf8')
      .split('\n')
      .map((line) => line.trim());
    const hints = readFileSync(join(dir, 'hints.md'), 'utf8');
    const leads = [...hints.matchAll(/```ts\n\s*(.*)/g)].map(([, line]) => line!);
    expect(leads.filter((line) => /[{(]$/.test(line) && given.includes(line))).toEqual([]);
    expect(hints).not.toMatch(/^1\. Read rule/m);
  },
);

/** The words that a person reads: a line that stays from one picture to the next is read once. */
function countWords(texts: readonly string[]): number {
  const lines = new Set(
    texts.flatMap((text) => text.split('\n')).filter((line) => !/^#####/.test(line)),
  );
  return [...lines].join('\n').match(/\p{L}[\p{L}\p{N}'’./-]*/gu)?.length ?? 0;
}
