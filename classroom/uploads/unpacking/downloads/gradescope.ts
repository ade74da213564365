import { lstatSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { ClassInputError } from '../../../inputs/common/class-input-error.ts';
import type { SubmissionEntry } from '../entry.ts';
import { encodePath } from '../file-name.ts';
import type { EntryLabel, LabelContext, Owner } from './label.ts';
import { parsePlatformTime } from './parse-platform-time.ts';

/** One submission in Gradescope's metadata file. The keys are Ruby symbols. */
interface Metadata {
  readonly ':submitters'?: readonly Readonly<Record<':name' | ':sid' | ':email', unknown>>[];
  readonly ':created_at'?: unknown;
}

/**
 * Labels entries from Gradescope's "Export submissions". The folders are named like
 * `submission_123`, and `submission_metadata.yml` has their owners and times.
 */
export function labelGradescope(
  entries: readonly SubmissionEntry[],
  { dir }: LabelContext,
): EntryLabel[] {
  const metadataByName = readMetadata(encodePath(join(dir, 'submission_metadata.yml')));
  return entries.flatMap((entry) => {
    const metadata = metadataByName.get(entry.name) ?? metadataByName.get(entry.stem);
    const owners = (metadata?.[':submitters'] ?? []).map(toOwner);
    // Without a submitter, make sure that the submission's number isn't mistaken for a student
    // number.
    if (owners.length === 0) return folderPattern.test(entry.stem) ? labelWithoutOwner(entry) : [];
    return {
      entry,
      owners,
      file: '',
      attemptKey: entry.name,
      submittedMs: parseCreatedAt(metadata![':created_at'], entry),
    };
  });
}

/** Gradescope writes an offset or `Z`. Throws ClassInputError if the time is anything else. */
function parseCreatedAt(text: unknown, { name }: SubmissionEntry): number | null {
  if (typeof text !== 'string' || text === '') return null;
  const time = parsePlatformTime(text);
  if (time && !time.zone?.othersMs.length) return time.ms;
  throw new ClassInputError(
    `submission_metadata.yml: the time of ${name} is "${text}", which isn't a valid time.`,
    'Export the submissions again, or write the time like "2026-11-30 18:00:00 -05:00".',
  );
}

const folderPattern = /^submission_\d+$/;

function labelWithoutOwner(entry: SubmissionEntry): EntryLabel {
  const accounts = [{ platform: 'Gradescope', name: entry.stem }] as const;
  return { entry, owners: [{ ids: [], name: '', accounts }], file: '', attemptKey: entry.name };
}

function toOwner(submitter: Readonly<Record<string, unknown>>): Owner {
  const ids = [submitter[':sid'], submitter[':email']].filter(Boolean).map(String);
  return { ids, name: String(submitter[':name'] ?? '') };
}

function readMetadata(path: Buffer): ReadonlyMap<string, Metadata> {
  if (!lstatSync(path, { throwIfNoEntry: false })?.isFile()) return new Map();
  // Large exports have several YAML documents. Numbers are kept as strings, because a student
  // number may start with 0.
  const documents = parseAllDocuments(readFileSync(path, 'utf8'), { schema: 'failsafe' });
  return new Map(
    [...documents].flatMap((document) =>
      Object.entries((document.toJS() ?? {}) as Record<string, Metadata>),
    ),
  );
}
