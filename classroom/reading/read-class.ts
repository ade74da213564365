import type { Assignment } from '../assignment/assignment.ts';
import type { Owner } from '../assignment/identity.ts';
import type { ClassSubmissions, KnownUploads } from '../discovery/class-submissions.ts';
import type { DownloadRelation } from '../discovery/earlier-uploads.ts';
import { applyManualExtensions } from '../discovery/extensions.ts';
import { completeAttempts, type StoredTimeLookup } from '../discovery/resolve-submission-times.ts';
import {
  listActiveAdditions,
  loadUploadHistory,
  type UploadHistory,
} from '../discovery/upload-history.ts';
import { type TeamAttribution, teamTables } from '../store/adjustments.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { Question } from '../store/questions.ts';
import { createTranslator, shareWithTeams } from '../teams/follow-work.ts';
import { readTeamLogs, readTeams, type TeamLogs } from '../teams/read-teams.ts';
import { settleExtensions } from '../teams/settle-adjustments.ts';
import { Teams } from '../teams/teams.ts';
import { type DiscoveryOptions, discoverSubmissions } from './discover-submissions.ts';
import { type Findings, listFindings } from './findings.ts';
import { RosterChange, readStoredPeople, type StoredPeople } from './roster-change.ts';

/** What a class has stored about its students, under the ids of its last run. */
export interface StoredClass {
  readonly people: StoredPeople;
  readonly uploads: UploadHistory;
  readonly teams: Teams;
  readonly logs: TeamLogs;
  readonly questions: readonly Question[];
}

export async function loadStoredClass(store: ClassStore, trees: string): Promise<StoredClass> {
  const teams = await readTeams(store.data);
  return {
    people: await readStoredPeople(store.data),
    uploads: await loadUploadHistory(store, trees),
    teams,
    logs: await readTeamLogs(store.data, teams),
    questions: (await store.data.facts.get('questions')) ?? [],
  };
}

export interface ReadClassOptions extends DiscoveryOptions {
  readonly assignment: Assignment;
  readonly relation?: DownloadRelation | undefined;
}

interface ReadClassResult {
  readonly submitted: ClassSubmissions;
  readonly findings: Findings;
  readonly change: RosterChange;
  /** The stored uploads, under this run's ids. */
  readonly history: UploadHistory;
  /** The stored adjustments, as they apply to this run's teams. */
  readonly logs: TeamLogs;
}

/** Reads the submissions and combines them with what the class has stored. Stores nothing. */
export async function readClass(
  options: ReadClassOptions,
  stored: StoredClass | undefined,
  getStoredTime?: StoredTimeLookup,
  discover: typeof discoverSubmissions = discoverSubmissions,
): Promise<ReadClassResult> {
  const { assignment, trees } = options;
  const change = new RosterChange(stored?.people, options.roster, options.answers);
  const roster = change.history.addFormer(options.roster);
  const uploads = stored?.uploads ?? { learners: [], additionLog: [], trees };
  const knownUploads = reassignUploads(uploads, change).learners;
  const discovered = await discover({ ...options, roster, knownUploads }, assignment);
  change.setLearners(discovered.learners);
  // Only now can the students who aren't on the roster be followed too.
  const history = reassignUploads(uploads, change);
  const submitted = await completeAttempts(
    discovered,
    assignment,
    { ...options, history },
    getStoredTime,
  );
  const logs = shareLogs(stored, change, new Teams(submitted.learners));
  const people = submitted.learners.map(({ person }) => person);
  const { active } = settleExtensions(logs.extensions, people, assignment);
  const extensions = new Map(active.map((one) => [one.learner, one]));
  const asked = (options.relation === 'replacement' ? [] : stored?.questions)?.map((question) => ({
    ...question,
    learners: question.learners.map((id) => change.getCurrentId(id)),
  }));
  const findings = change.addFindings(
    listFindings(applyManualExtensions({ ...submitted, asked }, extensions), assignment),
    assignment.exercises.map(({ exercise }) => exercise.id),
    listOwnersOfUnusedWork(history, submitted),
  );
  return { submitted, findings, change, history, logs };
}

function shareLogs(stored: StoredClass | undefined, change: RosterChange, teams: Teams): TeamLogs {
  const translate = createTranslator(stored?.teams ?? teams, teams, (id) =>
    change.getCurrentId(id),
  );
  const logs = teamTables.map((table) => {
    const log = change.follow<TeamAttribution>(table, stored?.logs[table] ?? []);
    return [table, shareWithTeams(log.map(translate), teams)];
  });
  return Object.fromEntries(logs);
}

function listOwnersOfUnusedWork(history: UploadHistory, { learners }: ClassSubmissions): Owner[] {
  const used = new Set(learners.flatMap(({ attempts }) => attempts.map(({ key }) => key)));
  return history.learners
    .filter(({ uploads }) => uploads.some(({ key }) => !used.has(key)))
    .flatMap(({ owner }) => owner ?? []);
}

/** Moves the uploads to this run's student ids. */
function reassignUploads(
  stored: Omit<UploadHistory, 'additions'>,
  change: RosterChange,
): UploadHistory {
  const learners = new Map<string, KnownUploads>();
  for (const each of stored.learners) {
    const next = change.followUploads(each);
    // An unmatched entry can turn out to be from a student who has uploads of their own.
    const known = learners.get(next.id);
    learners.set(
      next.id,
      known?.uploads.length ? { ...known, uploads: [...known.uploads, ...next.uploads] } : next,
    );
  }
  const additionLog = change.follow('additions', stored.additionLog);
  const additions = listActiveAdditions(additionLog);
  return { learners: [...learners.values()], additions, additionLog, trees: stored.trees };
}
