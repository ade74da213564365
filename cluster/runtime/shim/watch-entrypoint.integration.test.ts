import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { watchEntrypoint } from './watch-entrypoint.ts';

/** Like the real ones in a container, they don't change the user. */
const switchers = { gosu: 'shift; exec "$@"', su: 'shift; sleep 0.1; "$@"; exit' };

function watch(entrypoint: string) {
  const folder = createTempDir('entrypoint-');
  for (const [name, script] of Object.entries({ ...switchers, entrypoint }))
    writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  const env = { PATH: `${folder}:${process.env.PATH}` };
  const child = spawn(join(folder, 'entrypoint'), ['0'], { env, detached: true, stdio: 'ignore' });
  const onLoop = vi.fn();
  const stop = watchEntrypoint(child.pid!, onLoop);
  onTestFinished(() => {
    stop();
    if (child.exitCode === null) process.kill(-child.pid!, 'SIGKILL');
  });
  return { onLoop, exited: once(child, 'exit') };
}

describe.runIf(existsSync('/proc/self/stat'))('an entrypoint', () => {
  it.each(['exec gosu app "$0"', 'exec su app "$0"'])('loops with: %s', async (script) => {
    const { onLoop } = watch(script);
    await expect.poll(() => onLoop).toHaveBeenCalled();
  });

  const retry = '[ "$1" = 40 ] && exec gosu app true; gosu app sleep 0.05;';
  it.each([`${retry} exec "$0" $(($1 + 1))`, `${retry} "$0" $(($1 + 1)); exit`])(
    'only retries with: %s',
    async (script) => {
      const { onLoop, exited } = watch(script);
      expect(await exited).toEqual([0, null]);
      expect(onLoop).not.toHaveBeenCalled();
    },
  );
});
