import { expect, it, vi } from 'vitest';
import { listenForStop } from './stop-signal.ts';

it('the first Ctrl+C prints a notice and aborts, leaving a second one to kill the process', () => {
  const stderrWrite = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const before = process.listenerCount('SIGINT');
  const stop = listenForStop();
  process.emit('SIGINT');
  expect(stderrWrite).toHaveBeenCalledWith(expect.stringContaining('Press Ctrl+C again'));
  stderrWrite.mockRestore();
  expect(stop.signal.aborted).toBe(true);
  expect(process.listenerCount('SIGINT')).toBe(before);
  stop.release();
});
