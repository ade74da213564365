import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { killGroup } from './kill-group.ts';

it.runIf(process.platform === 'linux')(
  'also kills a descendant that has left the process group',
  async () => {
    const outlive = `process.stderr.write('up'); process.stdin.resume().on('end', () => console.log('alive'))`;
    const start = `require('child_process').spawn(process.execPath, ['-e', ${JSON.stringify(outlive)}], { stdio: 'inherit', detached: true })`;
    const leader = spawn(process.execPath, ['-e', start], { detached: true });
    await once(leader.stderr, 'data');
    const printed = text(leader.stdout);
    // Node closes stdin when the leader exits. stdout ends once both processes have exited.
    killGroup(leader);
    expect(await printed).toBe('');
  },
);
