import { createHash } from 'node:crypto';
import { chmodSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { isNewerVersion } from '../platform/index.ts';
import { replaceFile, replaceManagedFile } from './disk/replace-file.ts';
import { readIfExists } from './disk/try-read.ts';
import { isTrackedAsNonExecutable } from './launcher-mode.ts';
import { kitFile, launcherFile, launcherFiles } from './launcher-script.ts';
import { findNewFiles, installFile } from './new-files.ts';
import { upgradePackageJson, upgradePackageLock } from './package-json.ts';
import type { Workspace } from './workspace.ts';
import { filesAddedLater, workspaceFiles } from './workspace-files.ts';

/**
 * SHA-256 hashes of the files that earlier course versions generated. A file that still matches has
 * no learner edits and is safe to replace.
 */
const outdatedHashes: Readonly<Record<string, readonly string[]>> = {
  'README.md': [
    '1abb27d6ce8a26f57f8004f07358fa45584a440d14660ce4aadb912364d8074e',
    'fb900662872e5a7cd67bd9b33570b949574a885ff67e1552e6c6e1a027295cb7',
    '0d30513f5134b5d9716e402ad17204bafe78ae43d8e2acb320568f350df73971',
    '8e3a3380286889661efb8a0b120c9087bc833628e96e50d35f4bf58ad2b17c05',
    '0a476df359d12d1c49d05773febbc9ae1796e9f190b1a66d0932ef0f0f5e3dce',
    'abc4a018209d176fc3f6a98996315435be3be408c08dd3ae4c269b041062d7f2',
    '697b11ab2378436e76eea8122ca4204f1d61780faa75bc3dc8fda3de56c5b10e',
    '9adf651d71026b25ee743aaf845a47dfde76386cd68eb9b0961cc877332ba15d',
    'd592566e0f8a30df82c7c7355e13fc16f02fbeaa9343e7d5e6ba9ec729e2bcbf',
  ],
  'tsconfig.json': [
    'c8c90deb540422a286e44ef15269ae177553d92360b1cab40cf76d8b58bd239b',
    'd8596c10fcd5d56cea1961eb9126496dfe52c05b26bf27645c8746d7eeb10232',
  ],
  '.vscode/settings.json': [
    'c6578fb00a71914ac042bdc3583448f79fe0cf2d7d17d1d54a8c57bdccb5a97e',
    'd283308918943e730c80e90f573b6e83986818c145a911de2718c1c2f610effe',
  ],
  '.gitignore': ['da5185673d2688a5c75163a67d60d33c9d906823d3f5b7a3ef4a124502a9f802'],
};

/** The files that are upgraded in place, even if the learner has edited them. */
const upgrades: Readonly<Record<string, (text: string, dir: string) => string>> = {
  'package.json': upgradePackageJson,
  'package-lock.json': upgradePackageLock,
};

/** Where the kit's code comes from. */
export interface KitSource {
  /** The path of the bundled `course/kit`. The site lacks it, and adds it to downloads instead. */
  readonly kitModule: string;
  readonly courseVersion: string;
}

/** Lists the files other than exercises that an update would add or change. */
export function planScaffoldUpdate(workspace: Workspace, source: KitSource): string[] {
  const added = findNewFiles(workspace, filesAddedLater).map(({ file }) => file);
  return [...listOutdatedScaffoldFiles(workspace, source), ...added];
}

/** Lists the files that `upgradeScaffoldFiles` would write. */
export function listOutdatedScaffoldFiles({ dir }: Workspace, source: KitSource): string[] {
  return [
    ...planUpgrades(dir, source).keys(),
    ...Object.keys(launcherFiles).filter((file) => !existsSync(join(dir, file))),
  ];
}

/**
 * Adds the launcher and the kit, and upgrades the files of earlier course versions, keeping the
 * learner's edits. Returns the upgraded files.
 */
export function upgradeScaffoldFiles(workspace: Workspace, source: KitSource): string[] {
  for (const file of Object.keys(launcherFiles)) installFile(workspace, { file });
  // Otherwise npm would set this mode after the file is committed, which git sees as a change.
  if (!isTrackedAsNonExecutable(workspace.dir)) chmodSync(join(workspace.dir, launcherFile), 0o755);
  const texts = planUpgrades(workspace.dir, source);
  for (const [file, text] of texts)
    (file === kitFile ? replaceManagedFile : replaceFile)(join(workspace.dir, file), text);
  return [...texts.keys()];
}

/** Returns the new text of each file that needs one. */
function planUpgrades(dir: string, source: KitSource): Map<string, string> {
  const texts = new Map<string, string>();
  for (const file of [...Object.keys(upgrades), ...Object.keys(outdatedHashes), kitFile]) {
    const text = readIfExists(join(dir, file));
    const next = file === kitFile ? upgradeKit(text, source) : text && upgradeText(dir, file, text);
    if (next !== null && next !== text) texts.set(file, next);
  }
  return texts;
}

function upgradeText(dir: string, file: string, text: string): string {
  const upgrade = upgrades[file];
  if (upgrade) return upgrade(text, dir);
  const hash = createHash('sha256').update(text.replaceAll('\r\n', '\n')).digest('hex');
  return outdatedHashes[file]!.includes(hash) ? workspaceFiles[file]! : text;
}

/** Keeps a newer kit, which git may have brought from another computer. */
function upgradeKit(text: string | null, { kitModule, courseVersion }: KitSource): string | null {
  const version = text && /^\/\/ course\/kit (\S+)/.exec(text)?.[1];
  return version && isNewerVersion(version, courseVersion) ? text : readIfExists(kitModule);
}
