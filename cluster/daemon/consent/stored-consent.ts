// The learner's answer to whether Pods may run manifests' commands without isolation. It's stored
// in their data directory, because a workspace can come from anyone.
import { createHash, randomUUID } from 'node:crypto';
import { mkdirSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { getUserDirectory, UsageError } from '../../../platform/index.ts';
import { t } from '../../../text/messages.ts';
import { readJson } from '../../supervisor/store/read-json.ts';
import { replaceFile } from '../../supervisor/store/replace-file.ts';

const format = 'course/consent/v1';

interface StoredConsent {
  readonly format: typeof format;
  readonly workspace: string;
  /** Also stored in the workspace, so that another one at the same path doesn't inherit the answer. */
  readonly id: string;
  readonly isGiven: boolean;
}

/** Returns whether the learner has agreed for this workspace, or undefined if they haven't answered. */
export function readConsent(workspace: string): boolean | undefined {
  const id = readJson(getIdPath(workspace));
  const path = typeof id === 'string' ? getAnswerPath(workspace) : undefined;
  const stored = path ? (readJson(path) as StoredConsent | undefined) : undefined;
  return stored?.format === format && stored.id === id ? stored.isGiven === true : undefined;
}

/** Throws UsageError if the user has no data directory. */
export function saveConsent(workspace: string, isGiven: boolean): void {
  const path = getAnswerPath(workspace);
  if (!path)
    throw new UsageError(
      t("Your answer can't be saved, because you have no home directory of your own."),
      t('Set XDG_DATA_HOME to a directory that you own, then restart the cluster.'),
    );
  const stored: StoredConsent = { format, workspace, id: randomUUID(), isGiven };
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  replaceFile(path, JSON.stringify(stored));
  replaceFile(getIdPath(workspace), JSON.stringify(stored.id));
}

function getIdPath(workspace: string): string {
  return join(workspace, '.course', 'consent-id.json');
}

function getAnswerPath(workspace: string): string | undefined {
  const folder = getUserDirectory('data');
  const name = createHash('sha256').update(realpathSync(workspace)).digest('hex');
  return folder && join(folder, 'consent', `${name}.json`);
}
