import { setTimeout as delay } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { SandboxPool } from '../sandbox/sandbox-pool.ts';
import { CurrentSandbox } from './current-sandbox.ts';
import type { Submission } from './submission/submission.ts';

it.runIf(process.platform === 'linux')(
  'reports the real exit reason of a sandbox that gets no CPU time while exiting',
  async () => {
    const pool = new SandboxPool('none');
    onTestFinished(() => pool.close());
    const sandbox = new CurrentSandbox(pool);
    const descriptors = sandbox.next(false);
    onTestFinished(() => sandbox.close());
    const pid = sandbox.process!.pid!;
    process.kill(pid, 'SIGSTOP');
    const loss = sandbox.handleRequest({ method: 'why-lost' }, {} as Submission, () => descriptors);
    await delay(600);
    for (const signal of ['SIGTERM', 'SIGCONT']) process.kill(pid, signal);
    expect(await loss).toEqual({ reason: 'ended', detail: 'SIGTERM' });
  },
);
