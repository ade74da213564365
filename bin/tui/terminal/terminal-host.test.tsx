import { EventEmitter } from 'node:events';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import type { AppSource } from '../app.tsx';
import { createFixturePorts, partialProgress } from '../fixture/ports.ts';
import { fixtureSettings, fixtureTerminal } from '../fixture/session.ts';
import { Session } from '../session/session.ts';
import { fakeKeyboard } from '../testing/fake-keyboard.ts';
import { TerminalHost } from './terminal-host.tsx';

const enter = '\u001b[?1049h';
const leave = '\u001b[?1049l';

let written: string[];
let rawModeCalls: boolean[];
let errors: Error[];
let session: Session;
let host: TerminalHost;

beforeEach(() => {
  written = [];
  rawModeCalls = [];
  errors = [];
  host = new TerminalHost(
    {
      stdin: fakeStdin(),
      stdout: fakeStdout(),
      env: { NO_COLOR: '1' },
      screenReader: false,
      mouse: true,
      watchdog: null,
    },
    (error) => errors.push(error),
  );
  const ports = createFixturePorts({ progress: partialProgress });
  session = new Session(ports, fixtureTerminal, { ...fixtureSettings, size: host.size() });
});

function fakeStdout() {
  return Object.assign(new EventEmitter(), {
    columns: 80,
    rows: 24,
    getWindowSize: () => [80, 24],
    write: (text: string) => written.push(text) > 0,
  }) as unknown as NodeJS.WriteStream;
}

function fakeStdin() {
  return Object.assign(new EventEmitter(), {
    isTTY: true,
    setRawMode: (on: boolean) => rawModeCalls.push(on),
    setEncoding: () => {},
    ref: () => {},
    unref: () => {},
    pause: () => {},
    read: () => null,
  }) as unknown as typeof process.stdin;
}

it('runs on the alternate screen and restores the main one', () => {
  host.open(session);
  expect(written[0]).toContain(enter);
  expect(written.join('')).toContain('my-cluster');
  host.close();
  expect(written.at(-1)).toContain(leave);
  expect(rawModeCalls).toEqual([true, false]);
});

it('only writes the lines that a key press changes', async () => {
  host.open(session);
  const before = written.length;
  session.press('j');
  await new Promise((resolve) => setImmediate(resolve));
  expect(written).toHaveLength(before + 1);
  expect(written.at(-1)?.length).toBeLessThan(written[1]!.length / 2);
});

it('gives an editor the main screen and the keyboard, and redraws in full afterwards', async () => {
  host.open(session);
  await host.handOver(session, async () => {
    expect(written.at(-1)).toContain(leave);
    expect(rawModeCalls.at(-1)).toBe(false);
    written.push('EDITOR');
  });
  const after = written.slice(written.indexOf('EDITOR') + 1).join('');
  expect(after).toContain(enter);
  expect(after).toContain('my-cluster');
  expect(rawModeCalls.at(-1)).toBe(true);
  host.close();
});

/** Opens a UI that doesn't know its background. Returns a function that sends it input. */
function openWithQuery(): (bytes: string) => void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const keyboard = fakeKeyboard();
  const setRawMode = (on: boolean) => written.push(`raw ${on}`);
  const stdin = Object.assign(keyboard.stdin, { fd: -1, pause: () => {}, setRawMode });
  const options = {
    stdin,
    stdout: fakeStdout(),
    env: {},
    screenReader: false,
    mouse: true,
    watchdog: null,
  };
  host = new TerminalHost(options, (error) => errors.push(error));
  host.open(session);
  onTestFinished(() => {
    host.close();
    vi.useRealTimers();
  });
  return keyboard.type;
}

it('asks for the background after the first frame, once echo is off', () => {
  openWithQuery();
  expect(written.join('')).toMatch(/my-cluster.*raw true.*\]11;\?/s);
});

it.each([
  ['rgb:f/f/f', 'light'],
  ['rgb:FD/F6/E3', 'light'],
  ['rgba:00ff/00ff/00ff/ffff', 'dark'],
  ['?', 'neutral'],
])('reads the background %s as %s', (color, name) => {
  openWithQuery()(`\u001b]11;${color}\u0007`);
  expect(host.theme.name).toBe(name);
});

it.each(['answers', 'stays silent'])(
  'keeps the terminal from an editor until it %s',
  async (how) => {
    const type = openWithQuery();
    const edit = vi.fn(async () => {});
    const before = session.current();
    const handedBack = host.handOver(session, edit);
    type('?');
    await vi.advanceTimersByTimeAsync(900);
    expect(written).not.toContain('raw false');
    expect(session.current()).toBe(before);
    if (how === 'answers') type('\u001b[?62c');
    else vi.advanceTimersByTime(100);
    await handedBack;
    expect(edit).toHaveBeenCalledOnce();
  },
);

it('keeps the reply from the shell after a quick quit', async () => {
  const type = openWithQuery();
  const closed = host.closeAfterReply();
  await vi.advanceTimersByTimeAsync(900);
  expect(written).not.toContain('raw false');
  type('\u001b[?62c');
  await closed;
  expect(written).toContain('raw false');
});

it('reopens the UI after the editor fails', async () => {
  host.open(session);
  const failing = host.handOver(session, () => Promise.reject(new Error('no vim')));
  await expect(failing).rejects.toThrow('no vim');
  expect(written.join('').lastIndexOf(enter)).toBeGreaterThan(written.join('').lastIndexOf(leave));
  host.close();
});

it('reports a rendering error to the callback instead of displaying it', async () => {
  const invalidState = {} as never;
  const broken: AppSource = {
    subscribe: () => () => {},
    current: () => invalidState,
    press: () => {},
    gesture: () => {},
  };
  host.open(broken);
  await new Promise((resolve) => setImmediate(resolve));
  await new Promise((resolve) => setImmediate(resolve));
  expect(errors).toHaveLength(1);
});
