import { join } from 'node:path';
import { isInIgnoredFolder } from '../classify-path.ts';
import { parsePlatformTime } from '../downloads/parse-platform-time.ts';
import type { SourcedTime } from '../sourced-time.ts';
import { listFolder } from './read-folder.ts';
import { readSmallFile } from './read-small-file.ts';

/**
 * Reads the submission time that nbgrader or Sakai wrote to `timestamp.txt`, in the student's
 * folder or the assignment folder inside it. Returns null if there is none. nbgrader writes
 * `2026-11-02 10:11:12.123456 UTC`, and Sakai writes `2026-11-02T10:11:12Z` or `20261102101112123`.
 * Upstream: timestamp_format in nbgrader/exchange/abc/exchange.py, and zipSubmissions in Sakai's
 * AssignmentServiceImpl.java.
 */
export function readTimestamp(folder: string): SourcedTime | null {
  const subfolders = listFolder(folder).filter((entry) => entry.isFolder);
  const hasOne = subfolders.length === 1 && !isInIgnoredFolder(`${subfolders[0]!.name}/`);
  const folders = hasOne ? [folder, subfolders[0]!.path] : [folder];
  for (const path of folders.map((dir) => join(dir, 'timestamp.txt'))) {
    const time = parsePlatformTime(readSmallFile(path) ?? '');
    // If the zone is ambiguous, the file is handled like any other ungraded file.
    if (time && !time.zone?.othersMs.length) return { ms: time.ms, source: 'platform' };
  }
  return null;
}
