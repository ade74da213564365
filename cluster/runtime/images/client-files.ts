import type { MountedFile } from '#small-cluster';
import { explainMissingPrograms } from './borrowed-programs.ts';
import { execLine, imageFolder, scriptFile } from './image-files.ts';
import type { Packages } from './install-command.ts';

const bind: Packages = { apt: 'dnsutils', brew: 'bind' };

/** The programs for networks that all images bring along, and the packages with the real ones. */
export const clientPackages = {
  curl: { apt: 'curl', brew: 'curl' },
  dig: bind,
  getent: { apt: 'libc-bin' },
  host: { apt: 'bind9-host', brew: 'bind' },
  hostname: { apt: 'hostname' },
  nc: { apt: 'netcat-openbsd', brew: 'netcat' },
  nslookup: bind,
  wget: { apt: 'wget', brew: 'wget' },
} satisfies Readonly<Record<string, Packages>>;

export type ClientName = keyof typeof clientPackages;

/** Our clients in a folder of a container, and a script with advice in place of each program that this computer lacks. */
export function clientFiles(
  folder: string,
  client: readonly string[],
  has: (program: string) => boolean,
): MountedFile[] {
  return [
    ...Object.keys(clientPackages).map((name) =>
      scriptFile(`${folder}/${name}`, execLine([...client, name])),
    ),
    ...Object.entries(explainMissingPrograms(has)).map(([name, advice]) =>
      scriptFile(`${imageFolder}/${name}`, `echo "${name}: not found. ${advice}" >&2\nexit 127`),
    ),
  ];
}
