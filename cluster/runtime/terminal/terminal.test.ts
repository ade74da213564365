import { text } from 'node:stream/consumers';
import { afterEach, expect, it } from 'vitest';
import type { TerminalConnection } from '../../kubernetes/http/pod-connection.ts';
import type { TerminalProcess } from '../machine.ts';
import { inBothWorlds } from '../testing/both-worlds.ts';
import { TestMachine } from '../testing/test-machine.ts';

let computer: TestMachine;
afterEach(() => computer.close());

function open(
  uid: string,
  command: string[],
  more: Partial<TerminalConnection> = {},
): Promise<TerminalProcess> {
  const at = { node: 'node-1', namespace: 'default', pod: 'web', uid, container: 'app' };
  const streams = { stdin: true, stdout: true, stderr: true, tty: false };
  return computer.machine.openTerminal({ to: 'exec', at, command, ...streams, ...more });
}

inBothWorlds((isolated) => {
  it('a command in a container reads, prints and ends with its own exit code', async () => {
    computer = new TestMachine({ isolated });
    const uid = computer.run({ image: 'pause', env: [{ name: 'COLOR', value: 'blue' }] });
    await computer.hear('started');
    const terminal = await open(uid, ['sh', '-c', 'cat; echo $COLOR; echo oops >&2; exit 7']);
    terminal.stdin.end('hello\n');
    const [out, err] = await Promise.all([text(terminal.stdout), text(terminal.stderr)]);
    expect([out, err, await terminal.exitCode]).toEqual(['hello\nblue\n', 'oops\n', 7]);
  });

  it('many short commands at once all give what they print', async () => {
    computer = new TestMachine({ isolated });
    const uid = computer.run({ image: 'pause' });
    await computer.hear('started');
    const run = async (_: unknown, index: number) => {
      const { stdout, stderr } = await open(uid, ['echo', String(index)], { stdin: false });
      stderr.resume();
      return text(stdout);
    };
    const printed = await Promise.all(Array.from({ length: 20 }, run));
    expect(printed).toEqual(Array.from({ length: 20 }, (_, index) => `${index}\n`));
  });

  it('tar packs and unpacks, as kubectl cp wants it', async () => {
    computer = new TestMachine({ isolated });
    const uid = computer.run({ image: 'pause' });
    await computer.hear('started');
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

  it('a shell has a terminal whose window has the size that it is given', async () => {
    computer = new TestMachine({ isolated });
    const uid = computer.run({ image: 'pause' });
    await computer.hear('started');
    const terminal = await open(uid, ['sh'], { tty: true });
    terminal.stderr.resume();
    let seen = '';
    terminal.stdout.on('data', (chunk) => {
      seen += chunk;
    });
    terminal.stdin.write('tty && echo re""ady\n');
    await expect.poll(() => seen).toContain('ready');
    terminal.resize(101, 31);
    await expect
      .poll(
        () => {
          terminal.stdin.write('stty size\n');
          return seen;
        },
        { interval: 200 },
      )
      .toContain('31 101');
    terminal.stdin.write('exit 5\n');
    expect(await terminal.exitCode).toBe(5);
  });

  it('a shell knows the size that is told before its terminal is there', async () => {
    computer = new TestMachine({ isolated });
    const uid = computer.run({ image: 'pause' });
    await computer.hear('started');
    // stty sets the rows first, and then the columns.
    const wait = 'while stty size | grep -qw 0; do sleep 0.1; done; stty size';
    const terminal = await open(uid, ['sh', '-c', wait], { tty: true });
    terminal.resize(101, 31);
    terminal.stderr.resume();
    expect(await text(terminal.stdout)).toContain('31 101');
  });

  it('who joins a container speaks with its own command', async () => {
    computer = new TestMachine({ isolated });
    const uid = computer.run({ command: ['sh'], stdin: true, stdinOnce: true });
    await computer.hear('started');
    const joined = await open(uid, [], { to: 'attach' });
    joined.stderr.resume();
    joined.stdin.end('echo $HOSTNAME; exit 4\n');
    expect(await text(joined.stdout)).toBe('web-1\n');
    expect(await computer.hear('ended')).toMatchObject({ exitCode: 4 });
    expect(await computer.log(uid)).toBe('web-1\n');
  });

  it('who joins an input that stays open leaves at the end of their own', async () => {
    computer = new TestMachine({ isolated });
    const uid = computer.run({ command: ['sh'], stdin: true });
    await computer.hear('started');
    for (const name of ['ann', 'bob']) {
      const joined = await open(uid, [], { to: 'attach' });
      joined.stderr.resume();
      joined.stdin.end(`echo ${name}\n`);
      await text(joined.stdout);
      await expect.poll(() => computer.log(uid)).toContain(`${name}\n`);
    }
  });

  it('no such program, no such container: both are told at once', async () => {
    computer = new TestMachine({ isolated });
    const uid = computer.run({ image: 'pause' });
    await computer.hear('started');
    await expect(open(uid, ['nano-pico'])).rejects.toThrow(
      'exec: "nano-pico": executable file not found in $PATH',
    );
    computer.machine.execute([{ do: 'remove-pod', uid }]);
    await expect(open(uid, ['true'])).rejects.toThrow('container not found ("app")');
  });
});
