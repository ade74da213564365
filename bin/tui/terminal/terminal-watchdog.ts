import { type ChildProcess, spawn } from 'node:child_process';
import { msg, t } from '../../../text/messages.ts';
import { disableReports } from './alternate-screen.ts';

/**
 * A shell script that restores the terminal if this process is killed. It waits on a pipe, and acts
 * if the pipe closes without a line. Most shells reset the terminal modes on their own, so it gives
 * them time and only does so if Ctrl+C is still disabled. It ignores TTOU, which a background
 * process must do to change the terminal. Reports are disabled right away, because the shell's next
 * prompt may enable bracketed paste itself.
 */
const watchdogScript = `trap '' TTOU
read -r word && exit
printf %s "$2"
sleep 0.1
exec 3>&1
case $(stty -a <&3) in *-isig*) stty brkint icrnl ixon echo icanon iexten isig <&3 ;; esac
printf '\\033[?25h\\033[0m\\033[?1049l\\n%s\\n' "$1"`;

const killedMessage = msg(
  'The course was killed, but your work is safe.\nRun npx course launch to pick up where you left off.',
);

/**
 * Runs a child process that restores the terminal if the UI is killed. It's started when the UI
 * takes the terminal and stopped when the UI releases it.
 */
export class TerminalWatchdog {
  private child: ChildProcess | null = null;

  constructor(private readonly terminalFd: number) {}

  start(): void {
    if (this.child) return;
    const child = spawn('sh', ['-c', watchdogScript, 'sh', t(killedMessage), disableReports], {
      stdio: ['pipe', this.terminalFd, 'ignore'],
    });
    // The course works without the watchdog, so ignore a missing shell.
    child.on('error', () => {});
    child.stdin!.on('error', () => {});
    child.unref();
    (child.stdin as unknown as { unref(): void }).unref();
    this.child = child;
  }

  stop(): void {
    this.child?.stdin?.end('kept\n');
    this.child = null;
  }
}
