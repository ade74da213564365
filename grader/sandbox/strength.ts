// Finds out how well this machine can isolate learner code. From strongest to weakest:
// `bubblewrap`, `user` (a separate unprivileged user, which requires root) and `process` (a plain
// child process).
import { existsSync, readFileSync } from 'node:fs';
import { isWindows } from '../../platform/index.ts';
import { t } from '../../text/messages.ts';
import { lowerFirst } from '../../text/words.ts';
import { type SandboxStrength, switchToOldFlags } from './command.ts';
import { findOnPath, hasSetpriv, isNodeWorldExecutable, isRoot } from './host.ts';
import { probeSandbox } from './probe-sandbox.ts';
import { findStartError } from './start-error.ts';

/** The strongest sandbox that this machine supports, and why it doesn't support a stronger one. */
export interface SandboxReport {
  readonly strength: SandboxStrength;
  /** One sentence on what was found and what it means. */
  readonly meaning: string;
  /** What would get bubblewrap working on Linux, or null. Messages use `suggestIsolation`. */
  readonly advice: string | null;
}

let cachedReport: SandboxReport | undefined;

/**
 * Probes for the strongest sandbox that really starts here. Takes about 40 ms and is cached per
 * process.
 */
export function getSandboxReport(): SandboxReport {
  cachedReport ??= probe();
  return cachedReport;
}

/**
 * Tells the user how to get isolated Pods, NetworkPolicies, real images and sandboxed grading on a
 * computer that lacks them. It may end with a command to copy, so put it last on its line.
 */
export function suggestIsolation(platform: NodeJS.Platform = process.platform): string {
  if (platform === 'win32')
    return t(
      'In PowerShell, run: wsl --install. Then open Ubuntu and install Node and the course there.',
    );
  if (platform !== 'linux')
    return t("Use the course's dev container, which runs Linux: see docs/container.md.");
  // If the sandbox works, then only the namespaces that a Pod nests inside it are forbidden.
  const advice = getSandboxReport().advice ?? getNamespaceAdvice();
  return t('To get bubblewrap working, {advice}', { advice });
}

/** The same advice for text that's wrapped, where a long command couldn't be copied. */
export function suggestIsolationBriefly(): string {
  return process.platform === 'linux'
    ? t('To get bubblewrap working, follow the advice of `npx course doctor`.')
    : suggestIsolation();
}

/** Returns whether this process has run the probe yet. */
export function hasProbed(): boolean {
  return cachedReport !== undefined;
}

/**
 * Guesses the strength from what is installed, without the cost of a probe. If the sandbox then
 * fails to start, use `getSandboxReport`.
 */
export function guessStrength(): SandboxStrength {
  if (cachedReport) return cachedReport.strength;
  if (process.platform !== 'linux' || (isRoot() && !canDropUser())) return 'process';
  if (findOnPath('bwrap')) return 'bubblewrap';
  return isRoot() ? 'user' : 'process';
}

function canDropUser(): boolean {
  return hasSetpriv() && isNodeWorldExecutable();
}

function probe(): SandboxReport {
  const likely = guessStrength();
  const error = likely === 'bubblewrap' ? probeBubblewrap() : null;
  if (likely === 'bubblewrap' && error === null) return bubblewrapReport;
  if (isWindows) return describeProcessSandbox('the sandbox requires WSL on Windows', null);
  if (process.platform !== 'linux')
    return describeProcessSandbox(`bubblewrap isn't available on ${process.platform}`, null);
  if (isRoot() && !isNodeWorldExecutable())
    return describeProcessSandbox(nodeIsRootOnly, installNodeForAll);
  if (isRoot() && !hasSetpriv()) return describeProcessSandbox(noSetpriv, installSetpriv);
  const [reason, advice] =
    error === null ? [noBubblewrap, installBubblewrap] : explainBubblewrapError(error);
  return isRoot() ? describeUserSandbox(reason, advice) : describeProcessSandbox(reason, advice);
}

function probeBubblewrap(): string | null {
  if (probeSandbox('bubblewrap') === null) return null;
  switchToOldFlags();
  return probeSandbox('bubblewrap');
}

/** Derives the reason and a fix from bubblewrap's error output. */
function explainBubblewrapError(output: string): [why: string, advice: string] {
  const startError = findStartError();
  if (startError) return [startError.what, lowerFirst(startError.fix)];
  if (/No space left/.test(output))
    return [
      `the kernel's limit on namespaces has been reached (${output})`,
      'raise the limit on namespaces: sudo sysctl user.max_user_namespaces=15000',
    ];
  if (/namespace|uid map|gid map|loopback|not permitted|permission denied/i.test(output))
    return [
      `bubblewrap is installed but isn't allowed to create namespaces (${output})`,
      getNamespaceAdvice(ubuntuSysctl, output),
    ];
  if (output.startsWith('bwrap: ') && !output.includes('execvp'))
    return [
      `bubblewrap failed (${output})`,
      'reinstall it: sudo apt-get install --reinstall bubblewrap',
    ];
  return [
    `Node failed to start inside bubblewrap (${output})`,
    'use a Node build from https://nodejs.org, which depends on few system files: nvm install --lts',
  ];
}

/** Ubuntu 24.04 and later deny user namespaces to programs without their own AppArmor profile. */
const ubuntuSysctl = '/proc/sys/kernel/apparmor_restrict_unprivileged_userns';

/**
 * Ubuntu's own bubblewrap profile, enabled since 25.04, prevents a Pod from creating its
 * containers.
 */
const ubuntuProfile = '/etc/apparmor.d/bwrap-userns-restrict';

/**
 * Returns instructions for allowing user namespaces on this machine. `output` is bubblewrap's error
 * message.
 */
export function getNamespaceAdvice(path = ubuntuSysctl, output = ''): string {
  const isAppArmor = existsSync(path)
    ? readFileSync(path, 'utf8').trim() === '1'
    : /uid map: Permission denied|RTM_NEWADDR/.test(output);
  if (!isAppArmor)
    return 'allow unprivileged user namespaces. On Debian: sudo sysctl kernel.unprivileged_userns_clone=1. In a container, start it with: --security-opt seccomp=unconfined --security-opt apparmor=unconfined --security-opt systempaths=unconfined';
  const disable = existsSync(ubuntuProfile)
    ? `sudo ln -sf ${ubuntuProfile} /etc/apparmor.d/disable/ && `
    : '';
  return `configure AppArmor to let bubblewrap and its child processes create namespaces: ${disable}echo 'abi <abi/4.0>, profile bwrap /usr/bin/bwrap flags=(unconfined) { userns, }' | sudo tee /etc/apparmor.d/bwrap && sudo apparmor_parser -r /etc/apparmor.d/bwrap`;
}

const noBubblewrap = 'bubblewrap is not installed';
const installBubblewrap =
  "install it: sudo apt-get install bubblewrap, or use your distribution's package manager";
const nodeIsRootOnly = 'the course is running as root, and only root can run this Node binary';
const installNodeForAll = 'install Node where all users can run it, such as /usr/local';
const noSetpriv =
  'the course is running as root, and setpriv, which is needed to switch users, is missing';
const installSetpriv = 'install setpriv: sudo apt-get install util-linux';

const bubblewrapReport: SandboxReport = {
  strength: 'bubblewrap',
  meaning:
    'Graded code runs in a bubblewrap sandbox with limited memory and time, and no access to the network, files or other processes.',
  advice: null,
};

function describeUserSandbox(reason: string, advice: string): SandboxReport {
  return {
    strength: 'user',
    meaning: `Graded code runs as an unprivileged user with resource limits, because ${reason}.`,
    advice,
  };
}

function describeProcessSandbox(reason: string, advice: string | null): SandboxReport {
  return {
    strength: 'process',
    meaning: `Graded code runs in a plain child process with a watchdog, because ${reason}. That's fine for your own code, but not for untrusted code.`,
    advice,
  };
}
