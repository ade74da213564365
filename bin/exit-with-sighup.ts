import { isatty } from 'node:tty';
import { isWindows } from '../platform/index.ts';

/**
 * Makes the process end as an unhandled SIGHUP would, if its terminal has closed by the time it
 * exits. A normal exit tries to restore that terminal, which can make Node abort and leave a core
 * file.
 */
export function exitWithSighupIfTerminalCloses(): void {
  const terminals = isWindows ? [] : [process.stdout.fd, process.stderr.fd].filter(isatty);
  process.on('exit', () => {
    if (terminals.every(isatty)) return;
    process.removeAllListeners('SIGHUP');
    process.kill(process.pid, 'SIGHUP');
  });
}
