import type { MountedFile } from '#kubernetes-logic';
import { quoteShellArg } from '../../../platform/index.ts';
import { dataPrefix } from '../shim/container-env.ts';
import type { ImageFile } from '../shim/messages.ts';
import { nameVariable } from '../shim/web/agnhost-ports.ts';
import type { Image } from './image.ts';

/** The directory for programs that shadow the host's. It comes first in a container's PATH. */
export const wrapperFolder = '/opt/shims';
/** The directory for substitutes for programs that the host may lack. It comes last in PATH. */
export const imageFolder = '/opt/image';

/** The part of an image that ends up in a container's file system. */
export type Layer = Pick<Image, 'files' | 'scripts'>;

/**
 * Returns the files that an image adds to a container. They include launchers, because manifests
 * also run the program by name, as in `nginx -g 'daemon off;'`.
 */
export function imageFiles(
  image: Image,
  builtInCommand: readonly string[],
  variables: readonly string[] = [],
): ImageFile[] {
  const command = launcherScript(builtInCommand, variables);
  const { runs, commands = [] } = image;
  const launchers = commands.flatMap((name) => [`${wrapperFolder}/${name}`, `/${name}`]);
  if (typeof runs === 'string')
    launchers.push(`${runs === 'agnhost' ? '' : wrapperFolder}/${runs}`);
  else if ('site' in runs && runs.site === 'nginx') launchers.push(`${wrapperFolder}/nginx`);
  const files = [...layerFiles(image), ...launchers.map((path) => scriptFile(path, command))];
  if (runs !== 'agnhost') return files;
  // The real agnhost image has a second copy, which tests use to check which command a container
  // ran.
  return [...files, scriptFile('/agnhost-2', `export ${nameVariable}="$0"\n${command}`)];
}

/** Returns a layer's files, symlinks and scripts. A file that starts with `#!` is executable. */
export function layerFiles({ files = {}, scripts = {} }: Layer): ImageFile[] {
  return [
    ...Object.entries(files).map(([path, content]) =>
      typeof content === 'string'
        ? { path, text: content, mode: content.startsWith('#!') ? 0o755 : 0o644 }
        : { path, ...content },
    ),
    ...Object.entries(scripts).map(([name, text]) => scriptFile(`${wrapperFolder}/${name}`, text)),
  ];
}

/** Creates an executable shell script for a container. */
export function scriptFile(path: string, text: string): MountedFile {
  return { path, text: `#!/bin/sh\n${text}\n`, mode: 0o755 };
}

/**
 * Returns a script that execs a built-in program with the script's arguments, and passes it the
 * current values of the manifest's `variables` as data.
 */
export function launcherScript(command: readonly string[], variables: readonly string[]): string {
  // Any other name would be code to the shell, and means nothing to Node.js.
  const names = variables.filter((name) => /^[a-z_]\w*$/i.test(name));
  const copies = names.map(
    (name) => `[ -z "\${${name}+set}" ] || export ${dataPrefix}${name}="$${name}"`,
  );
  // Unlike `unset`, this also works for a shell's read-only variables.
  const words = ['/usr/bin/env', ...names.flatMap((name) => ['-u', name]), ...command];
  return [...copies, `exec ${words.map(quoteShellArg).join(' ')} "$@"`].join('\n');
}
