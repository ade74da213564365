import type { MountedFile } from '#kubernetes-logic';
import { explainMissingPrograms } from './host-programs.ts';
import { imageFolder, launcherScript, scriptFile } from './image-files.ts';
import type { Packages } from './install-command.ts';

const bind: Packages = { apt: 'dnsutils', brew: 'bind' };

/** The network clients that every image includes, and the packages that provide the real ones. */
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

/**
 * Returns launcher scripts for our network clients in `folder`, plus a script that prints advice
 * for each program that the host lacks.
 */
export function clientFiles(
  folder: string,
  client: readonly string[],
  isInstalled: (program: string) => boolean,
  variables: readonly string[] = [],
): MountedFile[] {
  return [
    ...Object.keys(clientPackages).map((name) =>
      scriptFile(`${folder}/${name}`, launcherScript([...client, name], variables)),
    ),
    ...Object.entries(explainMissingPrograms(isInstalled)).map(([name, advice]) =>
      scriptFile(`${imageFolder}/${name}`, `echo "${name}: not found. ${advice}" >&2\nexit 127`),
    ),
  ];
}
