import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, it } from 'vitest';
import { findCluster } from '../../../cluster/index.ts';
import { firstStepFiles } from '../../../cluster/scenes/testing/first-steps.ts';
import { warmUpId } from '../../../content/index.ts';
import { readCompleteChinese } from '../../../content/testing/complete-chinese.ts';
import { courseRoot, openGrader } from '../../../grader/index.ts';
import {
  courseContents,
  createWorkspace,
  gradeFiles,
  readCourseOutline,
} from '../../../learner/index.ts';
import { findExercise, findStepToStart } from '../../../presenter/index.ts';
import { setMessages } from '../../../text/messages.ts';
import { findSymptom } from './find-symptom.ts';

const { catalog } = await readCourseOutline(courseRoot);
const folder = mkdtempSync(join(tmpdir(), 'course-symptom-'));
const { workspace } = createWorkspace(join(folder, 'my-cluster'), courseContents(catalog));
const root = workspace.dir;
const grader = await openGrader();
const store = firstStepFiles.find(({ id }) => id === 'etcd/mvcc-store')!;

afterEach(() => setMessages(undefined));
afterAll(async () => {
  await grader.close();
  rmSync(folder, { recursive: true, force: true });
});

function play(
  exercise: string,
  nextStep: number,
  source: string,
  signal = new AbortController().signal,
) {
  writeFileSync(join(root, `${exercise}.ts`), source);
  return findSymptom({ root, exercise, nextStep }, signal);
}

/** Returns the store with code that only runs when the scene reads the past. */
function whenReadingThePast(code: string): string {
  return store.source.replace(
    'return this.#history.findLast',
    `if (revision < this.#revision) ${code}\n$&`,
  );
}

it('has a file for every core exercise', () => {
  const core = catalog.filter(({ heart, component }) => heart && component !== warmUpId);
  expect(firstStepFiles.map(({ id }) => id).sort()).toEqual(core.map(({ id }) => id).sort());
});

it.each(firstStepFiles)(
  'shows $id going wrong once the steps before step $nextStep pass',
  async ({ id, nextStep, source, symptom }) => {
    expect.soft(await play(id, nextStep, source)).toBe(symptom);
    const exercise = findExercise(catalog, id);
    const record = await gradeFiles(grader, workspace, { exercise });
    expect(findStepToStart(exercise, record)).toBe(nextStep);
    expect(await findCluster(root)).toBeUndefined();
  },
);

it("speaks the learner's language", async () => {
  setMessages(readCompleteChinese());
  expect(await play(store.id, 2, store.source)).toMatch(/^预期：.*实际：.*2: green/);
});

it("reports nothing that the next step wouldn't fix", async () => {
  expect(await play(store.id, 3, store.source)).toBeNull();
});

it.each(['for (;;);', 'throw new Error("no");'])('reports nothing after %s', async (code) => {
  expect(await play(store.id, 2, whenReadingThePast(code))).toBeNull();
});

it('reports nothing once it has been aborted', async () => {
  const stop = new AbortController();
  const symptom = play(store.id, 2, store.source, stop.signal);
  stop.abort();
  expect(await symptom).toBeNull();
});
