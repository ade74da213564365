// What the program of a container would do, as far as its image and its command line tell it.
import { posix } from 'node:path';
import { type Container, parseQuantity } from 'course/kit';
import type { MachineCommand } from '../../../../exercises/small-cluster/node/machine.ts';
import { findImage } from '../../../runtime/images/find-image.ts';

export type Start = Extract<MachineCommand, { do: 'start-container' }>;

/** How a container ends by itself. */
export interface Ending {
  readonly exitCode: number;
  readonly reason: string;
  /** How long it sleeps before that. */
  readonly sleepSeconds?: number;
}

/** What makes a shell script fail, by the pattern that finds its subject. */
const failures: readonly [RegExp, (subject: string, start: Start) => boolean][] = [
  [/\$\{(\w+):\?/g, (name, start) => !hasVariable(start.container, name)],
  [/\b(?:cp|cat) "?(?:\$POD_FILES)?(\/[\w./-]+)/g, (path, start) => !canHave(start, path)],
  [/> *"?(?:\$POD_FILES)?(\/(?!dev\/)[\w./-]+)/g, (path, start) => !canWrite(start, path)],
];

/** Undefined for a program that runs until it is stopped. */
export function foreseeEnding(start: Start): Ending | undefined {
  const { command = [], args = [], resources } = start.container;
  const line = [...command, ...args].join(' ');
  const [, taken = '0'] = /--vm-bytes[ =](\S+)/.exec(line) ?? [];
  const limit = resources?.limits?.memory;
  if (limit && parseQuantity(taken).nano >= parseQuantity(String(limit)).nano)
    return { exitCode: 137, reason: 'OOMKilled' };
  const [, script] = /^\S*sh -e?c (.*)$/s.exec(line) ?? [];
  if (script === undefined) return undefined;
  const fails = failures.some(([pattern, isBad]) =>
    [...script.matchAll(pattern)].some(([, subject = '']) => isBad(subject, start)),
  );
  if (fails) return { exitCode: 1, reason: 'Error' };
  if (/\b(while|until|sleep(?! \d+;)|tail|exec)\b/.test(script)) return undefined;
  const sleeps = Array.from(script.matchAll(/\bsleep (\d+)/g), ([, seconds]) => Number(seconds));
  const sleepSeconds = sleeps.reduce((sum, seconds) => sum + seconds, 0);
  const exitCode = Number(/\bexit (\d+)\s*$/.exec(script)?.[1] ?? 0);
  return { exitCode, reason: exitCode === 0 ? 'Completed' : 'Error', sleepSeconds };
}

/** Whether a web server has this page. Only one that serves the files of its image can lack it. */
export function hasPage(start: Start, page: string, isAlone: boolean): boolean {
  const index = listImageFiles(start).find((path) => path.endsWith('/index.html'));
  if (!index || page === '/') return true;
  // No other container has written into the volumes of the Pod, so only those on a disk can have files.
  const filled = Object.entries(start.shared).filter(
    ([, name]) => !isAlone || name.startsWith('/'),
  );
  const shared = Object.fromEntries(filled);
  return canHave({ ...start, shared }, posix.join(posix.dirname(index), page));
}

/** What a script echoes, with the variables that it copies from its environment. Another program prints its command line. */
export function foreseeLog({ container: { command = [], args = [], env = [] } }: Start): string {
  const line = [...command, ...args].join(' ');
  const fill = (_: string, name: string) => {
    const source = new RegExp(`\\b${name}="\\$\\{(\\w+)`).exec(line)?.[1] ?? name;
    return env.findLast((each) => each.name === source)?.value ?? '';
  };
  const echoes = Array.from(line.matchAll(/echo "([^"]*)"(?! *>)/g), ([, text]) => text);
  return echoes.join('\n').replace(/\$(\w+)/g, fill) || line;
}

function hasVariable({ env = [] }: Container, wanted: string): boolean {
  return env.some(({ name, value }) => name === wanted && value);
}

/** Nothing is known of what is in a shared volume, so any file can be there. */
function canHave(start: Start, path: string): boolean {
  const known = [...listImageFiles(start), ...start.files.map((file) => file.path)];
  return known.includes(path) || findVolume(start, path) !== undefined;
}

function canWrite(start: Start, path: string): boolean {
  const volume = findVolume(start, path);
  if (volume) return !start.readOnly?.includes(volume);
  return !start.container.securityContext?.readOnlyRootFilesystem;
}

function findVolume({ shared }: Start, path: string): string | undefined {
  return Object.keys(shared).find((folder) => path.startsWith(posix.join(folder, '/')));
}

function listImageFiles({ container }: Start): string[] {
  return Object.keys(findImage(container.image ?? '')?.files ?? {});
}
