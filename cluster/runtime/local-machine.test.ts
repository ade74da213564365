import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { findIsolation } from './isolation/find-isolation.ts';
import { LogFolder } from './log/log-folder.ts';
import { inBothWorlds } from './testing/both-worlds.ts';
import { TestMachine } from './testing/test-machine.ts';

let computer: TestMachine;
afterEach(() => computer.close());

inBothWorlds((walls) => {
  it('three web servers listen on the same port, and each tells its Pod', async () => {
    computer = new TestMachine({ walls });
    const ports = [{ containerPort: 8080 }];
    const pods = [1, 2, 3].map(() => computer.run({ image: 'web:2.1', ports }));
    const answers = await Promise.all(pods.map((uid) => computer.get(uid, 8080, '/hello')));
    expect(answers.map((answer) => answer.split('\r\n\r\n')[1])).toEqual([
      'web-1 (web:2.1) answers GET /hello\n',
      'web-2 (web:2.1) answers GET /hello\n',
      'web-3 (web:2.1) answers GET /hello\n',
    ]);
  });

  it('a container ends with the exit code of its command, and its log is complete by then', async () => {
    computer = new TestMachine({ walls });
    const uid = computer.run({ command: ['sh', '-c', 'echo one; echo two >&2; exit 3'] });
    expect(await computer.hear('ended')).toMatchObject({ exitCode: 3, reason: 'Error' });
    expect((await computer.log(uid)).split('\n').toSorted()).toEqual(['', 'one', 'two']);
  });

  it('a container that is stopped gets SIGTERM, and is killed after its grace period', async () => {
    computer = new TestMachine({ walls });
    const stop = (uid: string, gracePeriodSeconds: number) =>
      computer.machine.carryOut([{ do: 'stop-container', id: `${uid}-0`, gracePeriodSeconds }]);
    const [polite, deaf] = [computer.run({ image: 'fluentd' }), computer.run({ image: 'hang' })];
    for (const uid of [polite, deaf]) {
      // Their shells print when they have set their traps.
      await expect.poll(() => computer.log(uid)).not.toBe('');
      stop(uid, 600);
    }
    expect(await computer.hear('ended', `${polite}-0`)).toMatchObject({ exitCode: 0 });
    await expect.poll(() => computer.log(deaf)).toBe('I hang.\nI ignore SIGTERM.\n');
    stop(deaf, 0.5);
    expect(await computer.hear('ended', `${deaf}-0`)).toMatchObject({ exitCode: 137 });
  });

  it('a web server that was killed serves again after its next start', async () => {
    computer = new TestMachine({ walls });
    const uid = computer.run({ image: 'web' });
    await computer.get(uid, 80);
    computer.machine.carryOut([{ do: 'stop-container', id: `${uid}-0`, gracePeriodSeconds: 0 }]);
    await computer.hear('ended');
    computer.start(uid, { image: 'web:2' }, { restartCount: 1 });
    expect(await computer.get(uid, 80)).toContain('web-1 (web:2) answers');
  });

  it('a program that does not exist is a container that cannot run', async () => {
    computer = new TestMachine({ walls });
    computer.run({ command: ['no-such-program'] });
    expect(await computer.hear('ended')).toMatchObject({
      exitCode: 128,
      reason: 'StartError',
      message: 'exec: "no-such-program": executable file not found in $PATH',
    });
  });

  it('nothing is left of a machine that was closed', async () => {
    computer = new TestMachine({ walls });
    computer.run({ command: ['sleep', '60'] });
    await computer.hear('started');
    await computer.machine.close();
    expect(await computer.hear('ended')).toMatchObject({ exitCode: 137 });
    expect(readdirSync(computer.folder)).toEqual([]);
  });
});

const hasPgrep = spawnSync('pgrep', ['-V']).error === undefined;
if (!hasPgrep) console.warn('SKIPPED: shells that loop, because pgrep is not installed');

it.runIf(hasPgrep).each([
  ['runs', 'SIGCONT'],
  ['gets no time', 'SIGSTOP'],
])('without walls, nothing is left of shells that loop, if their keeper %s', async (_, signal) => {
  computer = new TestMachine({ walls: false });
  const sleep = `sleep 60.${process.pid}`;
  const countSleeping = () => Number(spawnSync('pgrep', ['-cfx', sleep]).stdout);
  const loops = `for i in $(seq 20); do while :; do ${sleep}; done & done; wait`;
  computer.run({ command: ['sh', '-c', loops] });
  await expect.poll(countSleeping).toBe(20);
  const keeper = Number(spawnSync('pgrep', ['-of', `keep .*${computer.folder}`]).stdout);
  expect(keeper).toBeGreaterThan(1);
  process.kill(keeper, signal);
  await computer.machine.close();
  await expect.poll(countSleeping).toBe(0);
});

it('an unknown image is told with the names of those that there are', async () => {
  computer = new TestMachine({ walls: false });
  computer.run({ image: 'oracle:17' });
  const { message } = await computer.hear('no-image');
  expect(message).toContain(
    'there is no image "oracle:17" in this cluster. Available images: web, hello, nginx,',
  );
  expect(existsSync(computer.folder)).toBe(true);
});

it('a container whose log cannot be written does not start, and others do', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'logs-'));
  const logs = new LogFolder(folder);
  computer = new TestMachine({ walls: false, logs });
  writeFileSync(join(folder, 'default_web-1_pod-1'), 'in the way');
  const [failed, well] = [computer.run({ image: 'pause' }), computer.run({ image: 'pause' })];
  expect(await computer.hear('ended', `${failed}-0`)).toMatchObject({ exitCode: 128 });
  await computer.hear('started', `${well}-0`);
  rmSync(folder, { recursive: true });
});

it.runIf(findIsolation().isAvailable)(
  'a Pod whose sandbox could not start gets another one with its next container',
  async () => {
    const disk = join(mkdtempSync(join(tmpdir(), 'disk-')), 'disk');
    writeFileSync(disk, 'in the way');
    computer = new TestMachine({ disk });
    const uid = computer.run({ image: 'pause' }, {}, { disk: true });
    expect(await computer.hear('ended')).toMatchObject({ exitCode: 128, reason: 'StartError' });
    rmSync(disk);
    computer.start(uid, { image: 'pause' }, { restartCount: 1 });
    await computer.hear('started', `${uid}-1`);
  },
);
