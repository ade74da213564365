import { afterEach, expect, it } from 'vitest';
import { describeBothModes, describeIsolated } from '../testing/isolation-modes.ts';
import { TestMachine } from '../testing/test-machine.ts';

type Overrides = Parameters<TestMachine['run']>[1];

let harness: TestMachine;
afterEach(() => harness.close());

/** Runs a command to its end in a new Pod, and returns its exit code and output. */
async function run(image: string, command: string[], overrides: Overrides = {}) {
  const uid = harness.run({ image, command }, overrides);
  const { exitCode, message } = await harness.waitForEvent('ended', `${uid}-0`);
  return { exitCode, output: message ?? (await harness.log(uid)) };
}

/** Starts nginx, requests these paths and returns the Pod's UID. */
async function serve(paths: readonly string[], overrides: Overrides = {}): Promise<string> {
  const uid = harness.run({ image: 'nginx' }, overrides);
  for (const path of paths) await harness.get(uid, 80, path);
  return uid;
}

/** Returns the output of a script that runs in another container, in the volume `logs`. */
async function readInSidecar(uid: string, script: string): Promise<string> {
  const command = ['sh', '-c', `cd "$POD_FILES/seen" && ${script}`];
  harness.start(uid, { name: 'reader', command }, { shared: { '/seen': 'logs' }, restartCount: 1 });
  await harness.waitForEvent('ended', `${uid}-1`);
  return harness.log(uid, {}, 'reader');
}

describeBothModes((isolated) => {
  it("nginx logs to the container's output through its links", async () => {
    harness = new TestMachine({ isolated });
    const uid = await serve(['/', '/gone']);
    await expect.poll(() => harness.log(uid)).toContain('"GET / HTTP/1.0" 200');
    await expect.poll(() => harness.log(uid)).toContain('"/usr/share/nginx/html/gone" failed');
    expect(await harness.log(uid)).not.toContain('ignores');
  });

  it('nginx writes its logs to a volume that hides the links', async () => {
    harness = new TestMachine({ isolated });
    const uid = await serve(['/gone'], { shared: { '/var/log/nginx': 'logs/site' } });
    expect(await readInSidecar(uid, 'cat site/access.log site/error.log')).toMatch(
      /^.*"GET \/gone HTTP\/1.0" 404 .*\n.*\[error\] open\(\) .*\n$/,
    );
    expect(await harness.log(uid)).toBe('');
  });

  it('a sidecar that starts right after nginx finds its logs', async () => {
    harness = new TestMachine({ isolated });
    const uid = harness.run({ image: 'nginx' }, { shared: { '/var/log/nginx': 'logs' } });
    expect(await readInSidecar(uid, 'ls')).toBe('access.log\nerror.log\n');
  });

  it('nginx follows the access_log of each server and location', async () => {
    harness = new TestMachine({ isolated });
    const text = 'server { access_log /logs/my.log; location /ok { access_log off; return 200; } }';
    const files = [{ path: '/etc/nginx/conf.d/default.conf', text }];
    const uid = await serve(['/ok', '/'], { files, shared: { '/logs': 'logs' } });
    expect(await readInSidecar(uid, 'cat my.log')).toMatch(/^.*"GET \/ HTTP\/1.0" 200 .*\n$/);
  });

  it('nginx exits if a volume hides its log directory or its configuration', async () => {
    harness = new TestMachine({ isolated });
    for (const [folder, file] of [
      ['/var/log', 'nginx/access.log'],
      ['/etc/nginx', 'nginx.conf'],
    ] as const)
      expect(await run('nginx', ['/usr/sbin/nginx'], { shared: { [folder]: 'v' } })).toEqual({
        exitCode: 1,
        output: `nginx: [emerg] open() "${folder}/${file}" failed (2: No such file or directory)\n`,
      });
  });

  it('nginx serves the default.conf that the container sees', async () => {
    harness = new TestMachine({ isolated });
    const file = '"$POD_FILES/etc/nginx/conf.d/default.conf"';
    const script = `text=$(sed s/80/81/ ${file}); echo "$text" > ${file}; exec nginx -g 'daemon off;'`;
    const uid = harness.run({ image: 'nginx:alpine', command: ['ash', '-c', script] });
    expect(await harness.get(uid, 81)).toContain('Welcome to nginx!');
  });

  it("runs an image's program from any standard directory, and from no other", async () => {
    harness = new TestMachine({ isolated });
    expect((await run('alpine', ['/bin/ash', '-c', 'exit 7'])).exitCode).toBe(7);
    expect((await run('alpine', ['/app/ash'])).output).toContain('no such file or directory');
  });
});

describeIsolated('with isolation', () => {
  it('nginx exits if its log volume is read-only', async () => {
    harness = new TestMachine();
    const mounts = { shared: { '/var/log/nginx': 'v' }, readOnly: ['/var/log/nginx'] };
    expect((await run('nginx', ['nginx'], mounts)).output).toContain('30: Read-only file system');
  });

  it("lets a script go on after apk, and says that it didn't install anything", async () => {
    harness = new TestMachine();
    const script = 'apk add curl 2>&1 && cat /etc/alpine-release';
    expect((await run('alpine:3.19', ['sh', '-c', script])).output).toMatch(
      /^apk: nothing was installed.*\n3\.19\n$/,
    );
  });
});
