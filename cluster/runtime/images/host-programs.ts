import { formatInstallCommand, type Packages } from './install-command.ts';

const samePackage = (name: string): Packages => ({ apt: name, brew: name });
const coreutils = samePackage('coreutils');
const procps = { apt: 'procps' };

/** Host programs that tutorials run in containers but that may not be installed. */
const hostPrograms: Readonly<Record<string, Packages>> = {
  bash: samePackage('bash'),
  free: procps,
  git: samePackage('git'),
  ifconfig: { apt: 'net-tools' },
  ip: { apt: 'iproute2', brew: 'iproute2mac' },
  jq: samePackage('jq'),
  less: samePackage('less'),
  md5sum: coreutils,
  nano: samePackage('nano'),
  netstat: { apt: 'net-tools' },
  nproc: coreutils,
  openssl: samePackage('openssl'),
  perl: samePackage('perl'),
  pgrep: procps,
  pkill: procps,
  ps: procps,
  python3: { apt: 'python3', brew: 'python' },
  sha256sum: coreutils,
  ss: { apt: 'iproute2' },
  sysctl: procps,
  telnet: samePackage('telnet'),
  timeout: coreutils,
  top: procps,
  uptime: procps,
  vi: samePackage('vim'),
  vim: samePackage('vim'),
  watch: { apt: 'procps', brew: 'watch' },
};

const noIcmp =
  'Pods in this cluster cannot send ICMP packets. To look up a name, run: nslookup NAME. To test a port, run: nc -zv NAME PORT';

/**
 * Returns the advice that a container prints in place of each program that the host lacks, by
 * program name.
 */
export function explainMissingPrograms(
  isInstalled: (program: string) => boolean,
): Record<string, string> {
  const advice = Object.entries(hostPrograms).map(([name, packages]) => [
    name,
    `Pods use the programs on this computer, and ${name} is not installed. Run this outside the Pod: ${formatInstallCommand(packages)}`,
  ]);
  const all = [...advice, ['ping', noIcmp], ['traceroute', noIcmp]];
  return Object.fromEntries(all.filter(([name]) => !isInstalled(name!)));
}
