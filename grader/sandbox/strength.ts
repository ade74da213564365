import { existsSync, readFileSync } from 'node:fs';
import { isWindows } from '../../platform/index.ts';
import { type SandboxStrength, useOldBubblewrapFlags } from './command.ts';
import { hasSetpriv, isNodeOpenToAll, isRoot, onPath } from './host.ts';
import { probeSandbox } from './probe-sandbox.ts';
import { findStartFault } from './start-fault.ts';

/** What this machine can do, and why not more. */
export interface SandboxReport {
  readonly strength: SandboxStrength;
  /** What was found and what it means, one sentence. */
  readonly meaning: string;
  /** What to do for a stronger box; null when there is nothing to gain. */
  readonly advice: string | null;
}

let found: SandboxReport | undefined;

/** The strongest box that really starts here; tried once in a process (about 40 ms). */
export function sandboxReport(): SandboxReport {
  found ??= probe();
  return found;
}

/** Whether it was tried in this process what the machine can do. */
export function wasTried(): boolean {
  return found !== undefined;
}

/** The strongest box that should start here, by what is installed; costs nothing. A start that fails calls for the report. */
export function likelyStrength(): SandboxStrength {
  if (found) return found.strength;
  if (process.platform !== 'linux' || (isRoot() && !canDropUser())) return 'process';
  if (onPath('bwrap')) return 'bubblewrap';
  return isRoot() ? 'user' : 'process';
}

function canDropUser(): boolean {
  return hasSetpriv() && isNodeOpenToAll();
}

function probe(): SandboxReport {
  const likely = likelyStrength();
  const refusal = likely === 'bubblewrap' ? bubblewrapRefusal() : null;
  if (likely === 'bubblewrap' && refusal === null) return strongest;
  if (isWindows) return describeProcessBox('the sandbox requires WSL on Windows', useWsl);
  if (process.platform !== 'linux')
    return describeProcessBox(`bubblewrap isn't available on ${process.platform}`, null);
  if (isRoot() && !isNodeOpenToAll()) return describeProcessBox(closed, open);
  if (isRoot() && !hasSetpriv()) return describeProcessBox(noSetpriv, installSetpriv);
  const [why, advice] = refusal === null ? [missing, install] : explainRefusal(refusal);
  return isRoot() ? describeUserBox(why, advice) : describeProcessBox(why, advice);
}

function bubblewrapRefusal(): string | null {
  if (probeSandbox('bubblewrap') === null) return null;
  useOldBubblewrapFlags();
  return probeSandbox('bubblewrap');
}

/** Why bubblewrap made no box, and what to do, by what it said. */
function explainRefusal(said: string): [why: string, advice: string] {
  const fault = findStartFault();
  if (fault) return [fault.what, fault.fix];
  if (/No space left/.test(said))
    return [
      `the kernel's limit on namespaces has been reached (${said})`,
      'raise the limit: sudo sysctl user.max_user_namespaces=15000',
    ];
  if (/namespace|uid map|gid map|loopback|not permitted|permission denied/i.test(said))
    return [
      `bubblewrap is installed but isn't allowed to create namespaces (${said})`,
      adviseOnNamespaces(ubuntuSwitch, said),
    ];
  if (said.startsWith('bwrap: ') && !said.includes('execvp'))
    return [
      `bubblewrap failed (${said})`,
      'reinstall it: sudo apt-get install --reinstall bubblewrap',
    ];
  return [
    `Node failed to start inside bubblewrap (${said})`,
    'use a Node build from https://nodejs.org, which depends on few system files: nvm install --lts',
  ];
}

/** Ubuntu 24.04 and later forbid namespaces to all programs without an AppArmor profile of their own. */
const ubuntuSwitch = '/proc/sys/kernel/apparmor_restrict_unprivileged_userns';

/** Ubuntu's own profile for bubblewrap, on from 25.04, takes from a Pod the right to make its containers. */
const ubuntuProfile = '/etc/apparmor.d/bwrap-userns-restrict';

/** How a person can allow namespaces here. `said` is bubblewrap's refusal. */
export function adviseOnNamespaces(path = ubuntuSwitch, said = ''): string {
  const isAppArmor = existsSync(path)
    ? readFileSync(path, 'utf8').trim() === '1'
    : /uid map: Permission denied|RTM_NEWADDR/.test(said);
  if (!isAppArmor)
    return 'allow unprivileged user namespaces. On Debian: sudo sysctl kernel.unprivileged_userns_clone=1. In a container, start it with: --security-opt seccomp=unconfined --security-opt apparmor=unconfined --security-opt systempaths=unconfined';
  const disable = existsSync(ubuntuProfile)
    ? `sudo ln -sf ${ubuntuProfile} /etc/apparmor.d/disable/ && `
    : '';
  return `configure AppArmor to let bubblewrap and its child processes create namespaces: ${disable}echo 'abi <abi/4.0>, profile bwrap /usr/bin/bwrap flags=(unconfined) { userns, }' | sudo tee /etc/apparmor.d/bwrap && sudo apparmor_parser -r /etc/apparmor.d/bwrap`;
}

const useWsl = 'run the course in WSL. To install it from PowerShell: wsl --install';
const missing = 'bubblewrap is not installed';
const install =
  "install it: sudo apt-get install bubblewrap, or use your distribution's package manager";
const closed = 'the course is running as root, and only root can run this Node binary';
const open = 'install Node where all users can run it, such as /usr/local';
const noSetpriv =
  'the course is running as root, and setpriv, which is needed to switch users, is missing';
const installSetpriv = 'install it: sudo apt-get install util-linux';

const strongest: SandboxReport = {
  strength: 'bubblewrap',
  meaning:
    'Graded code runs in a bubblewrap sandbox with limited memory and time, and no access to the network, files or other processes.',
  advice: null,
};

function describeUserBox(why: string, advice: string): SandboxReport {
  return {
    strength: 'user',
    meaning: `Graded code runs as an unprivileged user with resource limits, because ${why}.`,
    advice,
  };
}

function describeProcessBox(why: string, advice: string | null): SandboxReport {
  return {
    strength: 'process',
    meaning: `Graded code runs in a plain child process with a watchdog, because ${why}. That's fine for your own code, but not for untrusted code.`,
    advice,
  };
}
