// What a behavior is, and what it needs from a runtime.
import type { Container, PodSpec } from 'course/kit';
import { execa } from 'execa';

/** How a container or a command ended. */
export interface Exit {
  /** Both stdout and stderr, or why the container didn't start. */
  readonly output: string;
  readonly exitCode: number | undefined;
  readonly isStartError?: boolean;
}

/** A Pod whose containers have started, in either runtime. Its methods use the first container. */
export interface StartedPod {
  waitForExit(): Promise<Exit>;
  /** Returns the command line that runs a script in the container, like `kubectl exec -i`. */
  buildExecCommand(script: string, options?: { tty: boolean }): string[];
  /** Runs a script in a new container, like `kubectl debug --target`. */
  debug(script: string): Promise<Exit>;
  remove(): Promise<void>;
}

/** Starts a Pod. Unlike in Kubernetes, a `$` in a container's command is never special. */
export type StartPod = (name: string, spec: PodSpec) => Promise<StartedPod>;

export interface Behavior {
  readonly title: string;
  /** The first container, whose name is `main`. Its image is `plain:1` by default. */
  readonly main: Partial<Container>;
  readonly pod?: Partial<PodSpec>;
  /** Returns the answer. By default, that's the container's output, then its exit code in brackets. */
  readonly observe?: (pod: StartedPod) => Promise<string>;
  /** The answer with runc. */
  readonly expected: string;
  /** The course's answer, if it's knowingly different, and the words in docs/limits.md that say why. */
  readonly difference?: { readonly answer: string; readonly limit: string };
}

/** Nothing that works takes this long, even on a busy machine. */
export const timeoutMs = 90_000;

/** Runs a behavior's Pod, and returns its answer. */
export async function runBehavior(startPod: StartPod, behavior: Behavior): Promise<string> {
  const { title, main, pod, observe = readExit } = behavior;
  const name = title
    .toLowerCase()
    .match(/[a-z\d]+/g)!
    .join('-')
    .slice(-60)
    .replace(/^-/, '');
  const started = await startPod(name, {
    restartPolicy: 'Never',
    terminationGracePeriodSeconds: timeoutMs / 1000,
    ...pod,
    containers: [{ name: 'main', image: 'plain:1', ...main }, ...(pod?.containers ?? [])],
  });
  try {
    return await observe(started);
  } finally {
    await started.remove();
  }
}

export function sh(script: string): string[] {
  return ['sh', '-c', script];
}

/** Returns the shell code that waits for a condition. */
export function until(condition: string): string {
  return `until ${condition}; do sleep 0.1; done`;
}

/** Returns the shell code that prints whether a command succeeded. */
export function attempt(command: string): string {
  return `(${command}) 2>/dev/null && echo allowed || echo denied`;
}

/** Observes the container's output and exit code. */
export async function readExit(pod: StartedPod): Promise<string> {
  return formatExit(await pod.waitForExit());
}

/** Observes why a program didn't run. The rest of the message depends on runc's version. */
export async function readFailure(pod: StartedPod): Promise<string> {
  const { output, exitCode, isStartError } = await pod.waitForExit();
  const causes =
    /exec format error|no such file or directory|permission denied|not found in \$PATH/;
  const cause = causes.exec(output)?.[0] ?? output.trim();
  if (isStartError) return `StartError: ${cause}`;
  return `${exitCode === 0 ? 'Completed' : 'Error'}: ${cause}`;
}

/** Observes the output and exit code of a script that's run with exec. */
export function exec(script: string, input = '') {
  return async (pod: StartedPod): Promise<string> => {
    const [program, ...args] = pod.buildExecCommand(script);
    const options = { input, all: true, reject: false, timeout: timeoutMs } as const;
    const { all, exitCode } = await execa(program!, args, options);
    return formatExit({ output: all, exitCode });
  };
}

/** Runs a script with exec, and then observes the container's output and exit code. */
export function readExitAfterExec(script: string) {
  return async (pod: StartedPod): Promise<string> => {
    await exec(script)(pod);
    return readExit(pod);
  };
}

/** Like `exec`, but in a terminal. If the script prints `ready`, this presses Ctrl+C. */
export function execInTerminal(script: string) {
  return async (pod: StartedPod): Promise<string> => {
    const [program, ...args] = wrapInTerminal(pod.buildExecCommand(script, { tty: true }));
    const terminal = execa(program!, args, { reject: false, timeout: timeoutMs });
    let screen = '';
    terminal.stdout.on('data', (chunk) => {
      screen += chunk;
      if (screen.trim() === 'ready' && screen.endsWith('\n')) terminal.stdin.write('\x03');
    });
    const { stdout, exitCode } = await terminal;
    return formatExit({ output: stdout.replace('^C', ''), exitCode });
  };
}

/** Observes the output and exit code of a debug container. */
export function debug(script: string) {
  return async (pod: StartedPod): Promise<string> => formatExit(await pod.debug(script));
}

/** Returns a command line that runs the command in a new terminal. */
export function wrapInTerminal(command: readonly string[]): string[] {
  const quoted = command.map((word) => `'${word.replaceAll("'", `'\\''`)}'`);
  return ['env', 'SHELL=/bin/sh', 'script', '-qefc', `exec ${quoted.join(' ')}`, '/dev/null'];
}

function formatExit({ output, exitCode }: Exit): string {
  const withoutKubectlNote = output.replace(/command terminated with exit code \d+/, '');
  return `${withoutKubectlNote} [${exitCode ?? 'timed out'}]`.replace(/\s+/g, ' ').trim();
}
