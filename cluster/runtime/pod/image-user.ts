// Works out which user a loaded image's container runs as, from the image's own files.
import { readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { SecurityContext } from 'course/kit';
import type { Command } from '../shim/messages.ts';
import { resolveInRoot } from '../shim/rootfs/resolve-in-root.ts';

export interface ImageUser {
  readonly uid: number;
  readonly gid: number;
  readonly home: string;
}

/** Entrypoint scripts and user databases are much smaller. */
const maxFileBytes = 1_000_000;
/** The usual ways for a script to become another user, outside comments. */
const userSwitch = /^[^#\n]*?(?:\b(?:gosu|su-exec) +|--reuid[ =]|--userspec=)["']?([\w-]+)/gm;

/**
 * `root` is the image's root file system, and `imageUser` is its `USER`, such as `app`, `1000:1000`
 * or ''. Throws if the image doesn't know a user or group by name.
 */
export function resolveImageUser(
  root: string,
  imageUser: string,
  { runAsUser, runAsGroup }: SecurityContext,
): ImageUser {
  const user = lookUpUser(root, runAsUser === undefined ? imageUser : `${runAsUser}`);
  return { ...user, gid: runAsGroup ?? user.gid };
}

/**
 * Warns if `runAsUser` isn't the user that the image names. The apiserver does that for root and
 * for numbers, but only the image's files know which ID a name stands for.
 */
export function explainOtherUser(
  root: string,
  imageUser: string,
  { runAsUser }: SecurityContext,
): string | undefined {
  const name = imageUser.split(':')[0] || 'root';
  const [accountName, , uid] = (runAsUser && findRow(root, '/etc/passwd', name)) || [];
  if (accountName !== name || [0, runAsUser].includes(Number(uid))) return undefined;
  return `Running as uid ${runAsUser}, but the image's user is "${name}" (uid ${uid}). This cluster doesn't enforce file owners, so on a real one the container may fail with "permission denied"`;
}

/**
 * The database images start as root, and their script then runs itself again as the server's user.
 * A process here can't change its user. Such scripts also support being started as that user, so
 * look for its name in the command and in any script that the command mentions.
 */
export function guessUser(
  root: string,
  { command, env, folder }: Pick<Command, 'command' | 'env' | 'folder'>,
  securityContext: SecurityContext,
): (ImageUser & { readonly notice: string }) | undefined {
  const words = command.flatMap((each) => each.split(/[\s;]+/)).slice(0, 100);
  const readScript = (word: string) => {
    const folders = word.includes('/') ? [''] : [...(env.PATH ?? '').split(':'), ''];
    const text = folders.map((each) => readFile(root, resolve(folder, each, word))).find(Boolean);
    return text?.startsWith('#!') ? text : '';
  };
  const scripts = [
    { source: 'its command', text: command.join(' ') },
    ...words.map((word) => ({ source: word, text: readScript(word) })),
  ];
  for (const { source, text } of scripts) {
    const names = Array.from(text.matchAll(userSwitch), ([, name]) => name!);
    const name = names.find((each) => Number(findRow(root, '/etc/passwd', each)?.[2] ?? each) > 0);
    if (!name) continue;
    const user = resolveImageUser(root, name, securityContext);
    const notice = `Running as "${name}" (uid ${user.uid}) from the start, because ${source} switches to that user and a container here can't change its user. To choose another, set securityContext.runAsUser`;
    return { ...user, notice };
  }
  return undefined;
}

/** Takes `user` or `user:group`, where each is a name or a number. */
function lookUpUser(root: string, text: string): ImageUser {
  const [user = '', group] = text.split(':');
  const account = findRow(root, '/etc/passwd', user || '0');
  const uid = Number(account?.[2] ?? (user === 'root' ? 0 : user));
  const gid = Number(
    group ? (findRow(root, '/etc/group', group)?.[2] ?? group) : (account?.[3] ?? 0),
  );
  if (!Number.isInteger(uid)) throw new Error(`no users found: the image has no user "${user}"`);
  if (!Number.isInteger(gid)) throw new Error(`no groups found: the image has no group "${group}"`);
  return { uid, gid, home: account?.[5] || '/' };
}

/** Finds a row of /etc/passwd or /etc/group by its name or its ID. */
function findRow(root: string, file: string, key: string): string[] | undefined {
  const rows = readFile(root, file)
    .split('\n')
    .map((line) => line.split(':'));
  return rows.find(([name, , id]) => name === key || id === key);
}

/** Returns '' for anything but a small, regular file. */
function readFile(root: string, path: string): string {
  try {
    const file = join(root, resolveInRoot(root, path));
    const stats = statSync(file);
    return stats.isFile() && stats.size <= maxFileBytes ? readFileSync(file, 'utf8') : '';
  } catch {
    return '';
  }
}
