import { appendFileSync, lstatSync, openSync, readlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { getSystemErrorMap } from 'node:util';
import { getDirectiveArgs, type Servers } from './list-servers.ts';

type Log = (line: string) => void;

/** The open logs, by the path that `access_log` or `error_log` gives them. */
export type Logs = ReadonlyMap<string, Log>;

/**
 * Opens every log that a server or location writes to. Relative paths start from `prefix`. Throws
 * nginx's own error if a log's directory is missing or read-only.
 */
export function openLogs({ byPort }: Servers, root: string, prefix: string): Logs {
  const paths = [...byPort.values()]
    .flat()
    .flatMap((server) => [server, ...(server.block ?? [])])
    .flatMap((block) => ['access_log', 'error_log'].flatMap((key) => getDirectiveArgs(block, key)))
    .map(([path = '']) => path);
  return new Map([...new Set(paths)].map((path) => [path, openLog(path, root, prefix)]));
}

function openLog(name: string, root: string, prefix: string): Log {
  const path = resolve(prefix, name);
  const file = join(root, path);
  const isLink = lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink();
  // The standard streams aren't opened by path, because a container without isolation has no /dev.
  const target = isLink ? readlinkSync(file) : name;
  if (/^\/(dev\/stdout|proc\/\w+\/fd\/1)$/.test(target)) return console.log;
  if (/^(stderr|\/dev\/stderr|\/proc\/\w+\/fd\/2)$/.test(target)) return console.error;
  if (/^(off|\/dev\/null|syslog:.*)$/.test(target)) return () => {};
  try {
    const fd = openSync(file, 'a');
    return (line) => appendFileSync(fd, `${line}\n`);
  } catch (error) {
    const { errno = -1 } = error as NodeJS.ErrnoException;
    const reason = getSystemErrorMap()
      .get(errno)?.[1]
      .replace(/^./, (first) => first.toUpperCase());
    throw new Error(`open() "${path}" failed (${-errno}: ${reason})`);
  }
}
