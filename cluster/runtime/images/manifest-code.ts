// Finds the ways in which a manifest, rather than a supplied image, decides what a container runs.
// Without isolation, those need the learner's consent.
import { posix } from 'node:path';
import type { Container } from 'course/kit';
import type { ContainerMounts } from '../pod/container-run.ts';
import { containerCommand } from './container-command.ts';
import { findImage } from './find-image.ts';
import type { Image } from './image.ts';
import { imageFolder, wrapperFolder } from './image-files.ts';

/** Stands for the command line of a built-in program. No real program can have this name. */
const builtIn = '\0';
/** `netexec` runs any command that a request names, even a probe's, and `mounttest` writes files. */
const unsafeSubcommands = ['netexec', 'mounttest'];

/**
 * The variables that make the dynamic linker, a shell or an interpreter load other code. Built-in
 * programs ignore them, but `kubectl exec` can start the host's programs in any container.
 */
const loaderVariables = [
  /^(PATH|HOME|SHELLOPTS|PS4|GCONV_PATH|GLIBC_TUNABLES)$/,
  /^(LD_|DYLD_|BASH|OPENSSL_|PERL|PYTHON(?!UNBUFFERED$))/,
  /^NODE_(OPTIONS|PATH|REPL_|COMPILE_CACHE|V8_COVERAGE|REDIRECT_WARNINGS)/,
];
/** What every Pod in a namespace gets for a Service, which may well be called `python`. */
const serviceVariable = /_(SERVICE_HOST|PORT)(_|$)/;
/** The settings of the databases that their scripts and programs treat as plain values. */
const plainSetting =
  /^(PG(DATA|USER|PASSWORD|DATABASE|HOST)|(POSTGRES|MYSQL|MARIADB)_(DB|DATABASE|HOST|HOST_AUTH_METHOD|ROOT_HOST|USER|\w*PASSWORD))$/;
const databaseSetting = /^(PG|PSQL|POSTGRES_|MYSQL_|MARIADB_|LIBMYSQL_)/;

/** Where a container looks for programs and scripts. */
const programFolders = [wrapperFolder, imageFolder, '/docker-entrypoint-initdb.d'];
const serviceAccountMount =
  /^\/var\/run\/secrets\/kubernetes\.io\/serviceaccount(\/(token|ca\.crt|namespace))?$/;

/** Lists the command lines that a container's spec sets: its own, its probes' and its hooks'. */
export function listManifestCommands(container: Container): string[][] {
  const { livenessProbe, readinessProbe, startupProbe, lifecycle } = container;
  const probes = [livenessProbe, readinessProbe, startupProbe];
  const handlers = [...probes, lifecycle?.postStart, lifecycle?.preStop];
  const commands = [findMainCommand(container), ...handlers.map((each) => each?.exec?.command)];
  return commands.filter((command) => command !== undefined);
}

/** Returns undefined if the container runs its image's default command or a built-in program. */
function findMainCommand(container: Container): string[] | undefined {
  const { command = [], args = [], env = [], stdin } = container;
  const image = findImage(container.image ?? '');
  if (!image || (command.length + args.length === 0 && !stdin)) return undefined;
  const variables = Object.fromEntries(env.map(({ name, value = '' }) => [name, value]));
  const words = containerCommand(container, image, [builtIn], variables);
  const { runs } = image;
  const isNginx = typeof runs === 'object' && 'site' in runs && runs.site === 'nginx';
  const isBuiltIn = words[0] === builtIn || (isNginx && words[0] === 'nginx');
  return isBuiltIn && !unsafeSubcommands.includes(words[1] ?? '') ? undefined : words;
}

/** Returns whether a container's variables or volumes can make its programs run other code. */
export function canInjectCode(container: Container, mounts: ContainerMounts): boolean {
  const image = findImage(container.image ?? '');
  const isConfigurable = image !== undefined && runsHostApplication(image);
  const variables = (container.env ?? []).filter(
    ({ name, value = '' }) => !(serviceVariable.test(name) && /^[\w.:/]*$/.test(value)),
  );
  return (
    variables.some(({ name }) => loaderVariables.some((pattern) => pattern.test(name))) ||
    replacesPrograms(mounts) ||
    (isConfigurable && (variables.some(isUnsafeSetting) || listConfigPaths(mounts).length > 0))
  );
}

/** Databases and interpreters have too many settings and config files to list the unsafe ones. */
function runsHostApplication({ runs }: Image): boolean {
  return typeof runs === 'object' && 'needs' in runs;
}

function isUnsafeSetting({ name, value = '' }: { name: string; value?: string }): boolean {
  // A database's name is pasted into SQL, and the client has a command that starts a shell.
  if (/_(DB|DATABASE)$/.test(name) && /[`\\]/.test(value)) return true;
  if (name === 'PGDATA' && value.includes('..')) return true;
  return databaseSetting.test(name) && !plainSetting.test(name);
}

function replacesPrograms(mounts: ContainerMounts): boolean {
  const { shared } = mounts;
  const configPaths = listConfigPaths(mounts);
  const volumes = Object.keys(shared);
  const isProgramPath = (path: string) =>
    // The container's directory is also its home, where programs look for their dotfiles.
    path.startsWith('/.') ||
    programFolders.some((folder) => isInside(path, folder) || isInside(folder, path));
  // A file that's mounted inside a volume stays there, where another container can find it.
  const isInVolume = (path: string) => volumes.some((volume) => isInside(path, normalize(volume)));
  return (
    [...configPaths, ...volumes.map(normalize)].some(isProgramPath) ||
    (configPaths.some(isInVolume) && Object.values(shared).some((each) => each.startsWith('/')))
  );
}

/** Lists the mounts whose contents come from objects, such as ConfigMaps. */
function listConfigPaths({ files, folders = [] }: ContainerMounts): string[] {
  const paths = [...files.map(({ path }) => path), ...folders].map(normalize);
  return paths.filter((path) => !serviceAccountMount.test(path));
}

function normalize(path: string): string {
  return posix.resolve('/', path);
}

/** Ignores case, as a Mac's file system does. */
function isInside(path: string, folder: string): boolean {
  return `${path}/`.toLowerCase().startsWith(posix.join(folder, '/').toLowerCase());
}
