import { type StdioOptions, spawnSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { MachineFault } from '../machine-fault.ts';
import { asOtherUser, buildLimitCommand } from './command.ts';

/** What keeps even the weakest box from starting here; null where nothing does. Takes 0.1 s. */
export function findStartFault(): MachineFault | null {
  const node = [realpathSync(process.execPath), '-e', '0'];
  const alone = refusalOf(node);
  if (alone !== null) return new MachineFault(`Can't start another process: ${alone}`, fewer);
  const limited = refusalOf([...buildLimitCommand(60), ...node]);
  if (limited !== null) return blameProgram('prlimit', limited);
  const other = refusalOf(asOtherUser(node));
  return other === null ? null : blameProgram('setpriv', other);
}

const fewer =
  'The number of processes you can run is limited (ulimit -u). Stop some of them. To list them, run:  ps -u "$(id -u)"';

function blameProgram(name: string, said: string): MachineFault {
  return new MachineFault(
    `${name}, which is used to sandbox graded code, failed: ${said}`,
    `Reinstall it:  sudo apt-get install --reinstall util-linux`,
  );
}

/** What a command says that fails, in one line; null when it ends well. */
export function refusalOf(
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
