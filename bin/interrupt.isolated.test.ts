import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { emitInterrupt, handOverTerminal, waitForAbort, withInterrupt } from './interrupt.ts';
import { printText } from './terminal.ts';

vi.mock('./terminal.ts');

const countListeners = () => process.listenerCount('SIGINT');
const before = countListeners();

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.runAllTimers().useRealTimers();
  process.removeAllListeners('SIGHUP');
});

it('the first Ctrl+C aborts and prints a notice, leaving a second one to kill the process', () =>
  withInterrupt(async (signal) => {
    emitInterrupt('SIGINT');
    expect(signal.reason).toMatchObject({ exitCode: 130 });
    vi.runAllTimers();
    expect(vi.mocked(printText).mock.lastCall?.[0]).toContain('Press Ctrl+C again');
    expect(countListeners()).toBe(before);
  }));

it('survives the copy of a Ctrl+C that npx forwards, and says nothing after a quick stop', async () => {
  const stopped = withInterrupt(waitForAbort);
  emitInterrupt('SIGINT');
  await stopped;
  emitInterrupt('SIGINT');
  expect(countListeners()).toBe(before + 1);
  vi.runAllTimers();
  expect(printText).not.toHaveBeenCalled();
});

it('lets Ctrl+C kill the process again once the work is done', async () => {
  await withInterrupt(async () => {});
  expect(countListeners()).toBe(before);
});

it('leaves Ctrl+C, but not SIGTERM, to a program that has the terminal', () =>
  withInterrupt((signal) =>
    handOverTerminal(async () => {
      emitInterrupt('SIGINT');
      expect(signal.aborted).toBe(false);
      process.emit('SIGTERM', 'SIGTERM');
      expect(signal.reason).toMatchObject({ exitCode: 143 });
    }),
  ));
