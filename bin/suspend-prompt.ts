import type { Interface } from 'node:readline';
import { isWindows } from '../platform/index.ts';
import { isInBackground, stopJob, waitForForeground, waitForSignals } from './job-control.ts';

/**
 * Makes Ctrl+Z and `fg` work at a prompt. By default, readline stops only this process, which hangs
 * the terminal under `npx`, and it reads no more keys afterwards. Returns a function that reports
 * whether the shell has the terminal.
 */
export function handleSuspend(readline: Interface, isExiting?: () => boolean): () => boolean {
  const { stdin, stdout } = process;
  if (isWindows || !readline.terminal) return () => false;
  let isSuspended = false;
  const yieldTerminal = async (pause: () => Promise<void>) => {
    if (isSuspended) return;
    isSuspended = true;
    const { rows } = readline.getCursorPos();
    readline.pause();
    stdin.setRawMode(false);
    await pause();
    await waitForForeground(stdin.fd, isExiting);
    if (isExiting?.()) return;
    isSuspended = false;
    stdin.setRawMode(true);
    // Readline moves up by this many rows before it redraws, which would erase the shell's output.
    stdout.write('\n'.repeat(rows));
    readline.prompt(true);
  };
  // After `bg`, leaving raw mode blocks until `fg`. The pause keeps that second SIGCONT from drawing the prompt twice.
  const onContinue = () => void yieldTerminal(waitForSignals);
  readline.on('SIGTSTP', () => yieldTerminal(() => stopJob('SIGTSTP')));
  process.on('SIGCONT', onContinue);
  readline.once('close', () => process.off('SIGCONT', onContinue));
  return () => isSuspended || isInBackground(stdin.fd);
}
