import { readFileSync, type Stats, statfsSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

/** What `mounttest` writes into new files. */
const newText = 'mount-tester new file\n';

/** So often it reads a file again. */
const everyMs = 2000;

/** As the kernel calls a file system in memory. */
const inMemory = 0x01021994;

type Look = (path: string, root: string) => string;

/** What it does with the path behind each flag, in this order. A failure is told, and the others go on. */
const looks: readonly (readonly [flag: string, look: Look])[] = [
  ['fs_type', (path, root) => `mount type of "${path}": ${tellType(join(root, path))}`],
  ...['0644', '0666', '0660', '0777'].map(
    (mode) =>
      [`new_file_${mode}`, (path: string, root: string) => writeNew(path, root, mode)] as const,
  ),
  ['file_mode', (path, root) => `mode of file "${path}": ${tellMode(statSync(join(root, path)))}`],
  ['file_perm', (path, root) => `perms of file "${path}": -${tellRights(join(root, path))}`],
  ['file_owner', tellOwner],
  ['file_content', readContent],
];

/**
 * `agnhost mounttest`, with which Kubernetes' own tests look at volumes from inside a container.
 * Upstream: kubernetes test/images/agnhost/mounttest.
 */
export async function testMounts(
  flags: Readonly<Record<string, string>>,
  root = '',
): Promise<void> {
  process.umask(0);
  let hasFailed = false;
  for (const [flag, look] of looks)
    if (flags[flag]) hasFailed = !tellLook(() => look(flags[flag]!, root)) || hasFailed;
  const path = flags.file_content_in_loop;
  if (path) hasFailed = !(await readAgain(path, root, flags)) || hasFailed;
  process.exit(hasFailed ? 1 : 0);
}

function tellLook(look: () => string): boolean {
  try {
    console.log(look());
    return true;
  } catch (error) {
    console.log(`error: ${(error as Error).message}`);
    return false;
  }
}

/** Reads a file until it has the text of new files, or until the time is over. False if it could not be read at last. */
async function readAgain(
  path: string,
  root: string,
  flags: Readonly<Record<string, string>>,
): Promise<boolean> {
  const end = Date.now() + Number(flags.retry_time ?? 180) * 1000;
  let isRead = true;
  for (; Date.now() < end; await pause(everyMs)) {
    try {
      const text = readFileSync(join(root, path), 'utf8');
      console.log(`content of file "${path}": ${text}`);
      isRead = true;
      if (flags.break_on_expected_content === 'false') continue;
      if (text === newText) break;
      console.log(`Unexpected content. Expected: ${newText}. Retrying`);
    } catch (error) {
      console.log(`Error reading file ${path}: ${(error as Error).message}, retrying`);
      isRead = false;
    }
  }
  return isRead;
}

function writeNew(path: string, root: string, mode: string): string {
  writeFileSync(join(root, path), newText, { mode: Number.parseInt(mode, 8) });
  return readContent(path, root);
}

function readContent(path: string, root: string): string {
  return `content of file "${path}": ${readFileSync(join(root, path), 'utf8')}`;
}

function tellOwner(path: string, root: string): string {
  const { uid, gid } = statSync(join(root, path));
  return `owner UID of "${path}": ${uid}\nowner GID of "${path}": ${gid}`;
}

function tellType(path: string): string {
  const { type } = statfsSync(path);
  return type === inMemory ? 'tmpfs' : String(type);
}

/** As Go writes it: `drwxr-xr-x`, and `dgtrwxrwxrwx` for a folder whose files get its group and only leave with their owner. */
function tellMode(stats: Stats): string {
  const marks = [
    stats.isDirectory() && 'd',
    stats.mode & 0o4000 && 'u',
    stats.mode & 0o2000 && 'g',
    stats.mode & 0o1000 && 't',
  ];
  return `${marks.filter(Boolean).join('') || '-'}${rightsOf(stats)}`;
}

function tellRights(path: string): string {
  return rightsOf(statSync(path));
}

function rightsOf({ mode }: Stats): string {
  return Array.from('rwxrwxrwx', (letter, i) => (mode & (0o400 >> i) ? letter : '-')).join('');
}
