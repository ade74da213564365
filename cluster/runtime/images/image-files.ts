import type { MountedFile } from '#small-cluster';
import { quoteWord } from '../../../platform/index.ts';
import { nameVariable } from '../shim/web/agnhost-ports.ts';
import type { Image } from './image.ts';

/** Programs of images are found here, at the end of the path. */
export const imageFolder = '/opt/image';

/** What a container finds of its image. People run the program by its name, too: `nginx -g 'daemon off;'`. */
export function imageFiles(image: Image, supplied: readonly string[]): MountedFile[] {
  const command = execLine(supplied);
  const files = [
    ...Object.entries(image.files ?? {}).map(([path, text]) => ({ path, text })),
    ...Object.entries(image.programs ?? {}).map(([name, real]) =>
      scriptFile(`${imageFolder}/${name}`, execLine([real])),
    ),
    ...Object.entries(image.scripts ?? {}).map(([name, text]) =>
      scriptFile(`${imageFolder}/${name}`, text),
    ),
    ...(image.commands ?? []).flatMap((name) =>
      [imageFolder, ''].map((folder) => scriptFile(`${folder}/${name}`, command)),
    ),
  ];
  if (typeof image.runs === 'string') {
    // Its image has it twice, for tests of what a container runs.
    const again = scriptFile(`/${image.runs}-2`, `export ${nameVariable}="$0"\n${command}`);
    const own = scriptFile(`${image.runs === 'agnhost' ? '' : imageFolder}/${image.runs}`, command);
    return [...files, own, ...(image.runs === 'agnhost' ? [again] : [])];
  }
  if (!('site' in image.runs) || image.runs.site !== 'nginx') return files;
  return [...files, scriptFile(`${imageFolder}/nginx`, command)];
}

/** A shell script in a container. */
export function scriptFile(path: string, text: string): MountedFile {
  return { path, text: `#!/bin/sh\n${text}\n`, mode: 0o755 };
}

/** The line of a script that runs a command with the script's arguments. */
export function execLine(words: readonly string[]): string {
  return `exec ${words.map(quoteWord).join(' ')} "$@"`;
}
