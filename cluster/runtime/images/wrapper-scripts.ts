import type { MountedFile } from '#kubernetes-logic';
import { quoteShellArg } from '../../../platform/index.ts';
import { locateProgram } from './has-program.ts';
import type { Image } from './image.ts';
import { scriptFile, wrapperFolder } from './image-files.ts';

/**
 * Creates the image's wrapper scripts, which shadow host programs in a container that isn't
 * isolated. In a script, `$real` is the wrapped program, and `lease_port 6379` prints a free port
 * on 127.0.0.1 and maps the Pod's port 6379 to it.
 */
export function createWrapperScripts(
  { shims = {} }: Image,
  folders: readonly string[],
  leasePort: readonly string[],
): MountedFile[] {
  return Object.entries(shims).flatMap(([name, script]) => {
    const real = locateProgram(name, folders);
    if (!real) return [];
    const lease = `lease_port() { ${leasePort.map(quoteShellArg).join(' ')} "$1"; }`;
    const lines = ['set -e', `real=${quoteShellArg(real)}`, lease, script];
    return scriptFile(`${wrapperFolder}/${name}`, lines.join('\n'));
  });
}
