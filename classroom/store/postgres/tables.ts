import { addTeams } from '../migration/add-teams.ts';

/**
 * SQL for the database's clock, in milliseconds since the Unix epoch. It's constant within a
 * statement, so comparisons can use an index.
 */
export const nowSql = '(extract(epoch from statement_timestamp()) * 1000)::double precision';

/** The table that lists a database's classes. */
export const sharedTables = `
create table if not exists classes (
  id text primary key,
  title text not null,
  tables integer not null,
  begun_ms double precision not null
);
`;

/**
 * The original tables of a class, created in the class's own schema. They match the SQLite tables
 * (`../migration/sqlite-tables.ts`), plus `submissions` and an explicit version of SQLite's implicit
 * `rowid`. Never edit them: add a migration below.
 */
const initialSchema = `
create table facts (name text primary key, value text not null);

create table learners (
  id text primary key,
  place integer not null,
  name text not null, email text not null, team text not null,
  extension text,
  entry text, kind text, tree text,
  submitted_ms double precision,
  problem text,
  remarks text not null,
  in_roster integer not null,
  excused integer not null default 0
);

create table works (
  learner text not null, exercise text not null, attempt integer not null,
  job text, missing text,
  submitted_ms double precision, late integer,
  since_ms double precision not null,
  primary key (learner, exercise, attempt)
);
create index works_by_job on works (job);

create table former_works (
  learner text not null, exercise text not null,
  job text, missing text,
  since_ms double precision not null, until_ms double precision not null
);

create table jobs (
  id text primary key,
  exercise text not null, tree text not null, file text not null, suite text not null,
  state text not null check (state in ('waiting', 'claimed', 'done')),
  tries integer not null default 0,
  owner text, lease_ms double precision,
  status text, points double precision, max_points double precision, duration_ms double precision,
  record text, aside text, done_ms double precision,
  rowid bigserial
);
create index jobs_by_tree on jobs (tree);
create index jobs_claimed on jobs (lease_ms) where state = 'claimed';
create index jobs_done on jobs (done_ms) where state = 'done';
create index jobs_open on jobs (id) where state <> 'done';

create table overrides (
  learner text not null, exercise text not null,
  points double precision, reason text not null, at_ms double precision not null,
  part text,
  rowid bigserial
);

create table decisions (
  learner text not null, about text not null check (about in ('excused', 'attempt')),
  value integer, reason text not null, at_ms double precision not null,
  rowid bigserial
);

create table comments (
  learner text not null, exercise text not null,
  job text not null, line integer not null,
  text text, at_ms double precision not null,
  rowid bigserial
);

create table submissions (tree text primary key, files bytea not null);
`;

/**
 * A class's migrations, in order. The `tables` column of `classes` is the number that have been
 * applied. Only add tables and append columns, because `copy-class.ts` relies on that.
 */
export const classMigrations: readonly string[] = [
  initialSchema,
  `
alter table overrides add column author text;
alter table decisions add column author text;
alter table comments add column author text;

create table overall_comments (
  learner text not null, text text, at_ms double precision not null, author text,
  rowid bigserial
);

create table marks (
  learner text not null, exercise text not null, upload text not null,
  marked integer not null, at_ms double precision not null, author text,
  rowid bigserial
);
`,
  `
create table extensions (
  learner text not null, extension text, text text,
  reason text not null, at_ms double precision not null, author text,
  rowid bigserial
);
`,
  `
create table additions (
  learner text not null, upload text not null,
  reason text not null, at_ms double precision not null, author text,
  rowid bigserial
);
`,
  `
create table time_corrections (
  learner text not null, upload text not null, submitted_ms double precision,
  reason text not null, at_ms double precision not null, author text,
  rowid bigserial
);
`,
  `
alter table overrides add column worth double precision;
alter table overrides add column percent double precision;
${addTeams('json_agg(mate.id)::text')}`,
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
  '-- No table changes, but the class now has a queue in the schema of pg-boss 12.',
];

/** A class with a higher version was created by a newer release of the course. */
export const schemaVersion = classMigrations.length;

/** A class with a lower version has no record of authors. See `../migration/add-authors.ts`. */
export const authorsVersion = 8;
