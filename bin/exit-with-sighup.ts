import { isWindows } from '../platform/index.ts';

/**
 * Makes the process end as an unhandled SIGHUP would, once it has finished. A normal exit tries to
 * restore the closed terminal, which makes Node 20 abort and leave a 100 MB core file.
 */
export function exitWithSighup(): void {
  if (!isWindows) process.off('exit', hangUp).on('exit', hangUp);
}

function hangUp(): void {
  process.removeAllListeners('SIGHUP');
  process.kill(process.pid, 'SIGHUP');
}
