// The commands that bring work back, in the situations where people need them.
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { readCatalog } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { findWorkspace, hasPassed, openProgress } from '../../learner/index.ts';
import { createTempDir } from '../../learner/testing/temporary-course.ts';
import { quoteShellArg } from '../../platform/index.ts';
import { CancelledError } from '../interrupt.ts';
import { openUi } from '../testing/open-ui.ts';
import { runCourseInProcess } from '../testing/run-course-in-process.ts';
import { shareGrader } from '../testing/share-grader.ts';
import { Computer, createTwoComputers } from '../testing/two-computers.ts';
import { type Answer, confirmIfAttended } from './confirm.ts';
import { checkMirror } from './doctor-disk.ts';

vi.mock('./confirm.ts');
vi.mock('../../grader/type-check.ts', () => ({ findTypeErrors: async () => null }));
shareGrader();

const [warmUp, taints] = ['start/warm-up', 'scheduler/taints-tolerations'].map((id) => {
  const { file, dir, answerKey } = readCatalog(courseRoot).find((each) => each.id === id)!;
  const read = (...path: string[]) => readFileSync(join(...path), 'utf8');
  return { id, file, stub: read(dir, 'stub.ts'), solution: read(answerKey, 'reference.ts') };
}) as [Sample, Sample];

interface Sample {
  id: string;
  file: string;
  stub: string;
  solution: string;
}

let pc: Computer;
let other: Computer;

const answerWith = (answer: Answer) => vi.mocked(confirmIfAttended).mockResolvedValue(answer);
const lastQuestion = () => vi.mocked(confirmIfAttended).mock.lastCall?.[0];

async function grade({ id, file, solution }: Sample, text = solution, computer = pc) {
  computer.write(file, text);
  await computer.course('grade', id);
}

const listPassed = (computer = pc) => {
  vi.stubEnv('XDG_DATA_HOME', computer.dataDir);
  const progress = openProgress(findWorkspace({ from: computer.dir })).read();
  return [warmUp.id, taints.id].filter((id) => hasPassed(progress, id));
};

beforeEach(async () => {
  vi.mocked(confirmIfAttended).mockReset();
  answerWith('unanswered');
  [pc, other] = await createTwoComputers(createTempDir());
  vi.stubEnv('XDG_DATA_HOME', pc.dataDir);
});
afterEach(() => void vi.unstubAllEnvs());

describe('in another directory', () => {
  const formatPointer = (dir: string) => `--workspace ${quoteShellArg(dir)}.`;
  const runElsewhere = async (...args: string[]) => {
    const { out, err } = await runCourseInProcess(createTempDir(), args, {
      XDG_DATA_HOME: pc.dataDir,
    });
    return out + err;
  };

  it.each(['launch', 'list', 'grade', 'init', 'init --restore', 'undo --workspace typo'])(
    "%s points to the learner's workspace",
    async (commandLine) => {
      expect(await runElsewhere(...commandLine.split(' '))).toContain(formatPointer(pc.dir));
    },
  );

  it('points to where a workspace was moved, and not to where it was', async () => {
    const moved = join(createTempDir(), 'moved');
    renameSync(pc.dir, moved);
    expect(await runElsewhere('grade')).not.toContain("There's a workspace");
    await pc.course('list', '--workspace', moved);
    expect((await runElsewhere('grade')).match(/(?<=To use it, go there or pass ).*/g)).toEqual([
      formatPointer(moved),
    ]);
  });
});

describe('init --restore', () => {
  it('keeps work from another computer in a new clone, and adds what was never pushed', async () => {
    await grade(warmUp, '// draft');
    await grade(taints);
    other.write(warmUp.file, warmUp.solution);
    other.commit();
    other.git('push');
    pc.clone();
    const { code, out } = await pc.course('init', '--restore');
    expect([code, pc.read(warmUp.file), pc.read(taints.file)]).toEqual([
      0,
      warmUp.solution,
      taints.solution,
    ]);
    expect(out).toContain(`Restored ${taints.file}.`);
  });

  it("replaces an old backup's draft with better work, but asks if it's merely later", async () => {
    await grade(warmUp, '// draft');
    await grade(taints, '// draft');
    pc.backUp();
    await grade(warmUp);
    await grade(taints, '// later draft');
    pc.remove('.');
    pc.unpack();
    expect((await pc.course('list')).err).toContain('--restore` to get back your code in 2 files');
    const { out } = await pc.course('init', '--restore');
    expect([pc.read(warmUp.file), pc.read(taints.file)]).toEqual([warmUp.solution, '// draft']);
    expect(out).toContain(
      `Skipped ${taints.file}. To go ahead anyway, run:\n  npx course init my-cluster --restore --yes`,
    );
    await pc.course('init', 'my-cluster', '--restore', '--yes');
    expect(pc.read(taints.file)).toBe('// later draft');
  });

  it("keeps code that it has never seen, and points to a saved version only if that's better", async () => {
    await grade(warmUp);
    await grade(taints);
    pc.write(warmUp.file, '// a draft from an old backup');
    pc.write(taints.file, `${taints.solution}// finished elsewhere`);
    const { code, err } = await pc.course('init', '--restore', '--yes');
    expect([code, pc.read(warmUp.file)]).toEqual([2, '// a draft from an old backup']);
    expect(err).toContain(`Kept ${warmUp.file}. A saved version is better (100 of 100).`);
    expect(err).not.toContain(taints.file);
    await pc.course(.../npx course (.*)/.exec(err)![1]!.split(' '));
    expect(pc.read(warmUp.file)).toBe(warmUp.solution);
  });

  it("doesn't mistake a backup next door for the workspace", async () => {
    await grade(warmUp);
    pc.backUp();
    pc.remove('.');
    await pc.course('init', '--restore');
    expect(pc.read(warmUp.file)).toBe(warmUp.solution);
  });

  it('says when there was yet another workspace at the same path', async () => {
    await grade(warmUp);
    pc.remove('.');
    await pc.course('init');
    await grade(taints, '// draft');
    pc.remove('.');
    expect((await pc.course('init', '--restore')).out).toContain(
      'work from your earlier workspace',
    );
  });

  it("doesn't upgrade the other files of a clone, which could block a pull", async () => {
    await grade(warmUp);
    pc.git('rm', 'README.md');
    pc.write(warmUp.file, warmUp.stub);
    await pc.course('init', '--restore');
    expect([pc.read(warmUp.file), pc.read('README.md')]).toEqual([warmUp.solution, null]);
  });
});

describe('undo', () => {
  beforeEach(async () => {
    pc.write(warmUp.file, '// draft');
    await pc.course('reset', warmUp.id, '--yes');
  });

  it("doesn't replace a finished file unattended, even if it was never graded", async () => {
    pc.write(warmUp.file, warmUp.solution);
    const { code, out } = await pc.course('undo');
    expect([code, pc.read(warmUp.file)]).toEqual([2, warmUp.solution]);
    expect(out).toBe(
      `Replacing start/warm-up.ts takes start/warm-up from 100 of 100 to 0 of 100.
Skipped start/warm-up.ts. To go ahead anyway, run:
  npx course undo --yes
`,
    );
    await pc.course('undo', '--yes');
    expect(pc.read(warmUp.file)).toBe('// draft');
    await pc.course('undo', '--redo');
    expect(pc.read(warmUp.file)).toBe(warmUp.solution);
  });

  it.each([
    ['unanswered', '// draft'],
    ['yes', '// draft'],
    ['no', '// edited'],
  ] as const)('asks about later edits, and when that is %s, leaves %s', async (answer, text) => {
    pc.write(warmUp.file, '// edited');
    answerWith(answer);
    const { code, out } = await pc.course('undo');
    const warning = "The restored version doesn't have your changes to start/warm-up.ts.";
    expect([code, pc.read(warmUp.file)]).toEqual([0, text]);
    expect(answer === 'unanswered' ? out : lastQuestion()).toContain(warning);
  });

  it('keeps later edits when its question is cancelled', async () => {
    pc.write(warmUp.file, '// edited');
    vi.mocked(confirmIfAttended).mockRejectedValueOnce(new CancelledError());
    const { code } = await pc.course('undo');
    expect([code, pc.read(warmUp.file)]).toEqual([130, '// edited']);
  });

  it("doesn't ask while the file is still the stub", async () => {
    await pc.course('undo');
    expect([pc.read(warmUp.file), lastQuestion()]).toEqual(['// draft', undefined]);
  });

  it('reverses `reset --to passing` for a script, and says what that costs', async () => {
    await grade(warmUp);
    pc.write(warmUp.file, '// broken');
    await pc.course('reset', warmUp.id, '--to', 'passing');
    const { code, out } = await pc.course('undo');
    expect([code, pc.read(warmUp.file)]).toEqual([0, '// broken']);
    expect(out).toContain('from 100 of 100 to 0 of 100');
  });

  it('warns in the UI too', async () => {
    await grade(warmUp);
    expect(await (await openUi(pc.dir)).review(warmUp.id, 'undo')).toEqual([
      expect.stringContaining('from 100 of 100 to 0 of 100'),
    ]);
  });
});

describe('reset', () => {
  const importing = (code: string, { solution }: Sample) =>
    `import * as shared from '../shared.ts';\nvoid shared;\n${code}\n${solution}`;

  async function shareHelper(check: string) {
    pc.write('shared.ts', 'export const old = 1;');
    await grade(warmUp, importing('', warmUp));
    pc.write(warmUp.file, '// broken');
    pc.write('shared.ts', 'export const added = () => 1;');
    await grade(taints, importing(check, taints));
  }

  it('skips a shared file whose old version breaks another exercise', async () => {
    await shareHelper('shared.added();');
    const { code, out } = await pc.course('reset', warmUp.id, '--to', 'passing');
    expect([code, pc.read(warmUp.file), pc.read('shared.ts')]).toEqual([
      0,
      importing('', warmUp),
      'export const added = () => 1;',
    ]);
    expect(out).toContain(`Replacing shared.ts takes ${taints.id} from 100 of 100 to 0 of 100.`);
    await pc.course(.../run:\n {2}npx course (.*)/.exec(out)![1]!.split(' '));
    expect(pc.read('shared.ts')).toBe('export const old = 1;');
  });

  it("restores a shared file that doesn't, and says what that replaced", async () => {
    await shareHelper('');
    const { out } = await pc.course('reset', warmUp.id, '--to', 'passing');
    expect(pc.read('shared.ts')).toBe('export const old = 1;');
    expect(out).toContain("doesn't have your changes to shared.ts");
  });

  it('asks before it replaces edits to a file that the exercise imports', async () => {
    pc.write('shared.ts', 'export const old = 1;');
    await grade(warmUp, importing('', warmUp));
    pc.write(warmUp.file, '// broken');
    pc.write('shared.ts', '// never graded');
    answerWith('no');
    await pc.course('reset', warmUp.id, '--to', 'passing');
    expect(lastQuestion()).toContain('Replace shared.ts anyway?');
    expect([pc.read(warmUp.file), pc.read('shared.ts')]).toEqual([
      importing('', warmUp),
      '// never graded',
    ]);
  });

  it('says when the stub breaks an exercise that imports the file', async () => {
    pc.write(warmUp.file, `${warmUp.solution}export const added = () => 1;`);
    await grade(
      taints,
      `import { added } from '../start/warm-up.ts';\nadded();\n${taints.solution}`,
    );
    const { out } = await pc.course('reset', warmUp.id, '--yes');
    expect(pc.read(warmUp.file)).toBe(warmUp.stub);
    expect(out).toContain(`takes ${taints.id} from 100 of 100 to 0 of 100`);
  });

  it('lists versions with their times and scores, and restores one by its id', async () => {
    await grade(warmUp);
    await grade(warmUp, '// draft');
    const { out } = await pc.course('reset', warmUp.id, '--list');
    const rows = [...out.matchAll(/^ {2}(\w{7}) {2}.* \d\d:\d\d {2}(.*)$/gm)];
    expect(rows.map((row) => row[2])).toEqual(['100 of 100', '0 of 100    your file now']);
    await pc.course('reset', warmUp.id, '--to', rows[0]![1]!);
    expect(pc.read(warmUp.file)).toBe(warmUp.solution);
  });

  it('finds a pass from a release of the site that saved no versions', async () => {
    await grade(warmUp);
    pc.remove('.course/versions');
    pc.remove('../data');
    await pc.course('reset', warmUp.id, '--yes');
    await pc.course('reset', warmUp.id, '--to', 'passing');
    expect(pc.read(warmUp.file)).toBe(warmUp.solution);
  });
});

describe('with the UI open', () => {
  beforeEach(() => grade(warmUp));

  it('git clean costs nothing', async () => {
    const ui = await openUi(pc.dir);
    pc.git('clean', '-xfd');
    expect([await ui.tick(), listPassed()]).toEqual([null, [warmUp.id]]);
  });

  it.each([
    ['deleted', () => pc.remove('.'), 'npx course init my-cluster --restore'],
    ['moved', () => renameSync(pc.dir, join(pc.home, 'moved')), '--workspace moved'],
  ])('a workspace that is %s leaves nothing in the way', async (_, lose, advice) => {
    const ui = await openUi(pc.dir);
    lose();
    expect(await ui.tick()).toContain('Your workspace is gone');
    const { err } = await pc.course('list', '--workspace', 'my-cluster');
    expect(err).toContain("doesn't exist");
    expect(err).toContain(advice);
  });

  it('a .course/ that a running cluster recreates is completed', async () => {
    pc.git('clean', '-xfd');
    pc.write('.course/cluster/log', '');
    expect([(await pc.course('list')).code, listPassed()]).toEqual([0, [warmUp.id]]);
  });
});

it("doctor reports a copy that can't be written, and brings it up to date once it can", async () => {
  renameSync(pc.dataDir, `${pc.dataDir} aside`);
  writeFileSync(pc.dataDir, '');
  await grade(warmUp);
  const workspace = findWorkspace({ from: pc.dir });
  expect(checkMirror(workspace)).toMatchObject({
    state: 'bad',
    found: expect.stringContaining('latest work'),
  });
  pc.remove('../data');
  renameSync(`${pc.dataDir} aside`, pc.dataDir);
  expect(checkMirror(workspace).state).toBe('good');
  pc.remove('.');
  await pc.course('init', '--restore');
  expect(pc.read(warmUp.file)).toBe(warmUp.solution);
});

describe("someone else's repository", () => {
  async function cloneFromFriend(friend: Computer) {
    await grade(warmUp, warmUp.solution, friend);
    friend.commit();
    friend.git('push');
    await grade(taints);
    new Computer(pc.home, friend.remote).clone();
  }

  it.each([
    ['that is unrelated', async () => (await createTwoComputers(createTempDir()))[0]],
    [
      'that is a fork of the same template',
      async () => {
        const friend = new Computer(join(other.home, '../friend'), join(other.home, 'fork.git'));
        other.git('clone', '--bare', other.remote, friend.remote);
        friend.clone();
        return friend;
      },
    ],
  ])("%s doesn't get your progress by having your old path", async (_, createFriend) => {
    await cloneFromFriend(await createFriend());
    const { err } = await pc.course('list');
    expect([listPassed(), pc.git('status', '--porcelain')]).toEqual([[warmUp.id], '']);
    expect(err).toContain('if you want the work from your earlier workspace');
    expect(await pc.course('init', '--restore')).toMatchObject({
      code: 2,
      err: expect.stringContaining('--yes'),
    });
    await pc.course('init', '--restore', '--yes');
    expect(pc.read(taints.file)).toBe(taints.solution);
  });

  it('can be started fresh, on every computer', async () => {
    await grade(warmUp, warmUp.solution, other);
    other.commit();
    other.git('push');
    pc.clone();
    expect((await pc.course('list')).err).toContain('Not yours? Run npx course init --fresh.');
    expect((await pc.course('init', '--fresh')).code).toBe(2);
    expect(listPassed()).toEqual([warmUp.id]);
    await pc.course('init', '--fresh', '--yes');
    pc.commit();
    pc.git('push');
    const third = new Computer(createTempDir(), pc.remote);
    for (const computer of [pc, third]) {
      computer.clone();
      expect((await computer.course('solution', warmUp.id)).code).toBe(2);
      expect([computer.read(warmUp.file), listPassed(computer)]).toEqual([warmUp.stub, []]);
    }
  });
});

it("init doesn't name every file that it leaves alone", async () => {
  expect((await pc.course('init')).out).toMatch(/^Left \d+ files unchanged\.$/m);
});
