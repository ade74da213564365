import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { reportSkipped } from '../../test/support/report-skipped.ts';
import { findIsolation } from './isolation/find-isolation.ts';
import { LogFolder } from './log/log-folder.ts';
import { describeBothModes } from './testing/isolation-modes.ts';
import { TestMachine } from './testing/test-machine.ts';

let host: TestMachine;
afterEach(() => host.close());

describeBothModes((isolated) => {
  it("lets three web servers listen on the same port, each responding with its own Pod's name", async () => {
    host = new TestMachine({ isolated });
    const ports = [{ containerPort: 8080 }];
    const pods = [1, 2, 3].map(() => host.run({ image: 'web:2.1', ports }));
    const responses = await Promise.all(pods.map((uid) => host.get(uid, 8080, '/hello')));
    expect(responses.map((response) => response.split('\r\n\r\n')[1])).toEqual([
      'web-1 (web:2.1) answers GET /hello\n',
      'web-2 (web:2.1) answers GET /hello\n',
      'web-3 (web:2.1) answers GET /hello\n',
    ]);
  });

  it("reports a container's exit code once its log is complete", async () => {
    host = new TestMachine({ isolated });
    const uid = host.run({ command: ['sh', '-c', 'echo one; echo two >&2; exit 3'] });
    expect(await host.waitForEvent('ended')).toMatchObject({ exitCode: 3, reason: 'Error' });
    expect((await host.log(uid)).split('\n').toSorted()).toEqual(['', 'one', 'two']);
  });

  it('rejects a request for the previous log of a first run', async () => {
    host = new TestMachine({ isolated });
    const uid = host.run({ image: 'fluentd' });
    await expect.poll(() => host.log(uid)).not.toBe('');
    await expect(host.log(uid, { previous: true })).rejects.toMatchObject({ code: 400 });
  });

  it('sends SIGTERM to stop a container, and kills it after the grace period', async () => {
    host = new TestMachine({ isolated });
    const stop = (uid: string, gracePeriodSeconds: number) =>
      host.machine.execute([{ type: 'stop-container', id: `${uid}-0`, gracePeriodSeconds }]);
    const graceful = host.run({ image: 'fluentd' });
    const stubborn = host.run({ image: 'hang' });
    for (const uid of [graceful, stubborn]) {
      // The shells print only after they have set their traps.
      await expect.poll(() => host.log(uid)).not.toBe('');
      stop(uid, 600);
    }
    expect(await host.waitForEvent('ended', `${graceful}-0`)).toMatchObject({ exitCode: 0 });
    await expect.poll(() => host.log(stubborn)).toBe('I hang.\nI ignore SIGTERM.\n');
    stop(stubborn, 0.5);
    expect(await host.waitForEvent('ended', `${stubborn}-0`)).toMatchObject({ exitCode: 137 });
  });

  it('serves again after a killed web server restarts', async () => {
    host = new TestMachine({ isolated });
    const uid = host.run({ image: 'web' });
    await host.get(uid, 80);
    host.machine.execute([{ type: 'stop-container', id: `${uid}-0`, gracePeriodSeconds: 0 }]);
    await host.waitForEvent('ended');
    host.start(uid, { image: 'web:2' }, { restartCount: 1 });
    expect(await host.get(uid, 80)).toContain('web-1 (web:2) answers');
  });

  it('reports a StartError for a missing executable', async () => {
    host = new TestMachine({ isolated });
    host.run({ command: ['no-such-program'] });
    expect(await host.waitForEvent('ended')).toMatchObject({
      exitCode: 128,
      reason: 'StartError',
      message: 'exec: "no-such-program": executable file not found in $PATH',
    });
  });

  it('leaves no processes or files behind when closed', async () => {
    host = new TestMachine({ isolated });
    host.run({ command: ['sleep', '60'] });
    await host.waitForEvent('started');
    await host.machine.close();
    expect(await host.waitForEvent('ended')).toMatchObject({ exitCode: 137 });
    expect(readdirSync(host.folder)).toEqual([]);
  });
});

const hasPgrep = spawnSync('pgrep', ['-V']).error === undefined;
if (!hasPgrep) reportSkipped('shells that loop, because pgrep is not installed');

it.runIf(hasPgrep).each([
  ['is running', 'SIGCONT'],
  ['is suspended', 'SIGSTOP'],
])('without isolation, leaves no looping shells behind if their shim %s', async (_, signal) => {
  host = new TestMachine({ isolated: false });
  const sleep = `sleep 60.${process.pid}`;
  const countSleeping = () => Number(spawnSync('pgrep', ['-cfx', sleep]).stdout);
  const loops = `for i in $(seq 20); do while :; do ${sleep}; done & done; wait`;
  host.run({ command: ['sh', '-c', loops] });
  await expect.poll(countSleeping).toBe(20);
  const shimPid = Number(spawnSync('pgrep', ['-of', `keep .*${host.folder}`]).stdout);
  expect(shimPid).toBeGreaterThan(1);
  process.kill(shimPid, signal);
  await host.machine.close();
  await expect.poll(countSleeping).toBe(0);
});

it('lists the available images when an image is unknown', async () => {
  host = new TestMachine({ isolated: false });
  host.run({ image: 'oracle:17' });
  const { message } = await host.waitForEvent('no-image');
  expect(message).toContain(
    'there is no image "oracle:17" in this cluster. To load the real image, run `npx course cluster load oracle:17`. The course supplies: web, hello, nginx,',
  );
  expect(existsSync(host.folder)).toBe(true);
});

it("fails only the container whose log can't be written", async () => {
  const folder = createTempDir('logs-');
  const logs = new LogFolder(folder);
  host = new TestMachine({ isolated: false, logs });
  writeFileSync(join(folder, 'default_web-1_pod-1'), 'in the way');
  const failed = host.run({ image: 'pause' });
  const healthy = host.run({ image: 'pause' });
  expect(await host.waitForEvent('ended', `${failed}-0`)).toMatchObject({ exitCode: 128 });
  await host.waitForEvent('started', `${healthy}-0`);
});

it.runIf(findIsolation().isAvailable)(
  "retries a failed sandbox when the Pod's next container starts",
  async () => {
    const disk = join(createTempDir('disk-'), 'disk');
    writeFileSync(disk, 'in the way');
    host = new TestMachine({ disk });
    const uid = host.run({ image: 'pause' }, {}, { disk: true });
    expect(await host.waitForEvent('ended')).toMatchObject({ exitCode: 128, reason: 'StartError' });
    rmSync(disk);
    host.start(uid, { image: 'pause' }, { restartCount: 1 });
    await host.waitForEvent('started', `${uid}-1`);
  },
);
