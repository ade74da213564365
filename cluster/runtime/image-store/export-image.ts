// Gets an image's archive from the learner's own tools, which know their registries and logins.
import { join } from 'node:path';
import { execa } from 'execa';
import { normalizeImageName } from '#kubernetes-logic';
import { UsageError } from '../../../platform/index.ts';
import { t } from '../../../text/messages.ts';
import { hasProgram } from '../images/has-program.ts';

export interface ExportOptions {
  /** The directory to create the archive in. */
  readonly scratch: string;
  readonly signal?: AbortSignal | undefined;
  /** Called with each command before it runs. */
  readonly onCommand: (command: readonly string[]) => void;
  /** Receives what the command reports about its progress. */
  readonly onOutput: (line: string) => void;
}

/** The commands that together create an archive. */
type Attempt = readonly (readonly string[])[];

/**
 * Returns the path of an archive with this image. An image that Docker or Podman already has is
 * preferred, so that one that was just built is never looked up online. Throws UsageError.
 */
export async function exportImage(name: string, options: ExportOptions): Promise<string> {
  const file = join(options.scratch, 'export.tar');
  const folders = (process.env.PATH ?? '').split(':');
  const attempts = listAttempts(name, file).filter(([first]) => hasProgram(first![0]!, folders));
  if (attempts.length === 0)
    throw new UsageError(
      t('There is no file {name}, and loading an image by name needs docker, podman or skopeo.', {
        name,
      }),
      t('Install one of them, for example with: sudo apt install skopeo'),
    );
  /** The last error of each program. */
  const errors = new Map<string, string>();
  for (const attempt of attempts) {
    const error = await runAttempt(attempt, options);
    if (error === undefined) return file;
    // Neither another program nor another name would help.
    if (/no space left on device/i.test(error))
      throw Object.assign(new Error(`${attempt[0]![0]}: ${error}`), { code: 'ENOSPC' });
    errors.set(attempt[0]![0]!, error);
  }
  const details = Array.from(errors, ([program, error]) => `  ${program}: ${error}`);
  throw new UsageError(
    [t("Couldn't get the image {name}.", { name }), ...details].join('\n'),
    t('Check its name and tag. A private image also needs a login, such as `docker login`.'),
  );
}

function listAttempts(name: string, file: string): Attempt[] {
  // Podman and skopeo don't assume Docker Hub, as Docker and Kubernetes do.
  const shortName = normalizeImageName(name);
  const fullName = /^([^/]*[.:][^/]*|localhost)\//.test(name) ? name : `docker.io/${shortName}`;
  // Like Docker, accept plain HTTP from a registry on this computer.
  const isLocal = /^(localhost|127(\.\d+){3})(:\d+)?\//.test(fullName);
  const save = (program: string, image: string) => [program, 'save', '--output', file, image];
  return [
    [save('docker', withTag(name))],
    [save('podman', name)],
    [['docker', 'pull', withTag(name)], save('docker', withTag(name))],
    [
      ['podman', 'pull', ...(isLocal ? ['--tls-verify=false'] : []), fullName],
      save('podman', fullName),
    ],
    [
      [
        'skopeo',
        'copy',
        // After Ctrl+C, skopeo leaves its download behind, by default in /var/tmp.
        '--tmpdir=.',
        ...(isLocal ? ['--src-tls-verify=false'] : []),
        `docker://${fullName}`,
        // Relative, because skopeo would end the path at a colon.
        'oci-archive:export.tar',
      ],
    ],
  ];
}

/** Without a tag, `docker save` would save every tag. */
function withTag(name: string): string {
  return /:[^/]*$/.test(name) ? name : `${name}:latest`;
}

/** Returns the last line of the first command that fails, or undefined on success. */
async function runAttempt(attempt: Attempt, options: ExportOptions): Promise<string | undefined> {
  const { scratch, signal, onCommand, onOutput } = options;
  for (const [program = '', ...args] of attempt) {
    onCommand([program, ...args]);
    const subprocess = execa(program, args, {
      cwd: scratch,
      stdin: 'ignore',
      all: true,
      reject: false,
      ...(signal && { cancelSignal: signal }),
    });
    for await (const line of subprocess.iterable({ from: 'all' })) onOutput(line);
    const { failed, stderr, shortMessage } = await subprocess;
    signal?.throwIfAborted();
    if (failed) return stderr.trim().split('\n').at(-1) || shortMessage;
  }
  return undefined;
}
