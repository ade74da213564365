import { type ChildProcess, spawn } from 'node:child_process';
import { chmodSync, closeSync, openSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { build } from 'esbuild';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { courseRoot } from '../../../../grader/index.ts';
import { findDescendantsByName, listDescendants } from '../../../../grader/sandbox/process-tree.ts';
import { createTempDir } from '../../../../test/support/create-temp-dir.ts';
import { hasExited } from '../../../../test/support/live-workspace.ts';
import { nightly } from '../../../../test/support/nightly.ts';
import { canGrade, grade } from './testing/projects.ts';

/** The grader searches for the course root above its own file. */
const grader = join(courseRoot, 'tmp', `doomed-grader-${process.pid}.mjs`);
const withDaemon = "#!/bin/sh\n(trap '' TERM HUP; setsid sleep 600 &)\nexec sleep 600";

beforeAll(() =>
  build({
    entryPoints: [join(import.meta.dirname, 'testing', 'doomed-grader.ts')],
    bundle: true,
    platform: 'node',
    format: 'esm',
    outfile: grader,
    logLevel: 'warning',
  }),
);
afterAll(() => rmSync(grader));

function startGrader(run: string, env: object, extraFds: (number | 'ignore')[] = []): ChildProcess {
  const child = spawn(process.execPath, [grader, run], {
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'inherit', ...extraFds],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  return child;
}

/** Resolves to all descendants, once this many of them are `sleep`. */
async function waitForSleepers(pid: number, count: number, ignored: number[] = []) {
  const isNew = (each: number) => !ignored.includes(each);
  const find = () => findDescendantsByName(pid, 'sleep').filter(isNew);
  await expect.poll(find, { timeout: 200_000 }).toHaveLength(count);
  return listDescendants(pid).filter(isNew);
}

async function expectExits(pids: readonly number[]): Promise<void> {
  await expect.poll(() => pids.filter((pid) => !hasExited(pid))).toEqual([]);
}

describe.runIf(canGrade)('a grader', () => {
  it("doesn't pass its own descriptors to a project", async () => {
    const fd = openSync(join(createTempDir('course-killed-'), 'grades.csv'), 'w');
    onTestFinished(() => closeSync(fd));
    // Node only keeps an inherited descriptor from its children if there's no gap before it.
    const fds = [...Array<'ignore'>(100).fill('ignore'), fd];
    const run =
      '#!/bin/sh\nexec find /proc/self/fd/ /proc/1/fd/ -lname "*.csv" -o -lname "socket*"';
    const child = startGrader(run, {}, fds);
    const [, output] = (await text(child.stdout!)).split('Its latest output:\n');
    expect(output).toBe('`/proc/self/fd/1`\n`/proc/self/fd/2`\n`/proc/1/fd/1`\n`/proc/1/fd/2`\n');
  });

  it('holds a project without bubblewrap, and never starts it', async () => {
    const path = join(createTempDir('course-killed-'), 'started');
    const child = startGrader(`#!/bin/sh\n: >${path}`, { PATH: dirname(path) });
    expect(await text(child.stdout!)).toContain("only runs in bubblewrap, which doesn't work here");
    expect(readdirSync(dirname(path))).toEqual([]);
  });

  it("leaves no process or file behind when it's killed", async () => {
    const TMPDIR = createTempDir('course-killed-');
    const child = startGrader(withDaemon, { TMPDIR });
    const pids = await waitForSleepers(child.pid!, 2);
    child.kill('SIGKILL');
    await expectExits(pids);
    expect(readdirSync(TMPDIR)).toEqual([]);
  });

  it("leaves nothing behind when it's killed while a sandbox starts", async () => {
    // Like bubblewrap's child during its setup, this one isn't tied to its parent yet.
    const bin = createTempDir('course-killed-', '/tmp');
    const script = `#!/bin/sh
      case "$*" in *launcher.cjs*) sleep 600 & wait;; esac
      PATH='${process.env.PATH}' exec bwrap "$@"`;
    chmodSync(bin, 0o755);
    writeFileSync(join(bin, 'bwrap'), script, { mode: 0o755 });
    const child = startGrader(withDaemon, { PATH: `${bin}:${process.env.PATH}` });
    const pids = await waitForSleepers(child.pid!, 1);
    child.kill('SIGKILL');
    await expectExits(pids);
  });

  it('ends the sandbox when its signal is aborted', nightly, async () => {
    const earlier = listDescendants(process.pid);
    const controller = new AbortController();
    const result = grade({ run: withDaemon }, { signal: controller.signal });
    const pids = await waitForSleepers(process.pid, 2, earlier);
    controller.abort(new Error('interrupted'));
    await expect(result).rejects.toThrow('interrupted');
    await expectExits(pids);
  });

  it('holds a project whose judge is killed, and tries it again next time', nightly, async () => {
    const earlier = listDescendants(process.pid);
    const result = grade({ run: withDaemon });
    const pids = await waitForSleepers(process.pid, 2, earlier);
    process.kill(pids[0]!, 'SIGKILL');
    expect((await result).hold).toMatchObject({ reason: 'judge-failed', retry: true });
    await expectExits(pids);
  });
});
