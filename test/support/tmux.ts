import { execFileSync, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { createCleanEnvironment } from './clean-environment.ts';
import { reportSkipped } from './report-skipped.ts';

/** A real terminal of a fixed size, backed by tmux, that runs one command line. */
export interface Terminal {
  send(...keys: string[]): void;
  resize(columns: number, rows: number): void;
  /** Clears the screen without notifying the running program. */
  wipe(): void;
  screen(): string;
  /** Returns the screen with ANSI color codes. */
  screenWithColors(): string;
  /**
   * Returns the screen once it shows `expected`. After a minute, throws an error that includes the
   * screen.
   */
  waitFor(expected: string | RegExp): Promise<string>;
  /** Returns the PIDs of the shell's child processes. */
  children(): number[];
  /** Reports whether the alternate screen, the cursor and mouse tracking are on. */
  modes(): { readonly alternateScreen: boolean; readonly cursor: boolean; readonly mouse: boolean };
  /** Closes the terminal, along with the processes in it. */
  close(): void;
}

const timeoutMs = 60_000;

/** Checks whether tmux is installed, and reports the tests as skipped if it isn't. */
export function hasTmux(): boolean {
  const found = spawnSync('tmux', ['-V'], { stdio: 'ignore' }).status === 0;
  if (!found) reportSkipped('tests in a real terminal need tmux: apt-get install tmux');
  return found;
}

/**
 * Opens a terminal that runs one command. It gets its own tmux server, isolated from other
 * sessions.
 */
export function openTerminal(
  columns: number,
  rows: number,
  cwd: string,
  command: string,
): Terminal {
  return startTerminal(columns, rows, cwd, `${command}; echo "ended with $?"; read -r _`);
}

/** Opens a terminal with a shell that has job control. */
export function openShell(columns: number, rows: number, cwd: string): Terminal {
  return startTerminal(columns, rows, cwd, "exec env PS1='shell> ' sh -i");
}

/** Opens another terminal for a command on the tmux server at this socket. */
export function joinServer(
  socket: string,
  columns: number,
  rows: number,
  command: string,
): Terminal {
  return startSession(['-S', socket], ['-x', String(columns), '-y', String(rows), command]);
}

function startTerminal(columns: number, rows: number, cwd: string, command: string): Terminal {
  const size = ['-x', String(columns), '-y', String(rows)];
  return startSession(['-L', `course-${randomUUID()}`], [...size, '-c', cwd, command]);
}

function startSession(server: readonly string[], options: readonly string[]): Terminal {
  const session = randomUUID();
  const tmux = (...args: string[]) =>
    execFileSync('tmux', [...server, '-f', '/dev/null', ...args], {
      encoding: 'utf8',
      env: cleanEnvironment(),
    });
  tmux('new-session', '-d', '-s', session, ...options);
  const queryTmux = (format: string) => tmux('display-message', '-p', '-t', session, format).trim();
  const screen = () => tmux('capture-pane', '-p', '-t', session);
  return {
    send: (...keys) => void tmux('send-keys', '-t', session, ...keys),
    resize: (x, y) => void tmux('resize-window', '-t', session, '-x', String(x), '-y', String(y)),
    wipe: () => void tmux('send-keys', '-R', '-t', session),
    screen,
    screenWithColors: () => tmux('capture-pane', '-p', '-e', '-t', session),
    waitFor: async (expected) => {
      const matches = (text: string) =>
        typeof expected === 'string' ? text.includes(expected) : expected.test(text);
      // Each poll spawns a process, so back off over time.
      for (
        let waited = 0, next = 20;
        waited < timeoutMs;
        waited += next, next = Math.min(500, next * 1.2)
      ) {
        const text = screen();
        if (matches(text)) return text;
        await sleep(next);
      }
      throw new Error(`The screen never showed ${expected}. It shows:\n${screen()}`);
    },
    children: () => {
      const { stdout } = spawnSync('pgrep', ['-P', queryTmux('#{pane_pid}')], { encoding: 'utf8' });
      return stdout.split('\n').filter(Boolean).map(Number);
    },
    modes: () => {
      const format = '#{alternate_on} #{cursor_flag} #{mouse_any_flag}#{mouse_sgr_flag}';
      const [alternate, cursor, mouse] = queryTmux(format).split(' ');
      return { alternateScreen: alternate === '1', cursor: cursor === '1', mouse: mouse !== '00' };
    },
    close: () => void spawnSync('tmux', [...server, 'kill-server'], { stdio: 'ignore' }),
  };
}

/** Omits CI, which would stop Ink from rendering, and sets EDITOR to a no-op. */
function cleanEnvironment(): NodeJS.ProcessEnv {
  return createCleanEnvironment({ TERM: 'xterm-256color', LANG: 'C.UTF-8', EDITOR: 'true' });
}

function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
