import { spawnSync } from 'node:child_process';
import { suggestIsolation } from '../../../grader/hosting.ts';
import { t } from '../../../text/messages.ts';
import { hasProgram } from '../images/has-program.ts';
import { findIsolation } from '../isolation/find-isolation.ts';
import { canMountHostFolders } from '../isolation/host-folders.ts';
import { wrapInBubblewrap } from '../isolation/pod-command.ts';
import { formatRedirectRules } from '../shim/port-redirects.ts';

/** The processors that `fake-root-filter.ts` knows, with the names that images use for them. */
const architectures: Readonly<Record<string, string>> = { x64: 'amd64', arm64: 'arm64' };

/** The platform that an image must be built for, such as `linux/amd64`. */
export const hostPlatform = `linux/${architectures[process.arch] ?? process.arch}`;

/** What this computer lacks, and what the user can do about it. */
export interface MissingRequirement {
  readonly message: string;
  readonly fix: string;
}

/** Returns undefined if this computer can run loaded images. */
export function explainWhyImagesCannotRun(): MissingRequirement | undefined {
  if (process.platform !== 'linux')
    return { message: t('Real images need Linux.'), fix: suggestIsolation() };
  if (!(process.arch in architectures))
    return {
      message: t('Real images need Linux on an x86-64 or ARM64 processor.'),
      fix: t('Use the supplied images, such as nginx and busybox.'),
    };
  if (!findIsolation().isAvailable)
    return {
      message: t("Real images need bubblewrap, which isn't installed or doesn't work here."),
      fix: suggestIsolation(),
    };
  if (!canMountHostFolders())
    return {
      message: t("Real images need mounts, which root isn't allowed to create here."),
      fix: t('Run the course as an ordinary user.'),
    };
  if (!hasProgram('nft'))
    return {
      message: t("Real images need the nft program, which isn't installed."),
      fix: t('Install it, for example with: sudo apt install nftables'),
    };
  return tryRedirect();
}

function tryRedirect(): MissingRequirement | undefined {
  const rules = formatRedirectRules('', new Map([[80, 8080]]));
  const [program, ...args] = wrapInBubblewrap('probe', ['nft', rules]);
  const { status, stderr } = spawnSync(program!, args, { encoding: 'utf8', timeout: 10_000 });
  if (status === 0) return undefined;
  return {
    message: t("Real images need the kernel's address translation, but nft reports: {error}", {
      error: stderr?.split('\n')[0] ?? '',
    }),
    fix: t('Load its modules with: sudo modprobe -a nft_chain_nat nft_nat'),
  };
}
