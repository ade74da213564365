import { addTeams } from './add-teams.ts';

/**
 * The original SQLite schema. Students' work points to jobs, and a job holds the single result for
 * identical work. Teachers have stores with this schema on disk, so never edit it: add a migration
 * below.
 */
export const initialSchema = `
create table if not exists facts (name text primary key, value text not null) strict;

create table if not exists learners (
  id text primary key,
  place integer not null,
  name text not null, email text not null, team text not null,
  extension text,
  entry text, kind text, tree text,
  submitted_ms real,
  problem text,
  remarks text not null,
  in_roster integer not null
) strict;

create table if not exists works (
  learner text not null, exercise text not null,
  job text, missing text,
  since_ms real not null,
  primary key (learner, exercise)
) strict;
create index if not exists works_by_job on works (job);

create table if not exists former_works (
  learner text not null, exercise text not null,
  job text, missing text,
  since_ms real not null, until_ms real not null
) strict;

create table if not exists jobs (
  id text primary key,
  exercise text not null, tree text not null, file text not null, suite text not null,
  state text not null check (state in ('waiting', 'claimed', 'done')),
  tries integer not null default 0,
  owner text, lease_ms real,
  status text, points real, max_points real, duration_ms real,
  record text, aside text, done_ms real
) strict;
create index if not exists jobs_to_do on jobs (state, tries);

create table if not exists overrides (
  learner text not null, exercise text not null,
  points real, reason text not null, at_ms real not null
) strict;
`;

/** Schema changes, in order. A store's `user_version` is the number that have been applied. */
export const migrations: readonly string[] = [
  `
create table attempted_works (
  learner text not null, exercise text not null, attempt integer not null,
  job text, missing text,
  submitted_ms real, late integer,
  since_ms real not null,
  primary key (learner, exercise, attempt)
) strict;
insert into attempted_works
  select learner, exercise, 1, job, missing, null, null, since_ms from works;
drop table works;
alter table attempted_works rename to works;
create index works_by_job on works (job);

alter table learners add column excused integer not null default 0;
alter table overrides add column part text;

create table decisions (
  learner text not null, about text not null check (about in ('excused', 'attempt')),
  value integer, reason text not null, at_ms real not null
) strict;

create table comments (
  learner text not null, exercise text not null,
  job text not null, line integer not null,
  text text, at_ms real not null
) strict;
`,
  'create index jobs_by_tree on jobs (tree);',
  `
alter table overrides add column author text;
alter table decisions add column author text;
alter table comments add column author text;

create table overall_comments (
  learner text not null, text text, at_ms real not null, author text
) strict;

create table marks (
  learner text not null, exercise text not null, upload text not null,
  marked integer not null, at_ms real not null, author text
) strict;
`,
  `
create table extensions (
  learner text not null, extension text, text text,
  reason text not null, at_ms real not null, author text
) strict;
`,
  `
create table additions (
  learner text not null, upload text not null,
  reason text not null, at_ms real not null, author text
) strict;
`,
  `
create table time_corrections (
  learner text not null, upload text not null, submitted_ms real,
  reason text not null, at_ms real not null, author text
) strict;
`,
  `
alter table overrides add column worth real;
alter table overrides add column percent real;
${addTeams('json_group_array(mate.id)')}`,
  `
alter table overrides add column upload text;
alter table overrides add column entries text;
alter table comments add column entries text;
alter table overall_comments add column entries text;
alter table extensions add column entries text;
`,
  `
alter table overrides add column seen text;
alter table overrides add column upload_id text;
alter table overrides add column replaces text;
alter table comments add column upload_id text;
alter table comments add column replaces text;
alter table overall_comments add column upload_id text;
alter table overall_comments add column replaces text;
alter table extensions add column upload_id text;
alter table extensions add column replaces text;
`,
];

/** A store with a lower version has no record of authors. See `add-authors.ts`. */
export const authorsVersion = 9;
