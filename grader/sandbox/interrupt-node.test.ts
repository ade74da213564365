import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { interruptNode } from './interrupt-node.ts';

it.runIf(process.platform === 'linux')(
  'returns the stack of a looping process, even if it gets no CPU for a while',
  async () => {
    const program = "console.log('up'); for (;;);";
    const child = spawn(process.execPath, ['--trace-sigint', '-e', program]);
    onTestFinished(() => void child.kill('SIGKILL'));
    await once(child.stdout, 'data');
    child.kill('SIGSTOP');
    const stack = interruptNode(child);
    await delay(1500);
    child.kill('SIGCONT');
    expect(await stack).toMatch(/^KEYBOARD_INTERRUPT.*\n +at /);
  },
);
