import { accessSync, constants, existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import {
  explainWhyImagesCannotRun,
  exportImage,
  findCluster,
  isImageName,
  listImages,
  loadImages,
  removeImage,
} from '../../../cluster/index.ts';
import { quoteShellArg, UsageError } from '../../../platform/index.ts';
import { t } from '../../../text/messages.ts';
import { withInterrupt } from '../../interrupt.ts';
import { printText } from '../../terminal.ts';
import { addWorkspaceFlag } from '../workspace-flag.ts';
import { type ClusterOptions, findWorkspaceRoot, warnIfOutdated } from './current-cluster.ts';
import { describeLoad, formatImageList, LoadReporter } from './load-wording.ts';

interface LoadCommandOptions extends ClusterOptions {
  readonly name?: string;
  readonly remove?: boolean;
}

/** A mistyped file name is often a valid image name too, and mustn't be looked up online. */
const archiveName = /\.(tar|tgz|gz|zst|oci|txz|xz|tbz2|bz2)$/;

/** Loads a real image for the workspace's cluster, or lists or removes the loaded ones. */
export async function load(source: string | undefined, options: LoadCommandOptions): Promise<void> {
  const workspace = findWorkspaceRoot(options);
  if (source === undefined && (options.remove || options.name !== undefined))
    throw new UsageError(
      t('Which image? Give its name or its archive.'),
      addWorkspaceFlag(t('To list the loaded images, run: npx course cluster load'), options),
    );
  if (source === undefined) {
    const images = await listImages(workspace);
    if (images.length === 0) requireImageSupport();
    printText(formatImageList(images));
  } else if (options.remove) {
    const reporter = new LoadReporter();
    await removeImage(workspace, source, () => reporter.showWait()).finally(() => reporter.end());
    printText(
      `${t('Removed {name}. Containers that are running keep it until they exit.', { name: source })}\n`,
    );
  } else {
    requireImageSupport();
    await loadFrom(source, workspace, options);
  }
}

function requireImageSupport(): void {
  const missing = explainWhyImagesCannotRun();
  if (missing) throw new UsageError(missing.message, missing.fix);
}

async function loadFrom(
  source: string,
  workspace: string,
  options: LoadCommandOptions,
): Promise<void> {
  const file = findArchive(source);
  const reporter = new LoadReporter();
  const result = await withInterrupt((signal) =>
    loadImages(workspace, {
      getArchive: (scratch) =>
        file ??
        exportImage(source, {
          scratch,
          signal,
          onCommand: (command) => reporter.showCommand(command),
          onOutput: (line) => reporter.showOutput(line),
        }),
      name: options.name ?? (file ? undefined : source),
      signal,
      onWait: () => reporter.showWait(),
      onProgress: (progress) => reporter.showProgress(progress),
    }).finally(() => reporter.end()),
  );
  printText(describeLoad(result));
  // A cluster that can't be reached from here notices the images all the same.
  warnIfOutdated(await findCluster(workspace).catch(() => undefined), options);
}

/** Returns the path of the archive that `source` names, or undefined if it's an image's name. */
function findArchive(source: string): string | undefined {
  if (source === '-') return '/dev/stdin';
  const path = resolve(source);
  const isDirectory = existsSync(source) && statSync(source).isDirectory();
  if (existsSync(source) && !isDirectory) return requireReadable(path);
  if (isDirectory && existsSync(resolve(source, 'oci-layout')))
    throw new UsageError(
      t('{path} is a directory, not an archive.', { path }),
      t('To pack and load it, run: tar -cC {path} . | npx course cluster load -', {
        path: quoteShellArg(source),
      }),
    );
  // An app's directory often has the same name as its image.
  if (isImageName(source) && !archiveName.test(source)) return undefined;
  throw new UsageError(
    isDirectory
      ? t('{path} is a directory, not an archive.', { path })
      : t('There is no archive at {path}.', { path }),
    t("Give a file from `docker save` or `podman save`, or an image's name, such as nginx:1.27."),
  );
}

/** An archive from `sudo docker save` belongs to root. */
function requireReadable(path: string): string {
  try {
    accessSync(path, constants.R_OK);
    return path;
  } catch (cause) {
    throw new UsageError(
      t("You don't have permission to read {path}.", { path }),
      t('To make it yours, run: sudo chown "$USER" {path}', { path: quoteShellArg(path) }),
      { cause },
    );
  }
}
