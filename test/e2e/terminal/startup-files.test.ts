// Opens the cluster's shell with other people's dotfiles. kubectl is a script that prints its settings.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { build } from 'esbuild';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { isInstalled } from '../../../bin/commands/cluster/installed-programs.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';
import { nightly } from '../../support/nightly.ts';
import { reportSkipped } from '../../support/report-skipped.ts';
import { hasTmux, openTerminal, type Terminal } from '../../support/tmux.ts';

type Files = Record<string, string>;

const hasShells = ['bash', 'zsh', 'fish', 'dash'].every(isInstalled);
if (!hasShells) reportSkipped('bash, zsh, fish or dash is not installed');

/** Opens a shell for a goal whose status is the file `missing`. Each check takes a fake second. */
const contents = `
import { readFileSync } from 'node:fs';
import { GoalNotices } from './goal-notices.ts';
import { runShell } from './run-shell.ts';
const notices = new GoalNotices();
notices.report("Nothing is done.\\n");
let now = 0;
Date.now = () => now;
setInterval(() => {
  now += 1000;
  notices.report(readFileSync('missing', 'utf8'));
}, 100).unref();
const variables = { KUBECONFIG: process.argv[2] ?? "/it's ours" };
runShell(process.env.SHELL, { variables, greeting: 'Connected.\\n', wrapTools() {}, notices });`;
/** The real typesetter would pull the whole course into the bundle. */
const wording =
  'export const formatMissing = (text) => "Not yet: " + text, renderMarkdown = String;';
const { outputFiles } = await build({
  plugins: [
    {
      name: 'wording',
      setup: (on) => on.onLoad({ filter: /goal.wording/ }, () => ({ contents: wording })),
    },
  ],
  stdin: { contents, resolveDir: join(import.meta.dirname, '../../../bin/commands/cluster/shell') },
  banner: {
    js: "const require = process.getBuiltinModule('module').createRequire(import.meta.url);",
  },
  bundle: true,
  platform: 'node',
  format: 'esm',
  write: false,
});

/** Comes before the machine's own programs on the PATH. */
let fishDir = '';
const findZsh = () => spawnSync('sh', ['-c', 'command -v zsh'], { encoding: 'utf8' }).stdout.trim();

function createHome(files: Files): string {
  const home = createTempDir('dotfiles-');
  const all = {
    'open.mjs': outputFiles[0]!.text,
    missing: 'Nothing is done.',
    'bin/kubectl': '#!/bin/sh\necho "uses $KUBECONFIG: $*."',
    // Without its directory, which newer versions moved, fish parses every man page at its first start.
    '.local/share/fish/generated_completions/none': '',
    '.cache/fish/generated_completions/none': '',
    '.zshrc': '',
    ...files,
  };
  for (const [name, text] of Object.entries(all)) {
    mkdirSync(dirname(join(home, name)), { recursive: true });
    writeFileSync(join(home, name), `${text}\n`, { mode: 0o755 });
  }
  return home;
}

function formatCommand(shell: string, home: string): string {
  const paths = `HOME=${home} TMPDIR=${home} ENV=${home}/.shrc PATH=${home}/bin:${fishDir}:"$PATH"`;
  return `env -i ${paths} SERVER="\${TMUX%%,*}" TERM=screen LANG=C.UTF-8 SHELL=${shell} ${process.execPath} open.mjs`;
}

function open(shell: string, files: Files): Terminal & { readonly home: string } {
  const home = createHome(files);
  const terminal = openTerminal(160, 40, home, formatCommand(shell, home));
  onTestFinished(terminal.close);
  // A shell writes its history as it exits, which must happen before its home is removed.
  onTestFinished(async () => {
    if (!terminal.screen().includes('ended with')) terminal.send('exit', 'Enter');
    await terminal.waitFor('ended with');
  });
  return { ...terminal, home };
}

async function run(terminal: Terminal, line: string, expected: string | RegExp): Promise<string> {
  await terminal.waitFor('Connected.');
  terminal.send(line, 'Enter');
  return terminal.waitFor(expected);
}

const theirs = 'export KUBECONFIG=/theirs; export COLOR=green';
const attach = 'tmux -S $SERVER new sh';
const fishConfig = '.config/fish/config.fish';
const rcFiles: Files = { bash: '.bashrc', zsh: '.zshrc', fish: fishConfig, dash: '.shrc' };
const inEveryShell = (line: string): [string, string][] =>
  Object.keys(rcFiles).map((shell) => [shell, line]);

describe.runIf(hasShells && hasTmux())("the cluster's shell", () => testShells('/none'));

describe("the cluster's shell with the newest fish", nightly, () => {
  // This is where `install-programs.sh --nightly` puts it.
  const dir = '/usr/local/lib/newer-fish/bin';
  beforeEach(({ skip, task }) => {
    if (!existsSync(dir)) reportSkipped('a newer fish is not installed');
    skip(
      !existsSync(dir) ||
        !hasShells ||
        !hasTmux() ||
        !task.fullName.replace(/^.*?newest fish/, '').includes('fish'),
    );
  });
  testShells(dir);
});

function testShells(dir: string): void {
  beforeEach(() => {
    fishDir = dir;
  });

  it.each([
    ...inEveryShell('clear; stty -ixon; export PATH="$HOME/bin:/usr/bin:/bin"; return'),
    ...inEveryShell("alias kubectl='kubectl --context=work'"),
    ...inEveryShell('sh'),
    ...inEveryShell(attach),
    ['bash', 'set -euC; kubectl() { echo uses work.; }'],
    ['zsh', 'set -uC; kubectl() { echo uses work.; }'],
    ['bash', `hook() { ${theirs}; }; PROMPT_COMMAND='hook;'`],
    ['bash', `hook() { ${theirs}; }; PROMPT_COMMAND=(: hook)`],
    ['zsh', `hook() { ${theirs}; }; precmd_functions=(hook); chpwd_functions=(hook)`],
    ['fish', `function hook --on-event fish_prompt --on-variable PWD; ${theirs}; end`],
  ])("connects %s and keeps the user's settings after: %s", async (shell, line) => {
    const terminal = open(shell, { [rcFiles[shell]!]: `${theirs}\n${line}` });
    const screen = await run(terminal, 'cd /; kubectl $COLOR "$KUBECONFIG"', /uses .*\./);
    expect(screen).toContain("uses /it's ours: green /it's ours.");
    expect(screen).not.toMatch(/stty|__course|course-shell|unbound/);
  });

  it.each<[string, Files]>([
    ['bash', { '.bashrc': 'exec zsh', '.zshrc': theirs }],
    ['bash', { '.bashrc': '[ -t 1 ] && exec fish', [fishConfig]: theirs }],
    ['zsh', { '.zshrc': 'bash; exit', '.bashrc': theirs }],
    ['zsh', { '.zshenv': 'ZDOTDIR=~/z', 'z/.zshrc': theirs }],
    ['zsh', { '.zshenv': `${theirs}; unsetopt rcs` }],
    ['fish', { '.config/fish/conf.d/a.fish': 'exec zsh', '.zshrc': theirs }],
    [
      'fish',
      {
        '.config/fish/fish_variables':
          '# VERSION: 3.0\nSETUVAR COLOR:green\nSETUVAR --export KUBECONFIG:/theirs',
        '.config/fish/functions/kubectl.fish': 'function kubectl; echo uses work.; end',
      },
    ],
  ])('follows %s to the settings in %j', async (shell, files) => {
    const screen = await run(open(shell, files), 'kubectl $COLOR "$KUBECONFIG"', /uses .*\./);
    expect(screen).toContain("uses /it's ours: green /it's ours.");
  });

  it.each([
    ...inEveryShell(`exec ${attach}`),
    ['bash', 'readonly KUBECONFIG'],
    ['zsh', 'readonly KUBECONFIG'],
  ])('replaces %s with plain bash, which keeps its history, after: %s', async (shell, line) => {
    const history = 'ls\n'.repeat(3000);
    const files = { [rcFiles[shell]!]: `${theirs}\n${line}`, '.bash_history': history };
    const terminal = open(shell, files);
    const screen = await run(terminal, 'kubectl "$KUBECONFIG"; exit', 'ended with 0');
    expect(screen).toMatch(/plain bash.*uses \/it's ours: \/it's ours\./s);
    expect(readFileSync(join(terminal.home, '.bash_history'), 'utf8')).toContain(history);
  });

  it.each<[string, Files]>([
    ['bin/nu', { 'bin/nu': `#!/bin/sh\n${theirs}; exec sh` }],
    ['bash', { '.bashrc': `${theirs}; exec sh </dev/tty` }],
  ])("warns instead of greeting if it can't connect %s with %j", async (shell, files) => {
    const terminal = open(shell, files);
    await terminal.waitFor('Warning');
    terminal.send('kubectl', 'Enter');
    expect(await terminal.waitFor("uses /it's ours")).not.toContain('Connected');
    expect(terminal.screen()).toMatch(/^Not connected yet/);
    terminal.send('exit', 'Enter');
    await terminal.waitFor(/ended with|plain bash/);
  });

  it.each([
    ['student', 'student'],
    ['work', 'admin'],
    ['student:work', 'admin'],
  ])('only allows other files for the same server: KUBECONFIG=%s uses %s', (given, used) => {
    const ours = '    server: https://course.invalid';
    const work = '    server: https://work.invalid';
    const cwd = createHome({ admin: ours, student: ours, work });
    const line = `echo 'KUBECONFIG=${given} kubectl' | ${formatCommand('bash', cwd)} admin`;
    expect(spawnSync('sh', ['-c', line], { cwd, encoding: 'utf8' }).stdout).toContain(
      `uses ${used}: .`,
    );
  });

  it("keeps our commands out of the history of a shell that the user's files start", async () => {
    const terminal = open('zsh', { '.zshrc': 'exec bash -i' });
    await run(terminal, 'exit', 'ended with');
    expect(readFileSync(join(terminal.home, '.bash_history'), 'utf8')).toBe('exit\n');
  });

  it('starts fish without an error if it has never run before', async () => {
    expect(await run(open('fish', {}), 'kubectl', /uses .*\./)).not.toContain('error');
  });

  it.for(['ksh', 'mksh'])('loads the default file of %s without ENV', async (shell, { skip }) => {
    if (!isInstalled(shell)) reportSkipped(`${shell} is not installed`);
    skip(!isInstalled(shell));
    const terminal = open(`${shell} env -u ENV`, { [`.${shell}rc`]: theirs });
    expect(await run(terminal, 'kubectl $COLOR', /uses .*\./)).toContain("/it's ours: green.");
  });

  it('connects bash if standard error is redirected', async () => {
    const terminal = open('bash 2>errors', { '.bashrc': theirs });
    expect(await run(terminal, 'kubectl $COLOR', /uses .*\./)).toContain("/it's ours: green.");
  });

  it('uses the innermost cluster if shells are nested', async () => {
    const line = `echo kubectl | ${process.execPath} open.mjs /inner`;
    expect(await run(open('bash', {}), line, /uses .*\./)).toContain('uses /inner');
  });

  it("knows the terminal's width after a startup file has set up readline", async () => {
    const terminal = open('bash', {
      '.bashrc': 'shopt -u checkwinsize; bind "set bell-style none"',
    });
    expect(await run(terminal, 'kubectl $COLUMNS', /uses .*\./)).toContain(': 160.');
  });

  describe.each(['bash', 'zsh', 'fish'])('in %s', (shell) => {
    const rcFile = rcFiles[shell]!;

    it('keeps kubectl and its alias on the cluster if KUBECONFIG changes later', async () => {
      const terminal = open(shell, { [rcFile]: "alias k='kubectl --kubeconfig=/theirs'" });
      const screen = await run(terminal, `${theirs}; k get .items[0] # comment`, /uses .*\./);
      expect(screen).toMatch(/ignores your.*\nuses \/it's ours: get \.items\[0\]\./);
    });

    it.each(['$KUBECONFIG:/asia/.course/cluster/kubeconfig', '/w/.course/cluster/real.kubeconfig'])(
      'lets a lesson set KUBECONFIG to %s',
      async (value) => {
        const screen = await run(
          open(shell, {}),
          `export KUBECONFIG="${value}"\nkubectl`,
          /uses .*\./,
        );
        expect(screen).toContain(`uses ${value.replace('$KUBECONFIG', "/it's ours")}:`);
      },
    );

    it('connects after Ctrl+C in a slow startup file', async () => {
      const terminal = open(shell, { [rcFile]: `${theirs}\nsh -c 'echo Slow; exec sleep 600'` });
      await terminal.waitFor('Slow');
      terminal.send('C-c');
      const screen = await run(terminal, 'kubectl $COLOR "$KUBECONFIG"', /uses .*\./);
      expect(screen).toContain("uses /it's ours: green /it's ours.");
    });

    it('connects piped commands', () => {
      const cwd = createHome({ [rcFile]: theirs, '.zshenv': theirs });
      const line = `echo 'kubectl "$KUBECONFIG"' | ${formatCommand(shell, cwd)}`;
      const { stdout } = spawnSync('sh', ['-c', line], { cwd, encoding: 'utf8' });
      expect(stdout).toContain("uses /it's ours: /it's ours.");
    });

    it("saves the user's history", async () => {
      const terminal = open(shell, {
        '.zshrc': 'HISTFILE=~/.zsh_history SAVEHIST=9',
      });
      const line = 'kubectl "[$ZDOTDIR$XDG_CONFIG_HOME]"; exit';
      expect(await run(terminal, line, 'ended with')).toContain(': [].');
      const file = shell === 'fish' ? '.local/share/fish/fish_history' : `.${shell}_history`;
      expect(readFileSync(join(terminal.home, file), 'utf8')).toContain(line);
    });

    it("doesn't show a status from before a command finished", async () => {
      const fix = `#!/bin/sh
echo Stale >next; mv next missing
until [ -s "$COURSE_SHELL/status" ]; do sleep 0.1; done
echo Fresh >next; mv next missing`;
      const terminal = open(shell, { 'bin/fix': fix });
      expect(await run(terminal, 'fix', 'Not yet: Fresh')).not.toContain('Stale');
    });

    it.each([`exec ${shell}`, `source ~/${rcFile}`, 'exec zsh', 'exec fish'])(
      'stays connected after: %s',
      async (line) => {
        const hostile = `${theirs}; export PATH="$HOME/bin:$PATH"`;
        const files = {
          '.zshrc': `${hostile}; precmd_functions=()`,
          '.bashrc': `${hostile}; PROMPT_COMMAND=`,
          [fishConfig]: hostile,
        };
        const terminal = open(shell, files);
        // fish leaves the terminal to a dead process group after `exec`, which ends the test's pane.
        const typed = shell === 'fish' ? line.replace('exec ', '') : line;
        await run(terminal, typed, typed);
        terminal.send('kubectl $COLOR', 'Enter');
        expect(await terminal.waitFor(/uses .*\./)).toContain("uses /it's ours: green.");
        if (typed !== line) terminal.send('exit', 'Enter');
      },
    );
  });

  it.each([
    ['ZDOTDIR=$HOME/.config/zsh'],
    [`ZDOTDIR=\${ZDOTDIR:-$HOME/.config/zsh}`],
    [`ZDOTDIR=\${XDG_CONFIG_HOME:-$HOME/.config}/zsh`],
  ])("connects zsh if the system's zshenv has %s", async (line) => {
    const system = `#!/bin/sh\nexport ${line} CACHE=$HOME/cache; exec ${findZsh()} "$@"`;
    const terminal = open('zsh', { 'bin/zsh': system, '.config/zsh/.zshrc': theirs });
    const screen = await run(terminal, 'kubectl $COLOR ~ $CACHE; exit', 'ended with 0');
    expect(screen).toContain(`uses /it's ours: green ${terminal.home} ${terminal.home}/cache.`);
  });

  it("lets fish find the user's files through its own variable", async () => {
    const files = {
      [fishConfig]: 'source $__fish_config_dir/mine.fish',
      '.config/fish/mine.fish': theirs,
    };
    expect(await run(open('fish', files), 'kubectl $COLOR', /uses .*\./)).toContain(': green.');
  });
}
