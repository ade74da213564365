import { lstatSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import type { SubmissionEntry } from '../entry.ts';
import { encodePath } from '../file-name.ts';
import type { Label, LabelPlace, Owner } from './label.ts';
import { readMoment } from './read-moment.ts';

/** What Gradescope's file tells of one submission. Its keys are Ruby's symbols. */
interface Metadata {
  readonly ':submitters'?: readonly Readonly<Record<':name' | ':sid' | ':email', unknown>>[];
  readonly ':created_at'?: unknown;
}

/** Gradescope, "Export submissions": folders `submission_123`; `submission_metadata.yml` beside them says whose and when. */
export function labelGradescope(
  entries: readonly SubmissionEntry[],
  { dir }: LabelPlace,
): (Label | null)[] {
  const known = readMetadata(encodePath(join(dir, 'submission_metadata.yml')));
  return entries.map((entry) => {
    const about = known.get(entry.name) ?? known.get(entry.stem);
    const owners = (about?.[':submitters'] ?? []).map(ownerOf);
    // Without a word on whose it is, its number must not be taken for a student's.
    if (owners.length === 0) return ownName.test(entry.stem) ? labelNobody(entry) : null;
    return {
      entry,
      owners,
      file: '',
      mark: entry.name,
      submittedMs: readMoment(String(about![':created_at'] ?? ''))?.ms ?? null,
    };
  });
}

const ownName = /^submission_\d+$/;

function labelNobody(entry: SubmissionEntry): Label {
  const accounts = [{ platform: 'Gradescope', name: entry.stem }] as const;
  return { entry, owners: [{ ids: [], name: '', accounts }], file: '', mark: entry.name };
}

function ownerOf(submitter: Readonly<Record<string, unknown>>): Owner {
  const ids = [submitter[':sid'], submitter[':email']].filter(Boolean).map(String);
  return { ids, name: String(submitter[':name'] ?? '') };
}

function readMetadata(path: Buffer): ReadonlyMap<string, Metadata> {
  if (!lstatSync(path, { throwIfNoEntry: false })?.isFile()) return new Map();
  // Large exports hold several documents. Numbers stay texts: a student's number can begin with 0.
  const documents = parseAllDocuments(readFileSync(path, 'utf8'), { schema: 'failsafe' });
  const found = Array.isArray(documents) ? documents : [];
  return new Map(
    found.flatMap((document) =>
      Object.entries((document.toJS() ?? {}) as Record<string, Metadata>),
    ),
  );
}
