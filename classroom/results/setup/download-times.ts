// Many zip files have times without a zone. Those are read in the assignment's zone, but the
// assignment may be inside the download, or be edited later. So they're unpacked as UTC, and adjusted
// once the zone is known.

import { mkdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { wallClockToEpochMs } from '../../inputs/assignment/time-zone.ts';
import { fileExists } from '../../inputs/common/file-errors.ts';

/** Paths in an unpacked download, as latin1 strings, with their local times encoded as if in UTC. */
export type WallTimes = readonly (readonly [path: string, wallMs: number])[];

/** Records which of the times in `folder` depend on a zone, and the zone that they have now. */
export function saveWallTimes(folder: string, times: WallTimes, zone = 'UTC'): void {
  if (times.length === 0) return;
  mkdirSync(dirname(getRecordPath(folder)), { recursive: true });
  writeFileSync(getRecordPath(folder), JSON.stringify({ zone, times }));
}

/** Reads an unpacked download's times in `zone`. Files that have changed since keep theirs. */
export function applyTimeZone(folder: string, zone: string): void {
  if (!fileExists(getRecordPath(folder))) return;
  const saved: { zone: string; times: WallTimes } = JSON.parse(
    readFileSync(getRecordPath(folder), 'utf8'),
  );
  if (saved.zone === zone) return;
  for (const [wallMs, entries] of Map.groupBy(saved.times, ([, ms]) => ms)) {
    const oldMs = wallClockToEpochMs(wallMs, saved.zone);
    const time = new Date(wallClockToEpochMs(wallMs, zone));
    for (const [name] of entries) {
      const path = Buffer.concat([Buffer.from(`${folder}/`), Buffer.from(name, 'latin1')]);
      if (statSync(path, { throwIfNoEntry: false })?.mtimeMs === oldMs)
        utimesSync(path, time, time);
    }
  }
  saveWallTimes(folder, saved.times, zone);
}

function getRecordPath(folder: string): string {
  return join(folder, '..', '..', '.downloads', `${basename(folder)}.times.json`);
}
