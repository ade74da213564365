import { type StdioOptions, spawnSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { MachineFault } from '../machine-fault.ts';
import { asOtherUser, limitCommand } from './command.ts';

/** What keeps even the weakest box from starting here; null where nothing does. Takes 0.1 s. */
export function findStartFault(): MachineFault | null {
  const node = [realpathSync(process.execPath), '-e', '0'];
  const alone = refusalOf(node);
  if (alone !== null)
    return new MachineFault(`No further program can be started here: ${alone}`, fewer);
  const limited = refusalOf([...limitCommand(60), ...node]);
  if (limited !== null) return blameProgram('prlimit', limited);
  const other = refusalOf(asOtherUser(node));
  return other === null ? null : blameProgram('setpriv', other);
}

const fewer =
  'You may run only so many processes (ulimit -u). End some of yours; this lists them:  ps -u "$(id -u)"';

function blameProgram(name: string, said: string): MachineFault {
  return new MachineFault(
    `${name}, with which graded code is locked in, fails here: ${said}`,
    `Install it again:  sudo apt-get install --reinstall util-linux`,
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
  return line?.trim().slice(0, 200) ?? error?.message ?? `it ended with ${signal ?? status}`;
}
