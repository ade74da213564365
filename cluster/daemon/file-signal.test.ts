import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ClusterFolder } from './cluster-folder.ts';
import { acknowledgeFileSignal, sendFileSignal } from './file-signal.ts';

it('accepts an acknowledgment that arrives while the sender is paused', async () => {
  const root = mkdtempSync(join(tmpdir(), 'knock-'));
  onTestFinished(() => {
    vi.useRealTimers();
    rmSync(root, { recursive: true });
  });
  const folder = new ClusterFolder(root);
  mkdirSync(folder.path, { recursive: true });
  vi.useFakeTimers();
  const acknowledged = sendFileSignal(folder, 'knock');
  acknowledgeFileSignal(folder, 'knock');
  vi.advanceTimersByTime(60_000);
  expect(await acknowledged).toBe(true);
});
