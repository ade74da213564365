import { setTimeout as delay } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { SandboxPool } from '../sandbox/sandbox-pool.ts';
import { CurrentBox } from './current-box.ts';
import type { Submission } from './submission/submission.ts';

it.runIf(process.platform === 'linux')(
  'a box that gets no processor while it ends is told by its own end',
  async () => {
    const supply = new SandboxPool('none');
    onTestFinished(() => supply.close());
    const box = new CurrentBox(supply);
    const ends = box.next(false);
    onTestFinished(() => box.close());
    const pid = box.process!.pid!;
    process.kill(pid, 'SIGSTOP');
    const why = box.answer({ ask: 'why-lost' }, {} as Submission, () => ends);
    await delay(600);
    for (const signal of ['SIGTERM', 'SIGCONT']) process.kill(pid, signal);
    expect(await why).toEqual({ reason: 'ended', detail: 'SIGTERM' });
  },
);
