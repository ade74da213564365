import { join } from 'node:path';
import { parsePlatformTime } from '../downloads/parse-platform-time.ts';
import type { SourcedTime } from '../sourced-time.ts';
import { listFolder } from './read-folder.ts';
import { readSmallFile } from './read-small-file.ts';

/**
 * When nbgrader or Sakai took a submission: `timestamp.txt` in the learner's folder or in the assignment's below it, such as
 * `2026-11-02 10:11:12.123456 UTC` (timestamp_format in nbgrader/exchange/abc/exchange.py), or `2026-11-02T10:11:12Z` and
 * `20261102101112123` (zipSubmissions in Sakai's AssignmentServiceImpl.java). Null where there is none.
 */
export function readTimestamp(folder: string): SourcedTime | null {
  const below = listFolder(folder).filter((entry) => entry.isFolder);
  const folders = below.length === 1 ? [folder, below[0]!.path] : [folder];
  for (const path of folders.map((place) => join(place, 'timestamp.txt'))) {
    const moment = parsePlatformTime(readSmallFile(path) ?? '');
    // One whose zone is not sure is left to the rule for side files.
    if (moment && !moment.zone) return { ms: moment.ms, source: 'platform' };
  }
  return null;
}
