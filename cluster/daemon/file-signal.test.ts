import { mkdirSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { acknowledgeFileSignal, sendFileSignal } from './file-signal.ts';

it('accepts an acknowledgment that arrives while the sender is paused', async () => {
  const root = createTempDir('knock-');
  onTestFinished(() => {
    vi.useRealTimers();
  });
  const folder = new ClusterFolder(root);
  mkdirSync(folder.path, { recursive: true });
  vi.useFakeTimers();
  const acknowledged = sendFileSignal(folder, 'knock');
  acknowledgeFileSignal(folder, 'knock');
  vi.advanceTimersByTime(60_000);
  expect(await acknowledged).toBe(true);
});
