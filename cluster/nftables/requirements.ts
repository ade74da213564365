// What a machine needs to load rules into its kernel, and what to tell the user if it's missing.
import { existsSync, readFileSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
import { suggestIsolation } from '../../grader/hosting.ts';
import { MachineFault } from '../../grader/index.ts';
import { formatList } from '../../text/words.ts';

const packages = { nft: 'nftables', ip: 'iproute2', unshare: 'util-linux' } as const;

type Program = keyof typeof packages;

/** Returns the programs' paths. Many users' PATH lacks the sbin directories. Throws MachineFault. */
export function findPrograms(
  searchPath = `${process.env.PATH ?? ''}:/usr/sbin:/sbin`,
  platform: NodeJS.Platform = process.platform,
): Record<Program, string> {
  if (platform !== 'linux')
    throw new MachineFault(
      "nftables is part of the Linux kernel, and this computer isn't running Linux.",
      suggestIsolation(platform),
    );
  const names = Object.keys(packages) as Program[];
  const directories = searchPath.split(':').filter(isAbsolute);
  const find = (name: Program) => directories.map((each) => join(each, name)).find(existsSync);
  const paths = Object.fromEntries(names.map((name) => [name, find(name)]));
  const missing = names.filter((name) => !paths[name]);
  if (missing.length === 0) return paths as Record<Program, string>;
  throw new MachineFault(
    `${formatList(missing)} ${missing.length === 1 ? "isn't" : "aren't"} installed.`,
    `On Debian or Ubuntu, run: sudo apt-get install ${missing.map((name) => packages[name]).join(' ')}`,
  );
}

/** Explains why the namespace couldn't be set up. `output` is the failed process's stderr. */
export function describeNamespaceFailure(
  output: string,
  isRestricted = isRestrictedByAppArmor(),
): MachineFault {
  return new MachineFault(
    `Can't set up a private network namespace (${summarizeError(output)}).`,
    suggestNamespaceFix(output, isRestricted),
  );
}

/** Explains why nft failed to load rules that are known to be valid. */
export function describeProbeFailure(output: string): MachineFault {
  return new MachineFault(
    `nftables doesn't work on this machine (${summarizeError(output)}).`,
    'You need nft 1.0 or later, and these kernel modules: sudo modprobe -a nf_tables nft_chain_nat nft_nat nft_ct nft_numgen nft_reject_ipv4. On WSL, run wsl --update instead.',
  );
}

/** Explains why nft rejected a function's transaction, even though the model accepts it. */
export function describeRejection(name: string, output: string): string {
  return `${name} returned a valid transaction, but this machine can't load it (${summarizeError(output)}). It may be too large, or need Linux 6.2 or later.`;
}

/** Picks the line of a program's stderr that states the error. */
function summarizeError(output: string): string {
  return /Error: (.*)/.exec(output)?.[1] ?? output.split('\n')[0]!;
}

function suggestNamespaceFix(output: string, isRestricted: boolean): string {
  // In a user namespace, root can no longer read other users' private directories.
  if (/failed to execute|Cannot find module|EACCES/.test(output))
    return 'Run the command without sudo, as the user who installed Node and the course.';
  if (/No space left/.test(output))
    return 'Raise the limits on namespaces: sudo sysctl user.max_user_namespaces=1000 user.max_net_namespaces=1000';
  if (!/not permitted|Permission denied|unshare failed/.test(output))
    return 'Check that unshare comes from util-linux and ip from iproute2, then try again.';
  return isRestricted
    ? 'AppArmor restricts user namespaces. To allow them for all programs until the next reboot: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0'
    : 'Allow unprivileged user namespaces. On Debian: sudo sysctl kernel.unprivileged_userns_clone=1. In Docker, start the container with: --security-opt seccomp=unconfined';
}

function isRestrictedByAppArmor(): boolean {
  const path = '/proc/sys/kernel/apparmor_restrict_unprivileged_userns';
  return existsSync(path) && readFileSync(path, 'utf8').trim() === '1';
}
