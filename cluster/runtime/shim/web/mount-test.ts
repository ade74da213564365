import { readFileSync, type Stats, statfsSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

/** The content that `mounttest` writes to new files. */
const newFileContent = 'mount-tester new file\n';

const retryIntervalMs = 2000;

/** The kernel's TMPFS_MAGIC file system type. */
const tmpfsMagic = 0x01021994;

type Check = (path: string, root: string) => string;

/**
 * The check behind each flag, in the order they run. A failure is printed and doesn't stop the
 * others.
 */
const checks: readonly (readonly [flag: string, check: Check])[] = [
  ['fs_type', (path, root) => `mount type of "${path}": ${getFsType(join(root, path))}`],
  ...['0644', '0666', '0660', '0777'].map(
    (mode) =>
      [`new_file_${mode}`, (path: string, root: string) => writeNewFile(path, root, mode)] as const,
  ),
  [
    'file_mode',
    (path, root) => `mode of file "${path}": ${formatMode(statSync(join(root, path)))}`,
  ],
  ['file_perm', (path, root) => `perms of file "${path}": -${readPermissions(join(root, path))}`],
  ['file_owner', describeOwner],
  ['file_content', readContent],
];

/**
 * Implements `agnhost mounttest`, which the Kubernetes e2e tests use to inspect volumes from inside
 * a container.
 * Upstream: kubernetes test/images/agnhost/mounttest.
 */
export async function testMounts(
  flags: Readonly<Record<string, string>>,
  root = '',
): Promise<void> {
  process.umask(0);
  let hasFailed = false;
  for (const [flag, check] of checks) {
    if (flags[flag]) hasFailed = !runCheck(() => check(flags[flag]!, root)) || hasFailed;
  }
  const path = flags.file_content_in_loop;
  if (path) hasFailed = !(await pollContent(path, root, flags)) || hasFailed;
  process.exit(hasFailed ? 1 : 0);
}

function runCheck(check: () => string): boolean {
  try {
    console.log(check());
    return true;
  } catch (error) {
    console.log(`error: ${(error as Error).message}`);
    return false;
  }
}

/**
 * Rereads a file until it has the expected content or the time is up. Returns false if the last
 * read failed.
 */
async function pollContent(
  path: string,
  root: string,
  flags: Readonly<Record<string, string>>,
): Promise<boolean> {
  const deadline = Date.now() + Number(flags.retry_time ?? 180) * 1000;
  let wasReadable = true;
  for (; Date.now() < deadline; await pause(retryIntervalMs)) {
    try {
      const text = readFileSync(join(root, path), 'utf8');
      console.log(`content of file "${path}": ${text}`);
      wasReadable = true;
      if (flags.break_on_expected_content === 'false') continue;
      if (text === newFileContent) break;
      console.log(`Unexpected content. Expected: ${newFileContent}. Retrying`);
    } catch (error) {
      console.log(`Error reading file ${path}: ${(error as Error).message}, retrying`);
      wasReadable = false;
    }
  }
  return wasReadable;
}

function writeNewFile(path: string, root: string, mode: string): string {
  writeFileSync(join(root, path), newFileContent, { mode: Number.parseInt(mode, 8) });
  return readContent(path, root);
}

function readContent(path: string, root: string): string {
  return `content of file "${path}": ${readFileSync(join(root, path), 'utf8')}`;
}

function describeOwner(path: string, root: string): string {
  const { uid, gid } = statSync(join(root, path));
  return `owner UID of "${path}": ${uid}\nowner GID of "${path}": ${gid}`;
}

function getFsType(path: string): string {
  const { type } = statfsSync(path);
  return type === tmpfsMagic ? 'tmpfs' : String(type);
}

/** Formats a mode as Go does: `drwxr-xr-x`, or `dgtrwxrwxrwx` for a setgid, sticky directory. */
function formatMode(stats: Stats): string {
  const marks = [
    stats.isDirectory() && 'd',
    stats.mode & 0o4000 && 'u',
    stats.mode & 0o2000 && 'g',
    stats.mode & 0o1000 && 't',
  ];
  return `${marks.filter(Boolean).join('') || '-'}${formatPermissions(stats)}`;
}

function readPermissions(path: string): string {
  return formatPermissions(statSync(path));
}

function formatPermissions({ mode }: Stats): string {
  return Array.from('rwxrwxrwx', (char, i) => (mode & (0o400 >> i) ? char : '-')).join('');
}
