import { type StdioOptions, spawnSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { MachineFault } from '../machine-fault.ts';
import { asOtherUser, buildLimitCommand } from './command.ts';

/**
 * Returns the error that prevents even the weakest sandbox from starting, or null if there is none.
 * Takes about 0.1 s.
 */
export function findStartError(): MachineFault | null {
  const node = [realpathSync(process.execPath), '-e', '0'];
  const nodeError = probeCommand(node);
  if (nodeError !== null)
    return new MachineFault(`Can't start another process: ${nodeError}`, processLimitAdvice);
  const prlimitError = probeCommand([...buildLimitCommand(60), ...node]);
  if (prlimitError !== null) return createToolError('prlimit', prlimitError);
  const setprivError = probeCommand(asOtherUser(node));
  return setprivError === null ? null : createToolError('setpriv', setprivError);
}

const processLimitAdvice =
  'The number of processes you can run is limited (ulimit -u). Stop some of them. To list them, run:  ps -u "$(id -u)"';

function createToolError(name: string, output: string): MachineFault {
  return new MachineFault(
    `${name}, which is used to sandbox graded code, failed: ${output}`,
    `Reinstall it:  sudo apt-get install --reinstall util-linux`,
  );
}

/**
 * Runs a command and returns the first line of its error output if it fails, or null if it
 * succeeds.
 */
export function probeCommand(
  [program, ...args]: readonly string[],
  stdio: StdioOptions = ['ignore', 'ignore', 'pipe'],
): string | null {
  const { status, signal, error, stderr } = spawnSync(program!, args, {
    stdio,
    cwd: '/',
    env: { PATH: process.env.PATH },
    encoding: 'utf8',
    timeout: 10_000,
  });
  if (status === 0) return null;
  const [line] = (stderr ?? '').split('\n').filter((each) => /\w/.test(each));
  return line?.trim().slice(0, 200) ?? error?.message ?? `it exited with ${signal ?? status}`;
}
