import { text } from 'node:stream/consumers';
import { afterEach, expect, it } from 'vitest';
import type { TerminalConnection } from '../../kubernetes/http/pod-connection.ts';
import type { TerminalProcess } from '../machine.ts';
import { describeBothModes } from '../testing/isolation-modes.ts';
import { TestMachine } from '../testing/test-machine.ts';

let harness: TestMachine;
afterEach(() => harness.close());

function open(
  uid: string,
  command: string[],
  overrides: Partial<TerminalConnection> = {},
): Promise<TerminalProcess> {
  const at = { node: 'node-1', namespace: 'default', pod: 'web', uid, container: 'app' };
  const streams = { stdin: true, stdout: true, stderr: true, tty: false };
  return harness.machine.openTerminal({ to: 'exec', at, command, ...streams, ...overrides });
}

describeBothModes((isolated) => {
  it('exec connects stdin, stdout and stderr, and returns the exit code', async () => {
    harness = new TestMachine({ isolated });
    const uid = harness.run({ image: 'pause', env: [{ name: 'COLOR', value: 'blue' }] });
    await harness.waitForEvent('started');
    const terminal = await open(uid, ['sh', '-c', 'cat; echo $COLOR; echo oops >&2; exit 7']);
    terminal.stdin.end('hello\n');
    const [out, err] = await Promise.all([text(terminal.stdout), text(terminal.stderr)]);
    expect([out, err, await terminal.exitCode]).toEqual(['hello\nblue\n', 'oops\n', 7]);
  });

  it('returns the output of many short concurrent commands', async () => {
    harness = new TestMachine({ isolated });
    const uid = harness.run({ image: 'pause' });
    await harness.waitForEvent('started');
    const run = async (_: unknown, index: number) => {
      const { stdout, stderr } = await open(uid, ['echo', String(index)], { stdin: false });
      stderr.resume();
      return text(stdout);
    };
    const outputs = await Promise.all(Array.from({ length: 20 }, run));
    expect(outputs).toEqual(Array.from({ length: 20 }, (_, index) => `${index}\n`));
  });

  it('tar packs and unpacks files the way kubectl cp needs', async () => {
    harness = new TestMachine({ isolated });
    const uid = harness.run({ image: 'pause' });
    await harness.waitForEvent('started');
    const pack = await open(uid, ['sh', '-c', 'mkdir -p d; echo x > d/f; tar cf - --owner=1234 d']);
    pack.stdin.end();
    const unpack = await open(uid, ['tar', '-xmf', '-', '-C', isolated ? '/tmp' : 'tmp']);
    unpack.stdout.resume();
    pack.stdout.pipe(unpack.stdin);
    const [, error] = await Promise.all([pack.exitCode, text(unpack.stderr)]);
    expect([error, await unpack.exitCode]).toEqual(['', 0]);
    const show = await open(uid, ['cat', isolated ? '/tmp/d/f' : 'tmp/d/f'], { stdin: false });
    show.stderr.resume();
    expect(await text(show.stdout)).toBe('x\n');
  });

  it('gives a shell a terminal that can be resized', async () => {
    harness = new TestMachine({ isolated });
    const uid = harness.run({ image: 'pause' });
    await harness.waitForEvent('started');
    const terminal = await open(uid, ['sh'], { tty: true });
    terminal.stderr.resume();
    let output = '';
    terminal.stdout.on('data', (chunk) => {
      output += chunk;
    });
    terminal.stdin.write('tty && echo re""ady\n');
    await expect.poll(() => output).toContain('ready');
    terminal.resize(101, 31);
    await expect
      .poll(
        () => {
          terminal.stdin.write('stty size\n');
          return output;
        },
        { interval: 200 },
      )
      .toContain('31 101');
    terminal.stdin.write('exit 5\n');
    expect(await terminal.exitCode).toBe(5);
  });

  it('applies a size that arrives before the terminal exists', async () => {
    harness = new TestMachine({ isolated });
    const uid = harness.run({ image: 'pause' });
    await harness.waitForEvent('started');
    // stty sets the rows first and then the columns.
    const wait = 'while stty size | grep -qw 0; do sleep 0.1; done; stty size';
    const terminal = await open(uid, ['sh', '-c', wait], { tty: true });
    terminal.resize(101, 31);
    terminal.stderr.resume();
    expect(await text(terminal.stdout)).toContain('31 101');
  });

  it("attach connects to the container's main process", async () => {
    harness = new TestMachine({ isolated });
    const uid = harness.run({ command: ['sh'], stdin: true, stdinOnce: true });
    await harness.waitForEvent('started');
    const attached = await open(uid, [], { to: 'attach' });
    attached.stderr.resume();
    attached.stdin.end('echo $HOSTNAME; exit 4\n');
    expect(await text(attached.stdout)).toBe('web-1\n');
    expect(await harness.waitForEvent('ended')).toMatchObject({ exitCode: 4 });
    expect(await harness.log(uid)).toBe('web-1\n');
  });

  it("detaches at the end of the client's input and leaves stdin open", async () => {
    harness = new TestMachine({ isolated });
    const uid = harness.run({ command: ['sh'], stdin: true });
    await harness.waitForEvent('started');
    for (const name of ['ann', 'bob']) {
      const attached = await open(uid, [], { to: 'attach' });
      attached.stderr.resume();
      attached.stdin.end(`echo ${name}\n`);
      await text(attached.stdout);
      await expect.poll(() => harness.log(uid)).toContain(`${name}\n`);
    }
  });

  it("rejects immediately if the program or the container doesn't exist", async () => {
    harness = new TestMachine({ isolated });
    const uid = harness.run({ image: 'pause' });
    await harness.waitForEvent('started');
    await expect(open(uid, ['nano-pico'])).rejects.toThrow(
      'exec: "nano-pico": executable file not found in $PATH',
    );
    harness.machine.execute([{ type: 'remove-pod', uid }]);
    await expect(open(uid, ['true'])).rejects.toThrow('container not found ("app")');
  });
});
