import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { build } from 'esbuild';
import type { Exercise } from '../exercises/catalog.ts';
import { quoteShellArg } from '../platform/shell-quote.ts';
import { saveHomeSelection } from '../test/e2e/terminal/save-home-selection.ts';
import { median, runSync, timeInterleaved } from './measure.ts';
import { PseudoTerminal } from './pseudo-terminal.ts';
import type { Row } from './row.ts';

const columns = 120;
const rows = 40;
/** The terminal UI ends each frame with this sequence (end of synchronized output). */
export const frameEnd = '\u001b[?2026l';
/** Keys that move through the home screen, a lesson and the help. Each one changes the frame. */
const keySequence = [
  ...repeatKeys('jk', 100),
  '\r',
  ...repeatKeys('jk', 60),
  ...repeatKeys('Gg', 40),
  '?',
  ...repeatKeys('jk', 20),
];

/** The baseline: a script that responds to each key with an end-of-frame marker. */
const echoScript = `const end = '\\u001b[?2026l'; const { stdin, stdout } = process; stdin.setRawMode(true).on('data', (key) => String(key) === 'q' ? process.exit() : stdout.write(end)); stdout.write(end)`;

/**
 * Measures the terminal UI's time to first frame, key latency and idle CPU usage by running it in a
 * pseudo-terminal. Each result row compares our value (`ours`) with that (`theirs`) of a baseline
 * (`peer`).
 */
export async function* benchTerminal(
  program: string,
  folder: string,
  { lesson }: Exercise,
  idleSeconds: number,
): AsyncGenerator<Row> {
  runSync(process.execPath, [program, 'init', join(folder, 'my-cluster')]);
  saveHomeSelection(folder, lesson);
  yield await benchFirstFrame(program, folder);
  yield* await benchKeyLatency(program, folder);
  yield* await benchIdle(program, folder, idleSeconds);
}

async function benchFirstFrame(program: string, folder: string): Promise<Row> {
  const hello = await bundleHello(folder);
  const times = await timeInterleaved(25, {
    ours: () => runUntilShown(folder, `${quoteShellArg(program)} launch`, frameEnd),
    hello: () => runUntilShown(folder, quoteShellArg(hello), 'hello world'),
  });
  const ours = median(times.ours);
  const theirs = median(times.hello);
  return {
    name: 'launch to first frame',
    ours,
    peer: 'Ink hello-world, bundled',
    theirs,
    unit: 'ms',
    target: '<= 1.1',
    met: ours / theirs <= 1.1,
  };
}

/**
 * Bundles the Ink baseline with the same bundler and settings as the course, for a fair comparison.
 */
async function bundleHello(folder: string): Promise<string> {
  const outfile = join(folder, 'hello.mjs');
  await build({
    entryPoints: ['bench/hello-world.tsx'],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    jsx: 'automatic',
    minifySyntax: true,
    minifyWhitespace: true,
    alias: { 'react-devtools-core': './bin/tui/no-devtools.ts' },
    define: { 'process.env.NODE_ENV': '"production"' },
    banner: {
      js: "import{createRequire as __createRequire}from'node:module';const require=__createRequire(import.meta.url);",
    },
  });
  return outfile;
}

export async function runUntilShown(
  folder: string,
  args: string,
  expectedOutput: string,
): Promise<void> {
  const terminal = openTerminal(folder, args);
  await terminal.waitForOutput(expectedOutput);
  terminal.kill();
}

/**
 * Measures key-to-frame latency. The baseline shows the overhead of the pseudo-terminal and of
 * other load on the machine. The second row uses the main thread's CPU time, which is the latency
 * on an otherwise idle machine.
 */
async function benchKeyLatency(program: string, folder: string): Promise<Row[]> {
  const ours = await timeKeys(folder, `${quoteShellArg(program)} launch`);
  const theirs = await timeKeys(folder, `-e "${echoScript}"`);
  const name = `key to frame, p99 of ${keySequence.length}`;
  return [
    createLatencyRow(name, ours.waited, theirs.waited),
    ...(ours.ran.length > 0
      ? [createLatencyRow('the same, thread time', ours.ran, theirs.ran)]
      : []),
  ];
}

function createLatencyRow(name: string, ours: readonly number[], theirs: readonly number[]): Row {
  return {
    name,
    ours: p99(ours),
    peer: 'Node echo script',
    theirs: p99(theirs),
    unit: 'ms',
    target: '<= 16 ms',
    met: p99(ours) <= 16,
  };
}

/**
 * Presses each key, and returns the milliseconds until the next frame in wall time (`waited`) and
 * in CPU time (`ran`).
 */
async function timeKeys(folder: string, args: string) {
  const terminal = openTerminal(folder, args);
  await terminal.waitForOutput(frameEnd);
  const { pid } = terminal;
  const [waited, ran]: [number[], number[]] = [[], []];
  for (const key of keySequence) {
    const pressed = performance.now();
    const before = readThreadCpuMs(pid);
    terminal.send(key);
    await terminal.waitForOutput(frameEnd);
    waited.push(performance.now() - pressed);
    if (before !== null) ran.push(readThreadCpuMs(pid)! - before);
  }
  await terminal.quit('q');
  return { waited, ran };
}

/** Returns the CPU time of a process's main thread, or null if this isn't Linux. */
function readThreadCpuMs(pid: number): number | null {
  if (process.platform !== 'linux') return null;
  return Number(readFileSync(`/proc/${pid}/schedstat`, 'utf8').split(' ')[0]) / 1e6;
}

function p99(samples: readonly number[]): number {
  return [...samples].sort((a, b) => a - b)[Math.ceil(samples.length * 0.99) - 1]!;
}

/**
 * Measures CPU usage while the UI is idle. Linux reports process time in hundredths of a second.
 */
async function benchIdle(program: string, folder: string, seconds: number): Promise<Row[]> {
  if (process.platform !== 'linux') {
    console.error('*** SKIPPED: the idle row reads /proc, which only Linux has ***');
    return [];
  }
  const terminal = openTerminal(folder, `${quoteShellArg(program)} launch`);
  await terminal.waitForOutput(frameEnd);
  const { pid } = terminal;
  await setTimeout(3000);
  const before = readCpuSeconds(pid);
  await setTimeout(1000 * seconds);
  const cpuPercent = (100 * (readCpuSeconds(pid) - before)) / seconds;
  await terminal.quit('q');
  return [
    {
      name: `open and idle for ${seconds} s`,
      ours: cpuPercent,
      peer: 'of one core',
      theirs: 100,
      unit: '%',
      target: '< 0.5 %',
      met: cpuPercent < 0.5,
    },
  ];
}

/**
 * Returns a process's user plus system time. They're at indexes 11 and 12 of the fields after the
 * command name.
 */
function readCpuSeconds(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
    .replace(/^.*\) /, '')
    .split(' ');
  return (Number(fields[11]) + Number(fields[12])) / 100;
}

function openTerminal(folder: string, args: string): PseudoTerminal {
  return new PseudoTerminal(`${quoteShellArg(process.execPath)} ${args}`, columns, rows, folder);
}

function repeatKeys(pair: string, times: number): string[] {
  return Array.from({ length: times }, () => pair.split('')).flat();
}
