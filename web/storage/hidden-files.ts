// Safari unzips a download automatically, and its folder picker skips hidden files. The progress in
// `.course/` wouldn't survive that round trip, so each download also has a visible copy.
import * as v from 'valibot';
import type { WorkspaceSnapshot } from './workspace-files.ts';

/** The copy's path in a downloaded workspace. */
export const hiddenFilesPath = 'browser-backup.json';

const format = 'course/browser-backup/v1';
const about =
  "A copy of this workspace's hidden files, including your progress, for loading it back into a browser. The installed course doesn't use it.";

const HiddenFilesSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({ format: v.literal(format), files: v.record(v.string(), v.string()) }),
);

export function serializeHiddenFiles(workspace: WorkspaceSnapshot): string {
  const files = Object.fromEntries([...workspace].filter(([path]) => path.startsWith('.')));
  return `${JSON.stringify({ format, about, files }, null, 2)}\n`;
}

/** Returns no files if the copy is missing or invalid. */
export function parseHiddenFiles(text: string | undefined): WorkspaceSnapshot {
  const result = v.safeParse(HiddenFilesSchema, text);
  return new Map(result.success ? Object.entries(result.output.files) : []);
}
