// Asks whether Pods may run manifests' commands on a computer that can't isolate them.
import {
  countPodsAwaitingConsent,
  findIsolation,
  readConsent,
  saveConsent,
} from '../../../cluster/index.ts';
import { plural, t } from '../../../text/messages.ts';
import { printText } from '../../terminal.ts';
import { confirmIfAttended } from '../confirm.ts';
import { addWorkspaceFlag } from '../workspace-flag.ts';
import { type ClusterOptions, findWorkspaceRoot } from './current-cluster.ts';

export interface ConsentOptions extends ClusterOptions {
  readonly allowUnisolated?: boolean;
}

/** Records the answer that `--allow-unisolated` gives. */
export function applyConsentFlag(options: ConsentOptions): void {
  if (!options.allowUnisolated) return;
  saveConsent(findWorkspaceRoot(options), true);
  if (!findIsolation().isAvailable) printAgreed();
}

/** Asks if a Pod is waiting for the answer. */
export async function askIfPodsWait(options: ClusterOptions): Promise<void> {
  const workspace = findWorkspaceRoot(options);
  if (readConsent(workspace)) return;
  const count = await countPodsAwaitingConsent(workspace);
  if (count === 0) return;
  printText(
    `${plural('{count} Pod is waiting for your consent.', '{count} Pods are waiting for your consent.', count)}\n`,
  );
  await askOnce(options);
}

/** Asks in advance, so that the question doesn't cost the learner time. */
export async function askBeforeDrill(options: ConsentOptions): Promise<void> {
  applyConsentFlag(options);
  if (findIsolation().isAvailable || readConsent(findWorkspaceRoot(options))) return;
  printText(`${t('Some goals need a Pod that runs a command of yours.')}\n`);
  await askOnce(options);
}

async function askOnce(options: ClusterOptions): Promise<void> {
  const workspace = findWorkspaceRoot(options);
  printText(
    `\n${t("This computer can't isolate Pods. A command in a manifest would run as you:\nit could read, change or delete your files, including your keys and passwords,\nand use your network. Agree only if you'll apply nothing but manifests whose\ncommands you'd also run in your own terminal.")}\n\n`,
  );
  if (readConsent(workspace) === undefined) {
    const answer = await confirmIfAttended(t('Allow this for all Pods in this workspace?'));
    if (answer !== 'unanswered') saveConsent(workspace, answer === 'yes');
    if (answer === 'yes') return printAgreed();
  }
  const advice = t(
    'Pods with such commands will wait. To let them start, run:\n  npx course cluster up --allow-unisolated',
  );
  printText(`${addWorkspaceFlag(advice, options)}\n\n`);
}

function printAgreed(): void {
  printText(
    `${t("This workspace's Pods may now run commands as you. Any waiting ones will start.")}\n\n`,
  );
}
