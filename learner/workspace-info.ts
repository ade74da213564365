import * as v from 'valibot';
import { isNewerVersion, UsageError } from '../platform/index.ts';
import { t } from '../text/messages.ts';
import { readIfExists, tryParseJson } from './disk/try-read.ts';

const InfoSchema = v.looseObject({
  /** Accepts any version. A newer format implies a newer course, which `checkVersion` rejects. */
  format: v.pipe(v.string(), v.regex(/^course\/workspace\/v\d+$/)),
  id: v.string(),
  courseVersion: v.string(),
});

/**
 * The contents of `.course/workspace.json`. It's written last, so its presence means that the
 * workspace is complete.
 */
export type WorkspaceInfo = v.InferOutput<typeof InfoSchema>;

export function serializeWorkspaceInfo(info: {
  readonly id: string;
  readonly courseVersion: string;
}): string {
  return `${JSON.stringify({ format: 'course/workspace/v1', ...info }, null, 2)}\n`;
}

/** Reads a workspace.json. Returns null if it's missing or invalid. */
export function readWorkspaceInfo(path: string): WorkspaceInfo | null {
  return tryParseJson(InfoSchema, readIfExists(path));
}

/**
 * Throws UsageError if the workspace belongs to a newer course version, whose data this version
 * could corrupt.
 */
export function checkVersion(dir: string, info: WorkspaceInfo, courseVersion: string): void {
  if (!isNewerVersion(info.courseVersion, courseVersion)) return;
  throw new UsageError(
    t("{dir} is for course version {required}, but you're running {running}.", {
      dir,
      required: info.courseVersion,
      running: courseVersion,
    }),
    t('Use the newer version of the course, or another workspace.'),
  );
}
