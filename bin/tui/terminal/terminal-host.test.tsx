import { EventEmitter } from 'node:events';
import { beforeEach, expect, it } from 'vitest';
import type { AppSource } from '../app.tsx';
import { createFixturePorts, partialProgress } from '../fixture/ports.ts';
import { fixtureSettings, fixtureTerminal } from '../fixture/session.ts';
import { Session } from '../session/session.ts';
import { detectTheme } from '../theme.ts';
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
      theme: detectTheme({ NO_COLOR: '1' }),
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
