import { formatInstallCommand, type Packages } from './install-command.ts';

const same = (name: string): Packages => ({ apt: name, brew: name });
const [coreutils, procps] = [same('coreutils'), { apt: 'procps' }];

/** Programs that tutorials type in containers, and that not every computer has. */
const borrowed: Readonly<Record<string, Packages>> = {
  bash: same('bash'),
  free: procps,
  git: same('git'),
  ifconfig: { apt: 'net-tools' },
  ip: { apt: 'iproute2', brew: 'iproute2mac' },
  jq: same('jq'),
  less: same('less'),
  md5sum: coreutils,
  nano: same('nano'),
  netstat: { apt: 'net-tools' },
  nproc: coreutils,
  openssl: same('openssl'),
  perl: same('perl'),
  pgrep: procps,
  pkill: procps,
  ps: procps,
  python3: { apt: 'python3', brew: 'python' },
  sha256sum: coreutils,
  ss: { apt: 'iproute2' },
  sysctl: procps,
  telnet: same('telnet'),
  timeout: coreutils,
  top: procps,
  uptime: procps,
  vi: same('vim'),
  vim: same('vim'),
  watch: { apt: 'procps', brew: 'watch' },
};

const noIcmp =
  'Pods in this cluster cannot send ICMP packets. To look up a name, run: nslookup NAME. To test a port, run: nc -zv NAME PORT';

/** What a container says in place of each program that this computer lacks, by the program's name. */
export function explainMissingPrograms(has: (program: string) => boolean): Record<string, string> {
  const advice = Object.entries(borrowed).map(([name, packages]) => [
    name,
    `Pods use the programs on this computer, and ${name} is not installed. Run this outside the Pod: ${formatInstallCommand(packages)}`,
  ]);
  const all = [...advice, ['ping', noIcmp], ['traceroute', noIcmp]];
  return Object.fromEntries(all.filter(([name]) => !has(name!)));
}
