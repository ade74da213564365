import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { reportSkipped } from '../../../test/support/report-skipped.ts';
import { hasProgram } from '../images/has-program.ts';
import { getProcessTree, listProcesses } from '../shim/process-table.ts';
import { describeBothModes, describeIsolated } from '../testing/isolation-modes.ts';
import { TestMachine } from '../testing/test-machine.ts';
import { readOr } from './process-usage.ts';

let harness: TestMachine;
afterEach(() => harness.close());

describeBothModes((isolated) => {
  it("gives a command its environment, its mounted files and the Pod's shared volume", async () => {
    harness = new TestMachine({ isolated });
    const root = isolated ? '' : '$POD_FILES';
    const env = [{ name: 'WORD', value: 'hello' }];
    const uid = harness.run(
      {
        env,
        command: [
          'sh',
          '-c',
          `echo $(WORD) $HOSTNAME; cat ${root}/etc/config/a; echo s > ${root}/data/s`,
        ],
      },
      { files: [{ path: '/etc/config/a', text: 'from a map\n' }], shared: { '/data': 'v' } },
    );
    await harness.waitForEvent('ended');
    expect(await harness.log(uid)).toBe('hello web-1\nfrom a map\n');
    harness.start(
      uid,
      { name: 'second', command: ['sh', '-c', `cat ${root}/other/s`] },
      { shared: { '/other': 'v' }, restartCount: 1 },
    );
    await harness.waitForEvent('ended', `${uid}-1`);
    expect(await harness.log(uid, {}, 'second')).toBe('s\n');
  });

  it('rejects a subPath that escapes its volume through a symlink', async () => {
    harness = new TestMachine({ isolated });
    const data = isolated ? '/data' : '$POD_FILES/data';
    const links = 'ln -s / out; mkdir in; ln -s in ok; ln -s nowhere lost; ln -s .. up';
    const script = `cd ${data}; ${links}`;
    const uid = harness.run({ command: ['sh', '-c', script] }, { shared: { '/data': 'v' } });
    await harness.waitForEvent('ended');
    let restartCount = 0;
    const mount = async (subPath: string) => {
      const shared = { '/part': `v/${subPath}` };
      const id = `${uid}-${++restartCount}`;
      harness.start(uid, { name: 'b', command: ['true'] }, { shared, restartCount });
      return harness.waitForEvent('ended', id);
    };
    for (const subPath of ['out', 'out/etc', 'up', 'lost/a', '../w'])
      expect(await mount(subPath), subPath).toMatchObject({
        reason: 'StartError',
        exitCode: 128,
        message: 'failed to prepare subPath for volumeMount "v" of container "b"',
      });
    for (const subPath of ['ok', 'in', 'new/deep'])
      expect(await mount(subPath), subPath).toMatchObject({ reason: 'Completed' });
  });

  it('mounts a file inside a volume', async () => {
    harness = new TestMachine({ isolated });
    const data = isolated ? '/data' : '$POD_FILES/data';
    const uid = harness.run(
      { command: ['sh', '-c', `cat ${data}/conf/a; echo b > ${data}/b; ls ${data}`] },
      { files: [{ path: '/data/conf/a', text: 'from a map\n' }], shared: { '/data': 'v' } },
    );
    await harness.waitForEvent('ended');
    expect(await harness.log(uid)).toBe('from a map\nb\nconf\n');
  });

  it('discards files written outside of volumes when a container restarts', async () => {
    harness = new TestMachine({ isolated });
    const root = isolated ? '' : '$POD_FILES';
    const command = ['sh', '-c', `ls ${root}/tmp; echo a > ${root}/tmp/mine`];
    const uid = harness.run({ command });
    await harness.waitForEvent('ended');
    harness.start(uid, { command }, { restartCount: 1 });
    await harness.waitForEvent('ended', `${uid}-1`);
    expect(await harness.log(uid)).toBe('');
  });

  it('keeps the log of the previous run', async () => {
    harness = new TestMachine({ isolated });
    const uid = harness.run({ command: ['echo', 'first'] });
    await harness.waitForEvent('ended');
    harness.start(uid, { command: ['echo', 'second'] }, { restartCount: 1 });
    await harness.waitForEvent('ended', `${uid}-1`);
    expect(await harness.log(uid)).toBe('second\n');
    expect(await harness.log(uid, { previous: true })).toBe('first\n');
  });

  it('OOM-kills a container that exceeds its memory limit', async () => {
    harness = new TestMachine({ isolated });
    const script = 'x=$(head -c 60000000 /dev/zero | tr "\\0" x); sleep 20';
    const uid = harness.run({
      command: ['sh', '-c', script],
      resources: { limits: { memory: '20Mi' } },
    });
    expect(await harness.waitForEvent('ended', `${uid}-0`)).toMatchObject({
      exitCode: 137,
      reason: 'OOMKilled',
    });
  });

  it("reports a container's CPU and memory usage", async () => {
    harness = new TestMachine({ isolated });
    const uid = harness.run({ image: 'web' });
    await harness.get(uid, 8080);
    const used = (await harness.machine.usage()).get(`${uid}-0`)!;
    expect(used.cpuSeconds).toBeGreaterThan(0);
    expect(used.memoryBytes).toBeGreaterThan(1_000_000);
  });

  it('reads the termination message from its file, or falls back to the log', async () => {
    harness = new TestMachine({ isolated });
    const file = isolated ? '/dev/termination-log' : '$POD_FILES/dev/termination-log';
    const uid = harness.run({ command: ['sh', '-c', `echo bye > ${file}; exit 3`] });
    expect(await harness.waitForEvent('ended', `${uid}-0`)).toMatchObject({
      exitCode: 3,
      message: 'bye\n',
    });
    const terminationMessagePolicy = 'FallbackToLogsOnError';
    const command = ['sh', '-c', 'echo one; echo two >&2; exit 1'];
    const next = harness.run({ command, terminationMessagePolicy });
    const { message } = await harness.waitForEvent('ended', `${next}-0`);
    expect(message?.split('\n').sort()).toEqual(['', 'one', 'two']);
  });

  it('enforces the hostPath type, creating the path for the OrCreate types', async () => {
    const disk = createTempDir('disk-');
    harness = new TestMachine({ isolated, disk });
    const run = (type: string, path: string) => {
      const hostPathChecks = [{ volume: 'data', path, type }];
      const shared = { '/data': `/host${path}` };
      const uid = harness.run({ command: ['true'] }, { shared, hostPathChecks }, { disk: true });
      return harness.waitForEvent('ended', `${uid}-0`);
    };
    expect((await run('Directory', '/a')).message).toBe(
      'MountVolume.SetUp failed for volume "data" : hostPath type check failed: /a is not a directory',
    );
    expect(await run('DirectoryOrCreate', '/a')).toMatchObject({ exitCode: 0 });
    expect((await run('FileOrCreate', '/a/b')).exitCode).toBe(0);
    expect(statSync(join(disk, 'host/a/b')).isFile()).toBe(true);
    expect((await run('Socket', '/a')).message).toContain('/a is not a socket file');
  });

  it('keeps hostPath data for the next Pod', async () => {
    const disk = createTempDir('disk-');
    harness = new TestMachine({ isolated, disk });
    const data = isolated ? '/data' : '$POD_FILES/data';
    const shared = { '/data': '/host/mnt/data' };
    const run = async (script: string, overrides: object = {}) => {
      const uid = harness.run(
        { command: ['sh', '-c', script] },
        { shared, ...overrides },
        { disk: true },
      );
      await harness.waitForEvent('ended', `${uid}-0`);
      return harness.log(uid);
    };
    await run(`echo kept > ${data}/a`);
    expect(readFileSync(join(disk, 'host/mnt/data/a'), 'utf8')).toBe('kept\n');
    writeFileSync(join(disk, 'host/mnt/data/b'), 'from outside\n');
    expect(await run(`cat ${data}/a ${data}/b`)).toBe('kept\nfrom outside\n');
    if (isolated)
      expect(await run(`echo no > ${data}/c`, { readOnly: ['/data'] })).toContain('Read-only');
    if (isolated) expect(statSync(join(disk, 'host/tmp')).mode & 0o7777).toBe(0o1777);
  });
});

describeIsolated('with isolation', () => {
  it('honors runAsUser, runAsGroup and readOnlyRootFilesystem', async () => {
    harness = new TestMachine();
    const script = 'exec 2>&1; id -u; id -g; echo a > /a; echo b > /data/b && cat /data/b';
    const uid = harness.run(
      {
        command: ['sh', '-c', script],
        securityContext: { runAsUser: 1000, runAsGroup: 3000, readOnlyRootFilesystem: true },
      },
      { shared: { '/data': 'v' } },
    );
    await harness.waitForEvent('ended');
    expect(await harness.log(uid)).toMatch(/^1000\n3000\n.*Read-only file system\nb\n$/);
  });

  it.runIf(hasProgram('ps'))("ps shows only the container's processes and its init", async () => {
    harness = new TestMachine();
    const uid = harness.run({ command: ['sh', '-c', 'ps -e -o args; :'] });
    await harness.waitForEvent('ended');
    expect(await harness.log(uid)).toMatch(/^COMMAND\n\/init .*\n\S*sh -c .*\nps -e -o args\n$/);
  });

  it.for(['netstat', 'ss'])('%s hides sockets bound to other addresses', async (name, { skip }) => {
    if (!hasProgram(name)) reportSkipped(`${name} in a Pod, because it is not installed`);
    skip(!hasProgram(name));
    harness = new TestMachine();
    const program = `const listen = (host) => new Promise((done) => net.createServer().listen(7000, host, done));
      Promise.all(['127.0.0.1', '127.96.0.7'].map(listen)).then(() => {
        child_process.execSync('${name} -tln', { stdio: 'inherit' });
        process.exit();
      });`;
    const uid = harness.run({ command: ['/opt/supplied/node', '-e', program] });
    await harness.waitForEvent('ended');
    expect((await harness.log(uid)).match(/\S+:7000/g)).toEqual(['127.0.0.1:7000']);
  });

  it('updates a nested volume, but not a file mounted on its own', async () => {
    harness = new TestMachine();
    const folders = ['/data/conf'];
    const file = (name: string, text: string) => ({ path: `/data/conf/${name}`, text });
    const alone = { ...file('alone', 'kept\n'), isSubPath: true } as const;
    const script = 'until grep new a; do sleep 0.1; done; cat alone; ls';
    const uid = harness.run(
      { command: ['sh', '-c', script], workingDir: '/data/conf' },
      { files: [file('a', 'old\n'), file('a-b', ''), alone], folders, shared: { '/data': 'v' } },
    );
    await harness.waitForEvent('started');
    const files = [file('a', 'new\n')];
    harness.machine.execute([{ type: 'refresh-files', id: `${uid}-0`, files, folders }]);
    await harness.waitForEvent('ended');
    expect(await harness.log(uid)).toBe('new\nkept\na\nalone\n');
  });

  it("applies the Pod's hostname and hostAliases", async () => {
    harness = new TestMachine();
    const hostAliases = [{ ip: '127.0.0.1', hostnames: ['foo.local', 'bar.local'] }];
    const command = ['sh', '-c', 'hostname; until grep foo /etc/hosts; do sleep 0.1; done'];
    const uid = harness.run({ command }, {}, { hostname: 'busy', hostAliases });
    await harness.waitForEvent('ended');
    expect(await harness.log(uid)).toBe('busy\n127.0.0.1\tfoo.local\tbar.local\n');
  });

  it('starts a container in its workingDir, creating it if needed', async () => {
    harness = new TestMachine();
    const uid = harness.run({ command: ['pwd'], workingDir: '/app/work' });
    await harness.waitForEvent('ended');
    expect(await harness.log(uid)).toBe('/app/work\n');
  });

  it('restarts a container after its sandbox was killed', async () => {
    harness = new TestMachine();
    const uid = harness.run({ image: 'pause' }, {}, { hostname: 'doomed-sandbox' });
    await harness.waitForEvent('started');
    const sandbox = getProcessTree(process.pid, listProcesses()).find(({ pid }) =>
      readOr(() => readFileSync(`/proc/${pid}/cmdline`, 'utf8'), '').includes('doomed-sandbox'),
    );
    process.kill(sandbox!.pid, 'SIGKILL');
    expect(await harness.waitForEvent('ended', `${uid}-0`)).toMatchObject({ exitCode: 137 });
    harness.start(uid, { command: ['echo', 'again'] }, { restartCount: 2 });
    expect(await harness.waitForEvent('ended', `${uid}-2`)).toMatchObject({ exitCode: 0 });
    expect(await harness.log(uid)).toBe('again\n');
  });

  it("hides other containers' files and the host's files", async () => {
    harness = new TestMachine();
    const uid = harness.run({ command: ['sh', '-c', 'echo x > /tmp/x; ls /home /work 2>&1'] });
    await harness.waitForEvent('ended');
    expect(await harness.log(uid)).not.toContain('COMMON.md');
    harness.start(uid, { name: 'second', command: ['ls', '/tmp'] }, { restartCount: 1 });
    await harness.waitForEvent('ended', `${uid}-1`);
    expect(await harness.log(uid, {}, 'second')).toBe('');
  });
});
