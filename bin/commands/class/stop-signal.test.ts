import { expect, it, vi } from 'vitest';
import { listenForStop } from './stop-signal.ts';

it('the first Ctrl+C says what it does, and leaves the next one to end the program', () => {
  const said = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const before = process.listenerCount('SIGINT');
  const stop = listenForStop();
  process.emit('SIGINT');
  expect(said).toHaveBeenCalledWith(expect.stringContaining('Press Ctrl+C again'));
  said.mockRestore();
  expect(stop.signal.aborted).toBe(true);
  expect(process.listenerCount('SIGINT')).toBe(before);
  stop.release();
});
