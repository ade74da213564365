import { execFileSync, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';

/** A real terminal of a given size that runs one command line. */
export interface Terminal {
  send(...keys: string[]): void;
  resize(columns: number, rows: number): void;
  /** Empties the screen, and tells no program. */
  wipe(): void;
  screen(): string;
  /** The same with the codes of its colors. */
  colors(): string;
  /** The screen once it shows `wanted`. Throws with the screen when that takes more than a minute. */
  waitFor(wanted: string | RegExp): Promise<string>;
  /** Process ids of what the terminal's shell runs now. */
  children(): number[];
  /** Is the second screen shown, and is the cursor seen? */
  modes(): { readonly secondScreen: boolean; readonly cursor: boolean; readonly mouse: boolean };
  /** The terminal is closed, and with it what runs in it. */
  close(): void;
}

const patienceMs = 60_000;

/** True where tmux is installed; says loudly when it is not. In CI it has to be. */
export function hasTmux(): boolean {
  const found = spawnSync('tmux', ['-V'], { stdio: 'ignore' }).status === 0;
  if (!found && process.env.CI) throw new Error('tmux is missing: apt-get install tmux');
  if (!found)
    console.error('\n*** SKIPPED: walks in a real terminal need tmux: apt-get install tmux ***\n');
  return found;
}

/** Opens a terminal with a server of its own, so that nobody else's sessions are met; it runs one command. */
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

/** Opens one more terminal, for a command, on the server that listens at this socket. */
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
  const askTmux = (format: string) => tmux('display-message', '-p', '-t', session, format).trim();
  const screen = () => tmux('capture-pane', '-p', '-t', session);
  return {
    send: (...keys) => void tmux('send-keys', '-t', session, ...keys),
    resize: (x, y) => void tmux('resize-window', '-t', session, '-x', String(x), '-y', String(y)),
    wipe: () => void tmux('send-keys', '-R', '-t', session),
    screen,
    colors: () => tmux('capture-pane', '-p', '-e', '-t', session),
    waitFor: async (wanted) => {
      const matches = (text: string) =>
        typeof wanted === 'string' ? text.includes(wanted) : wanted.test(text);
      // Each look starts a program. So what takes long is looked at less often.
      for (
        let waited = 0, next = 20;
        waited < patienceMs;
        waited += next, next = Math.min(500, next * 1.2)
      ) {
        const text = screen();
        if (matches(text)) return text;
        await pause(next);
      }
      throw new Error(`The screen never showed ${wanted}. It shows:\n${screen()}`);
    },
    children: () => {
      const { stdout } = spawnSync('pgrep', ['-P', askTmux('#{pane_pid}')], { encoding: 'utf8' });
      return stdout.split('\n').filter(Boolean).map(Number);
    },
    modes: () => ({
      secondScreen: askTmux('#{alternate_on}') === '1',
      cursor: askTmux('#{cursor_flag}') === '1',
      mouse: askTmux('#{mouse_any_flag}#{mouse_sgr_flag}') !== '00',
    }),
    close: () => void spawnSync('tmux', [...server, 'kill-server'], { stdio: 'ignore' }),
  };
}

/** Ink draws nothing where CI is set; the editor is a program that does nothing. */
function cleanEnvironment(): NodeJS.ProcessEnv {
  const { PATH, HOME } = process.env;
  return { PATH, HOME, TERM: 'xterm-256color', LANG: 'C.UTF-8', EDITOR: 'true' };
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
