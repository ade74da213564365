// `NAME=STUDENT`, `NAME=TEAM` and `NAME=ignore` stay with a name that matches nobody. A name that
// matches a student will also be that of their next upload, as in Moodle, so an answer about it only
// covers the files that the teacher has seen.

import { basename } from 'node:path';
import { getValues } from '../../inputs/assignment/answer-syntax.ts';
import type { Answers } from '../../inputs/assignment/answers.ts';
import { RosterIndex } from '../../inputs/assignment/roster-index.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import type { Authorship } from '../../store/authorship.ts';
import type { TimeEvidence } from '../../uploads/times/time-evidence.ts';
import type { UploadRecord } from '../../uploads/times/upload-record.ts';
import type { LocatedAttempt } from '../../uploads/unpacking/attempt.ts';
import { countOwners, labelEntries } from '../../uploads/unpacking/downloads/label-entries.ts';
import type { SubmissionEntry } from '../../uploads/unpacking/entry.ts';
import { hashBytes } from '../../uploads/unpacking/hash-tree.ts';
import { groupSubmissions } from '../../uploads/unpacking/submission.ts';
import { listClaimsWithTeams } from '../matching/team-claims.ts';
import type { LoadedAttempt } from './class-submissions.ts';
import type { AttemptUploads } from './read-uploads.ts';
import { isIgnored } from './stray-entries.ts';
import { getUploadKey } from './upload-history.ts';

/** The stored form of `NAME=ignore` goes on to list the uploads that it covers. */
const ignorePrefix = 'ignore:';

/** Limits the teacher's answers about entries to the uploads that they were given for. */
export class AnsweredEntries {
  /** Whether the match is certain, for each name that matches someone without any answer. */
  readonly #matches = new Map<string, boolean>();
  readonly #ignoredUploads = new Map<string, string[]>();
  readonly #expired = new Set<string>();

  constructor(
    private readonly answers: Answers,
    private readonly roster: readonly RosterLearner[] | null,
    private readonly title: string,
    private readonly read: (attempt: LocatedAttempt) => Promise<AttemptUploads>,
  ) {}

  /** Takes all the entries of one directory, and lists those that have nothing but ignored files. */
  async listIgnored(entries: readonly SubmissionEntry[], dir: string): Promise<SubmissionEntry[]> {
    const answered = entries.filter(({ name }) => this.answers.has(name));
    if (answered.length > 0) this.#matchNames(entries, dir);
    const ignored: SubmissionEntry[] = [];
    for (const entry of answered) {
      if (await this.#isIgnored(entry)) ignored.push(entry);
    }
    return ignored;
  }

  /** Leaves out the ignored uploads of a folder that has gained another one. */
  omitIgnored(attempt: AttemptUploads): AttemptUploads {
    const seen = this.#listSeen(attempt.combined.name);
    const uploads = attempt.uploads.filter((one) => !seen.includes(hashUpload(one)));
    return uploads.length > 0 ? { ...attempt, uploads } : attempt;
  }

  /** Returns whether an upload from an earlier run is ignored now. */
  isIgnoredRecord({ name, files, evidence }: UploadRecord): boolean {
    const seen = this.#ignoredUploads.get(name) ?? this.#listSeen(name);
    return seen.length > 0 && seen.includes(hashFiles(new Map(files).values(), evidence));
  }

  /** Withdraws an earlier run's `NAME=STUDENT` or `NAME=TEAM` if a new upload has taken that name. */
  expireAssignments(
    names: readonly string[],
    uploads: readonly LoadedAttempt[],
    records: readonly Authorship[],
  ): void {
    for (const name of names.filter((one) => this.#matches.get(one))) {
      const keys = records.filter((one) => one.name === name).map(({ key }) => key);
      const isNew = (upload: LoadedAttempt): boolean =>
        !keys.includes(getUploadKey(upload)) && !keys.includes(upload.contents.tree);
      if (!this.answers.isRestated(name) || keys.length === 0 || !uploads.some(isNew)) continue;
      this.answers.withdraw(name);
      this.#expired.add(name);
    }
  }

  /** Moves the withdrawn answers into the records of the uploads that they were about. */
  recordExpired(records: readonly Authorship[]): Authorship[] {
    return records.map((one) =>
      this.#expired.has(one.name) && one.decidedBy ? { ...one, decidedBy: 'answer' } : one,
    );
  }

  #matchNames(entries: readonly SubmissionEntry[], dir: string): void {
    const submissions = groupSubmissions(labelEntries(entries, { dir, timeZone: null }));
    const claims = listClaimsWithTeams(new RosterIndex(this.roster ?? []), submissions, this.title);
    for (const { submission, match } of claims) {
      for (const name of submission.names) {
        const isFromPlatform = !this.roster && countOwners([name]) > 0;
        if (match || isFromPlatform) this.#matches.set(name, match?.isCertain ?? false);
      }
    }
  }

  async #isIgnored(entry: SubmissionEntry): Promise<boolean> {
    const { name, path } = entry;
    const isGeneral = isIgnored(name, this.answers);
    const seen = this.#listSeen(name);
    if (!this.#matches.has(name)) return isGeneral || seen.length > 0;
    if (!isGeneral && seen.length === 0) return false;
    const { uploads } = await this.read({ path, parts: [{ entry, file: '' }] });
    const hashes = uploads.map(hashUpload);
    if (!isGeneral) return hashes.every((hash) => seen.includes(hash));
    // Several directories can have an entry of this name.
    const covered = this.#ignoredUploads.getOrInsert(name, []);
    covered.push(...hashes);
    this.answers.remember(name, ignorePrefix + covered.join());
    return true;
  }

  #listSeen(name: string): string[] {
    const answer = this.answers.peek(name);
    return answer?.startsWith(ignorePrefix) ? getValues(answer).split(',') : [];
  }
}

/** Unlike an upload's key, this doesn't depend on the entries that it was read with. */
function hashUpload({ contents, evidence }: LoadedAttempt): string {
  if (contents.files.size > 0) return hashFiles(contents.files.values(), evidence);
  const unread = [...contents.skippedFiles, ...contents.ungradable].map((path) => basename(path));
  return hashFiles(unread, evidence);
}

function hashFiles(files: Iterable<string>, { handInMs }: TimeEvidence): string {
  return hashBytes(JSON.stringify([[...files].sort(), handInMs])).slice(0, 8);
}
