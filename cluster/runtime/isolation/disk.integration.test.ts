import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { describeIsolated } from '../testing/isolation-modes.ts';
import { prepareDisk } from './disk.ts';
import { stageHostFolders } from './host-folders.ts';

describeIsolated('with bubblewrap', () => {
  it('starts a Pod with a disk from a program that is installed under /tmp', () => {
    const root = mkdtempSync('/tmp/disk-');
    onTestFinished(() => rmSync(root, { recursive: true }));
    const disk = { folder: join(root, 'disk'), logs: join(root, 'logs') };
    mkdirSync(disk.logs);
    writeFileSync(join(root, 'program'), 'echo started');
    const [command = '', ...args] = stageHostFolders(prepareDisk(disk), [
      'sh',
      join(root, 'program'),
    ]);
    expect(execFileSync(command, args, { encoding: 'utf8' })).toBe('started\n');
  });
});
