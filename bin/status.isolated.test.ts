// A model-based test of a learner's months on two computers. After each random step, every view
// must agree with grading the files from scratch, everything that ever passed must be recoverable,
// and no command may have replaced work without saving it and saying so.
// STATUS_SEEDS selects other seeds, such as `7` or `1-100`.

import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterAll, expect, it, onTestFailed, vi } from 'vitest';
import { type Exercise, readCatalog } from '../exercises/index.ts';
import {
  listStubVersions,
  readStubHistory,
  stubHistoryFile,
} from '../exercises/stub-updates/index.ts';
import { Grader } from '../grader/engine/grader.ts';
import {
  courseRoot,
  type GradeRequest,
  type ResultRecord,
  readSources,
  type Sources,
} from '../grader/index.ts';
import {
  findWorkspace,
  hasPassed,
  markGoalReached,
  markLessonRead,
  openProgress,
  unlessMissing,
} from '../learner/index.ts';
import { createTempDir } from '../learner/testing/temporary-course.ts';
import type { Files } from '../learner/versions/file-content.ts';
import { openJournal } from '../learner/versions/log.ts';
import { findVersion, listVersions, readVersion } from '../learner/versions/versions.ts';
import { seededRandom } from '../libraries/kit/random.ts';
import { sum } from '../platform/index.ts';
import { splitCases } from '../test/support/nightly.ts';
import { listSeeds } from '../test/support/seeds.ts';
import { chooseOwnParts, clusterTarget } from './commands/own-parts.ts';
import { type OpenUi, openUi } from './testing/open-ui.ts';
import { Computer, createTwoComputers } from './testing/two-computers.ts';

const catalog = readCatalog(courseRoot);
const ids = ['scheduler/taints-tolerations', 'scheduler/node-resources-fit'];
const exercises = ids.map((id) => catalog.find((each) => each.id === id)!);
const lessons = [...new Set(catalog.filter(({ heart }) => heart).map(({ lesson }) => lesson))];
const helper = 'scheduler/helper.ts';
const files = [...exercises.map(({ file }) => file), helper];
const stepsPerSeed = 30;

// The commands share one real grader, which remembers each verdict by the contents of the files.
const realGrader = Grader.open();
const records = new Map<string, ResultRecord>();
async function grade({ exercise, root }: GradeRequest) {
  const read = (file: string) => unlessMissing(() => readFileSync(join(root, file), 'utf8'), null);
  const key = JSON.stringify([exercise.id, read(exercise.file), read(helper)]);
  if (!records.has(key)) records.set(key, await realGrader.grade({ exercise, root }));
  return records.get(key)!;
}
async function gradeForCommand(request: GradeRequest) {
  const record = await grade(request);
  const pc = [...models.keys()].find(({ dir }) => dir === request.root);
  if (pc && isStarted(pc, request.exercise)) models.get(pc)!.see(pc, record);
  return record;
}
vi.spyOn(Grader, 'open').mockReturnValue({
  grade: gradeForCommand,
  warmUp() {},
  close: async () => {},
} as never);
vi.mock('../grader/type-check.ts', () => ({ findTypeErrors: async () => null }));
afterAll(() => realGrader.close());

const stubHistory = readStubHistory(join(courseRoot, 'exercises', stubHistoryFile));
const listStubs = ({ dir, file }: Exercise) => [
  readFileSync(join(dir, 'stub.ts'), 'utf8'),
  ...listStubVersions(stubHistory, file),
];

function listEdits(exercise: Exercise) {
  const solution = readFileSync(join(exercise.answerKey, 'reference.ts'), 'utf8');
  return [
    solution,
    solution.replaceAll('\n', '\r\n'),
    `import './helper.ts';\n${solution}`,
    `import * as helper from './helper.ts';\nif (!helper.isNew) throw new Error();\n${solution}`,
    solution.replace(' === ', ' !== '),
    `${solution}\nfunction (`,
    `${listStubs(exercise).at(-1)}\nexport const mine = 1;\n`,
  ];
}

const helpers = ['export {};', 'export const isNew = true;', 'throw new Error();'];

/** What one computer must never forget. */
class Model {
  readonly lessons = new Set<string>();
  /** By exercise: the file that was graded last, and every solution that passed. */
  readonly graded = new Map<string, string>();
  readonly passing = new Map<string, Sources[]>(ids.map((id) => [id, []]));
  ui: OpenUi | undefined;

  see(pc: Computer, { exercise: id, status }: Pick<ResultRecord, 'exercise' | 'status'>) {
    this.graded.set(id, pc.read(`${id}.ts`)!);
    if (status === 'passed') this.passing.get(id)!.push(readSources(pc.dir, `${id}.ts`));
  }
}

const models = new Map<Computer, Model>();

interface Turn {
  pc: Computer;
  model: Model;
  exercise: Exercise;
  check(): Promise<void>;
  pick<T>(items: readonly T[]): T;
}

const getWorkspace = (pc: Computer) => findWorkspace({ from: pc.dir });
const ownFiles = ['.', ':!.course-progress'];

/** Asserts that `act` only replaces work that it saves, and names in what it returns. */
async function expectNoSilentLoss(pc: Computer, act: () => Promise<string>) {
  const stubs = exercises.flatMap(listStubs);
  const before = files.map((file) => [file, pc.read(file)] as const);
  const output = await act();
  for (const [file, text] of before) {
    if (text === null || text === pc.read(file) || stubs.includes(text)) continue;
    expect(output).toContain(file);
    const journal = openJournal(pc.dir);
    const saved = journal.read().map((entry) => journal.readFiles(entry.before)?.get(file));
    expect(saved.map(String)).toContain(text);
  }
}

async function expectNoLowerScore(pc: Computer, guarded: Exercise[], act: () => Promise<unknown>) {
  const getScores = () => Promise.all(guarded.map((each) => gradeFromScratch(pc, each)));
  const before = await getScores();
  await act();
  for (const [index, { points }] of (await getScores()).entries())
    expect(points).toBeGreaterThanOrEqual(before[index]!.points);
}

async function run(pc: Computer, ...args: string[]) {
  // An open UI gets to every change first.
  await models.get(pc)?.ui?.tick();
  let result!: Awaited<ReturnType<Computer['course']>>;
  await expectNoSilentLoss(pc, async () => {
    result = await pc.course(...args);
    return result.out;
  });
  expect(result.code, result.err).not.toBe(70);
  expect(result.err).not.toContain('incomplete workspace');
  return result;
}

const list = async (pc: Computer) => JSON.parse((await run(pc, 'list', '--json')).out);

/** Runs a git command that merges. Only the learner's own files may conflict, and nothing may block it. */
function merge(pc: Computer, ...args: string[]) {
  try {
    pc.git(...args);
  } catch (error) {
    const conflicts = pc.git('diff', '--name-only', '--diff-filter=U');
    expect(conflicts, String(error)).toMatch(/^((scheduler\/.*|assignment\.json)\n)+$/);
    if (args.includes('--rebase')) pc.git('rebase', '--abort');
    else pc.commit(...ownFiles);
  }
}

function push(pc: Computer) {
  pc.commit();
  merge(pc, 'pull', '--no-rebase', '-Xours');
  pc.git('push');
}

const edit = ({ pc, exercise, pick }: Turn) => pc.write(exercise.file, pick(listEdits(exercise)));

function resetTo(pc: Computer, exercise: Exercise, version: string) {
  const others = exercises.filter((each) => each !== exercise);
  return expectNoLowerScore(pc, others, () => run(pc, 'reset', exercise.id, '--to', version));
}

const restore = (pc: Computer) =>
  expectNoLowerScore(pc, exercises, () => run(pc, 'init', '--restore'));

/** Restores after `lose`. A file comes back as it was, or as the later work that a backup lacked. */
async function loseAndRestore({ pc, model }: Turn, lose: () => void) {
  const started = exercises.filter((each) => isStarted(pc, each));
  if (started.length === 0) return;
  const before = started.map(({ id, file }) => [pc.read(file), model.graded.get(id)]);
  lose();
  await run(pc, 'init', '--restore');
  for (const [index, { file }] of started.entries()) expect(before[index]).toContain(pc.read(file));
}

/** Passes an exercise with code that this computer has never seen. */
function solveAnew(pc: Computer, exercise: Exercise) {
  pc.write(exercise.file, `${listEdits(exercise)[0]}// ${records.size}\n`);
  return run(pc, 'grade', exercise.id);
}

const steps: Record<string, (turn: Turn) => unknown> = {
  edit,
  'edit and grade': (turn) => {
    edit(turn);
    return run(turn.pc, 'grade', turn.exercise.id);
  },
  solve: ({ pc, exercise }) => pc.write(exercise.file, listEdits(exercise)[0]!),
  'use a helper, and edit it': async ({ pc, exercise, pick, check }) => {
    pc.write(exercise.file, `import './helper.ts';\n${listEdits(exercise)[0]}`);
    await check();
    pc.write(helper, pick(helpers));
  },
  'change the helper for the other exercise': async ({ pc, exercise, check }) => {
    pc.write(helper, helpers[0]!);
    pc.write(exercise.file, listEdits(exercise)[2]!);
    await check();
    const other = exercises.find((each) => each !== exercise)!;
    pc.write(exercise.file, listEdits(exercise)[4]!);
    pc.write(helper, helpers[1]!);
    pc.write(other.file, listEdits(other)[3]!);
    await check();
    await resetTo(pc, exercise, 'passing');
  },
  'go back to a stub': ({ pc, exercise, pick }) =>
    pc.write(exercise.file, pick(listStubs(exercise))),
  delete: ({ pc, exercise, pick }) => pc.remove(pick([exercise.file, helper])),
  'grade several': async ({ pc }) => {
    const { next } = await list(pc);
    await run(pc, 'grade', ...ids);
    expect((await list(pc)).next).toBe(next);
  },
  reset: ({ pc, exercise }) => run(pc, 'reset', exercise.id, '--yes'),
  'reset to passing': ({ pc, exercise }) => resetTo(pc, exercise, 'passing'),
  'reset to a listed version': async ({ pc, exercise, pick }) => {
    const { out } = await run(pc, 'reset', exercise.id, '--list');
    await resetTo(pc, exercise, pick(out.match(/\b[0-9a-f]{7}\b/g) ?? ['graded']));
  },
  undo: ({ pc, pick }) => run(pc, 'undo', ...pick([[], ['--redo'], ['--yes']])),
  'undo late': async (turn) => {
    const { pc, exercise } = turn;
    pc.write(exercise.file, listEdits(exercise)[5]!);
    await run(pc, 'reset', exercise.id, '--yes');
    pc.write(exercise.file, listEdits(exercise)[0]!);
    await expectNoLowerScore(pc, exercises, () => run(pc, 'undo'));
  },
  restore: ({ pc }) => restore(pc),
  'open or close the UI': async ({ pc, model }) => {
    model.ui = model.ui ? undefined : await openUi(pc.dir);
  },
  'undo in the UI, unless it warns': async ({ pc, model, exercise }) => {
    const ui = model.ui ?? (await openUi(pc.dir));
    if ((await ui.review(exercise.id, 'undo')).length > 0) return;
    await expectNoLowerScore(pc, exercises, () =>
      expectNoSilentLoss(pc, async () => ui.reset(exercise.id, 'undo').join()),
    );
  },
  'back up': ({ pc }) => pc.backUp(),
  'unpack the backup': async ({ pc, exercise, pick, check }) => {
    await solveAnew(pc, exercise);
    pc.remove('.');
    pc.unpack();
    if (pick([true, false])) await check();
    if (pick([true, false])) await restore(pc);
  },
  'unpack a download from the site': async ({ pc, model, exercise, pick }) => {
    // The site runs the same code, and its own tests cover the download.
    const site = new Computer(createTempDir(), '');
    await site.course('init');
    await solveAnew(site, exercise);
    // Earlier releases of the site saved no versions.
    if (pick([true, false])) site.remove('.course/versions');
    pc.unpack(site.dir);
    model.see(pc, { exercise: exercise.id, status: 'passed' });
  },
  'lose the data directory for a while': async ({ pc, exercise, pick, check }) => {
    const aside = `${pc.dataDir} aside`;
    renameSync(pc.dataDir, aside);
    if (pick([true, false])) writeFileSync(pc.dataDir, 'Nothing can be saved here.');
    await solveAnew(pc, exercise);
    await check();
    rmSync(pc.dataDir, { recursive: true });
    renameSync(aside, pc.dataDir);
    await list(pc);
    pc.clone();
  },
  'move the workspace and back': async ({ pc, model }) => {
    renameSync(pc.dir, `${pc.dir} moved`);
    await model.ui?.tick();
    await pc.course('list', '--workspace', `${pc.dir} moved`);
    renameSync(`${pc.dir} moved`, pc.dir);
  },
  update: async ({ pc, exercise }) => {
    const stubs = listStubs(exercise);
    const wasStub = stubs.includes(pc.read(exercise.file)!);
    await run(pc, 'update');
    if (wasStub) expect(pc.read(exercise.file)).toBe(stubs[0]);
  },
  'read and reach a goal': ({ pc, pick }) =>
    openProgress(getWorkspace(pc)).update((before) =>
      markGoalReached(
        markLessonRead(before, pick(lessons), Date.now()),
        pick(['bakery', 'tram']),
        1,
      ),
    ),
  'change the assignment': ({ pc, exercise, pick }) => {
    const assigned = Object.fromEntries(pick([ids, [exercise.id]]).map((id) => [id, 100]));
    pc.write('assignment.json', JSON.stringify({ title: 'Week', exercises: assigned }));
  },
  commit: ({ pc }) => pc.commit(),
  stash: ({ pc, pick }) => pc.git('stash', ...pick([[], ['-u']])),
  'stash, look and pop': async ({ pc, check }) => {
    pc.write('notes.txt', 'Something to stash');
    pc.git('stash', '-u');
    await check();
    pc.git('stash', 'pop');
    pc.remove('notes.txt');
  },
  checkout: ({ pc }) => pc.git('checkout', '.'),
  'visit an older commit': async ({ pc, check }) => {
    pc.commit();
    pc.git('checkout', 'HEAD~1');
    await check();
    pc.git('checkout', 'main');
  },
  clean: ({ pc }) => pc.git('clean', '-xfd'),
  push: ({ pc }) => push(pc),
  pull: ({ pc, pick }) => {
    pc.commit(...ownFiles);
    merge(pc, 'pull', pick(['--rebase', '--no-rebase']), '-Xtheirs');
  },
  'clone again': ({ pc }) => pc.clone(),
  'clone again and restore': ({ pc }) => {
    pc.clone();
    return restore(pc);
  },
  'lose the exercises': (turn) => loseAndRestore(turn, () => turn.pc.remove('scheduler')),
  'hand in from the workspace': ({ pc }) => run(pc, 'hand-in', '--out', pc.dir),
  'work on a branch and merge it': async (turn) => {
    const { pc, check } = turn;
    pc.commit();
    pc.git('checkout', '-B', 'idea');
    edit(turn);
    await check();
    pc.commit();
    pc.git('checkout', 'main');
    await check();
    pc.git('merge', '--no-edit', 'idea');
  },
  'lose the workspace': async (turn) => {
    const { pc } = turn;
    renameSync(join(pc.dir, '.git'), join(pc.home, 'git'));
    await loseAndRestore(turn, () => pc.remove('.'));
    renameSync(join(pc.home, 'git'), join(pc.dir, '.git'));
    pc.commit();
  },
};

function isStarted(pc: Computer, exercise: Exercise) {
  const text = pc.read(exercise.file);
  return text !== null && !listStubs(exercise).includes(text);
}

async function gradeFromScratch(pc: Computer, exercise: Exercise) {
  const { id } = exercise;
  if (!isStarted(pc, exercise)) return { id, status: 'none', points: 0 };
  const { status, points } = await grade({ exercise, root: pc.dir });
  return { id, status, points };
}

type Truth = Awaited<ReturnType<typeof gradeFromScratch>>[];
const listPassing = (truth: Truth) =>
  truth.filter(({ status }) => status === 'passed').map(({ id }) => id);

function listAssigned(pc: Computer, truth: Truth) {
  const text = pc.read('assignment.json');
  return text === null ? null : truth.filter(({ id }) => text.includes(id));
}

const views: ((pc: Computer, truth: Truth) => Promise<void>)[] = [
  async (pc, truth) => {
    const shown = await list(pc);
    for (const each of truth) expect(shown.exercises).toContainEqual(expect.objectContaining(each));
    const points = listAssigned(pc, truth)?.map((each) => each.points);
    expect(shown.assignment?.points).toBe(points && sum(points));
  },
  async (pc, truth) => {
    const { out } = await run(pc, 'list');
    const ticked = ids.filter((id) => new RegExp(`✓ exercise +${id}`).test(out));
    expect(ticked).toEqual(listPassing(truth));
    const isDone = listAssigned(pc, truth)?.every(({ status }) => status === 'passed') ?? false;
    expect(out.includes('Your assignment is done')).toBe(isDone);
    expect(out).not.toContain('Full course:');
  },
  async (pc, truth) => {
    const { out } = await run(pc, 'launch');
    const ticked = ids.filter((id) => new RegExp(`✓.*\\n +npx course open ${id}`).test(out));
    expect(ticked).toEqual(listPassing(truth));
  },
  async (pc, truth) => {
    const { out } = await run(pc, 'built');
    expect(ids.filter((id) => out.includes(id))).toEqual(listPassing(truth));
  },
  async (pc, truth) => {
    const { out } = await run(pc, 'hand-in');
    const started = (listAssigned(pc, truth) ?? truth).filter(({ status }) => status !== 'none');
    expect(out === '').toBe(started.length === 0);
    for (const { id, points } of started)
      expect(out).toMatch(new RegExp(`${id}.ts +(${points} of 100${points ? '' : '|included'})`));
  },
  async (pc, truth) => {
    // Like every command, this one recreates `.course/` after `git clean`. It grades nothing.
    await run(pc, 'language');
    const { own } = await chooseOwnParts(clusterTarget, catalog, { workspace: pc.dir });
    expect([...own].sort()).toEqual(listPassing(truth).sort());
  },
];

const formatSources = (sources: Files | null | undefined) => sources && [...sources].join();

function checkHistory(pc: Computer, model: Model, truth: Truth) {
  const workspace = getWorkspace(pc);
  const progress = openProgress(workspace).read();
  for (const id of Object.keys(progress.lessons)) model.lessons.add(id);
  expect(Object.keys(progress.lessons).sort()).toEqual([...model.lessons].sort());
  for (const [index, exercise] of exercises.entries()) {
    const { id, file } = exercise;
    const recover = (selector: string) => {
      const version = findVersion(workspace, exercise, selector);
      return version && readVersion(workspace, exercise, version);
    };
    if (truth[index]!.status === 'none')
      expect(recover('graded')?.get(file)?.toString()).toBe(model.graded.get(id));
    const passing = model.passing.get(id)!;
    expect(formatSources(recover('passing'))).toBe(formatSources(passing.at(-1)));
    const saved = listVersions(workspace, exercise).filter(({ passedAt }) => passedAt);
    const recovered = saved.map((version) =>
      formatSources(readVersion(workspace, exercise, version)),
    );
    expect(new Set(recovered)).toEqual(new Set(passing.map(formatSources)));
    if (passing.length > 0) expect(hasPassed(progress, id)).toBe(true);
  }
}

for (const [seed, tier] of splitCases(listSeeds('STATUS_SEEDS', '1-2')))
  it(`keeps every view true to the files, with seed ${seed}`, tier, async () => {
    const random = seededRandom(seed);
    const pick: Turn['pick'] = (items) => items[random.intn(items.length)]!;
    const computers = await createTwoComputers(createTempDir());
    models.clear();
    for (const pc of computers) models.set(pc, new Model());
    const log: string[] = [];
    onTestFailed(() => console.log(log.join('\n')));
    const check = async (pc: Computer) => {
      const truth = await Promise.all(exercises.map((each) => gradeFromScratch(pc, each)));
      // The first view must notice a change by itself, so each gets its turn at being first.
      for (const view of new Set([pick(views), ...views])) await view(pc, truth);
      checkHistory(pc, models.get(pc)!, truth);
    };
    for (const pc of computers) {
      await list(pc);
      pc.backUp();
    }
    vi.stubEnv('XDG_DATA_HOME', computers[0].dataDir);
    models.get(computers[0])!.ui = await openUi(computers[0].dir);
    for (let count = 0; count < stepsPerSeed; count++) {
      const pc = pick(computers);
      const name = pick(Object.keys(steps));
      const exercise = pick(exercises);
      log.push(`${basename(pc.home)}: ${name} (${exercise.id})`);
      vi.stubEnv('XDG_DATA_HOME', pc.dataDir);
      await steps[name]!({ pc, model: models.get(pc)!, exercise, pick, check: () => check(pc) });
      await check(pc);
    }

    for (const model of models.values()) model.ui = undefined;
    const [laptop, desktop] = computers;
    for (const pc of [laptop, desktop, laptop]) {
      await list(pc);
      push(pc);
    }
    const shown = await list(laptop);
    push(laptop);
    const third = new Computer(join(laptop.home, '..', 'third'), laptop.remote);
    third.clone();
    expect(await list(third)).toEqual(shown);
    const readGoals = (pc: Computer) => openProgress(getWorkspace(pc)).read().goals;
    expect(readGoals(third)).toEqual(readGoals(laptop));
    expect(third.git('status', '--porcelain')).toBe('');
  });
