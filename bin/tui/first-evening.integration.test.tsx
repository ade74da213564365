import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import {
  estimateReadingMinutes,
  type LessonSize,
  measureLesson,
} from '../../content/lesson-size.ts';
import { coursePath } from '../../exercises/course-path.ts';
import { estimateMinutes } from '../../grader/author/effort.ts';
import { courseRoot, type Grader, openGrader, type ResultRecord } from '../../grader/index.ts';
import { readCourseOutline } from '../../learner/outline/course-outline.ts';
import { findExercise } from '../../presenter/exercise/find-exercise.ts';
import { createSimulatorPort } from '../../presenter/ports/simulator-port.ts';
import { createContentPort } from '../commands/launch/content-port.ts';
import { expectGolden } from './testing/golden.ts';
import { renderApp, small, type TestApp } from './testing/render-app.tsx';

const { catalog, outline } = await readCourseOutline(courseRoot);
const warmUp = findExercise(catalog, 'start/warm-up');
const stub = readFileSync(join(warmUp.dir, 'stub.ts'), 'utf8');

let folder: string;
let grader: Grader;
let app: TestApp;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'course-first-evening-'));
  grader = await openGrader();
});
afterAll(async () => {
  await grader.close();
  rmSync(folder, { recursive: true, force: true });
});

/** Replaces the stub's return statement with this line and grades it with the real grader. */
async function gradeWith(line: string): Promise<ResultRecord> {
  const path = join(folder, warmUp.file);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, stub.replace(/(?<=^ +)return .*/m, line));
  return grader.grade({ exercise: warmUp, root: folder });
}

/** Waits until the frame stops changing and returns it. */
async function waitForStableFrame(): Promise<string> {
  for (let before = ''; ;) {
    const frame = await app.lastFrame();
    if (frame === before) return frame;
    before = frame;
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
}

/** Waits for the picture of the Pods, which is computed after the verdict. */
async function waitForPods(text: string): Promise<void> {
  await expect.poll(() => app.lastFrame()).toContain(text);
}

function createContext() {
  return {
    course: { catalog, outline },
    exercise: (id: string) => findExercise(catalog, id),
    path: folder,
  };
}

const pickEmptiestNode = 'toSorted((a, b) => a.pods - b.pods)[0]?.name ?? null;';

it('a new learner reads little and presses few keys before writing the first line of code', async () => {
  const context = createContext();
  const content = createContentPort(context);
  await content.prepare();
  const real = { content, simulator: createSimulatorPort(context) };
  app = renderApp({ real, hasWorkspace: false, untouched: true }, small);
  const frames: string[] = [];
  let keys = 0;
  const capture = async (caption: string, ...pressed: string[]) => {
    app.press(...pressed);
    keys += pressed.length;
    frames.push(`##### ${frames.length + 1}. ${caption}\n${await waitForStableFrame()}\n~`);
  };
  const save = async (line: string, expectedText: string) => {
    const record = await gradeWith(line);
    app.ports.saveAndGrade(record);
    await waitForPods(expectedText);
  };

  await capture('The first launch');
  app.press('enter');
  keys += 1;
  app.ports.startGrading();
  app.ports.finishGrading(await gradeWith('$&'));
  await waitForPods('6 Pods, overloaded');
  await capture('Enter makes the workspace, and the warm-up opens');
  await capture('e opens the file', 'e');
  expect(app.ports.calls.join()).toContain('edit /home/ada/my-cluster/start/warm-up.ts');
  expect(countWords([...frames, stub])).toBeLessThanOrEqual(400);
  expect(keys).toBeLessThanOrEqual(10);

  await save(`return nodes.${pickEmptiestNode}`, 'not ready, 2 Pods cannot run');
  await capture('The first save is half right');
  await save(`return nodes.filter(({ ready }) => ready).${pickEmptiestNode}`, 'All 6 Pods run');
  await capture('The second one passes');
  expect(frames.at(-1)).toContain('Your function works.');
  await capture('] shows the map', ']');
  expect(frames.at(-1)).toContain('kube-apiserver');
  await capture('The map offers the scene', 'down');
  expect(frames.at(-1)).toContain('Press w to watch');
  await capture('] opens the first lesson', ']');
  expect(await app.lastFrame()).toContain('The whole picture ›');
  expectGolden(import.meta.dirname, 'walk-first-evening', frames.join('\n\n'));
});

it('little reading separates the warm-up from the first step that schedules a Pod', async () => {
  const first = catalog.find(({ id }) => id === coursePath.core[0]!.exercises[1])!;
  const content = createContentPort(createContext());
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
  const ruleCount = Number(/rules 1 to (\d+)/.exec(read('stub.ts'))![1]);
  const [, code] = /```ts\n([^`]*)```/.exec(read('hints.md'))!;
  const stepMinutes = estimateMinutes({
    words,
    rules: ruleCount,
    lines: code!.match(/^.*\w.*$/gm)!.length,
  });
  const [overview, exerciseLesson] = lessons.map(measureLesson) as [LessonSize, LessonSize];
  expect(overview.words + exerciseLesson.words + words).toBeLessThanOrEqual(1250);
  expect(estimateReadingMinutes(exerciseLesson) + stepMinutes).toBeLessThanOrEqual(16);
  expect(
    estimateReadingMinutes(overview) + estimateReadingMinutes(exerciseLesson) + stepMinutes,
  ).toBeLessThanOrEqual(25);
});

it('the first step passes on its own, and a solution written for the old step order keeps its points', async () => {
  const exercise = findExercise(catalog, 'scheduler/node-resources-fit');
  const pointsOf = async (text: string) => {
    const path = join(folder, exercise.file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
    return (await grader.grade({ exercise, root: folder })).points;
  };
  const [, code] = /```ts\n([^`]*)```/.exec(readFileSync(join(exercise.dir, 'hints.md'), 'utf8'))!;
  const firstStepOnly = readFileSync(join(exercise.dir, 'stub.ts'), 'utf8').replace(
    /throw new .*/,
    code!,
  );
  expect(await pointsOf(firstStepOnly)).toBe(30);

  const older = readFileSync(join(exercise.answerKey, 'released', 'reference-9298a763.ts'), 'utf8');
  const withoutScore = older.replace('return nodeInfos.map', 'throw new Error(); $&');
  expect(await pointsOf(withoutScore)).toBe(75);
  expect(await pointsOf(withoutScore.replace('const places', 'throw new Error(); $&'))).toBe(45);
});

it.each(catalog.filter(({ heart }) => heart))(
  'no hint for $id starts with a signature from the stub, or with "read the rules"',
  ({ dir }) => {
    const stubLines = readFileSync(join(dir, 'stub.ts'), 'utf8')
      .split('\n')
      .map((line) => line.trim());
    const hints = readFileSync(join(dir, 'hints.md'), 'utf8');
    const firstLines = [...hints.matchAll(/```ts\n\s*(.*)/g)].map(([, line]) => line!);
    expect(firstLines.filter((line) => /[{(]$/.test(line) && stubLines.includes(line))).toEqual([]);
    expect(hints).not.toMatch(/^1\. Read rule/m);
  },
);

/** Counts the words that the learner reads. A line that appears in several frames counts once. */
function countWords(texts: readonly string[]): number {
  const lines = new Set(
    texts.flatMap((text) => text.split('\n')).filter((line) => !/^#####/.test(line)),
  );
  return [...lines].join('\n').match(/\p{L}[\p{L}\p{N}'’./-]*/gu)?.length ?? 0;
}
