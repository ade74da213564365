// Records a class and a workspace as a release writes them, for the tests that open stored data.
// Usage: node scripts/record-release.mjs NAME DATABASE_URL [COURSE_DIR]
// The database must be empty. COURSE_DIR is a built checkout of the release, by default this one.
import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';

const root = join(import.meta.dirname, '..');
const [name, database, courseDir = root] = process.argv.slice(2);
if (!database) {
  console.error('Usage: node scripts/record-release.mjs NAME DATABASE_URL [COURSE_DIR]');
  process.exit(2);
}

const exercise = 'scheduler/taints-tolerations';
const roster = `id,name,email,submitted,extension,team
ada,Ada Abel,ada@example.org,2026-12-10T10:00:00+01:00,,
ben,Ben Brandt,ben@example.org,2026-12-12T10:00:00+01:00,,
cleo,Cleo Conti,cleo@example.org,2026-12-10T10:00:00+01:00,,
dan,Dan Dorn,dan@example.org,,,
eva,Eva Engel,eva@example.org,2026-12-12T10:00:00+01:00,24h,Quorum
finn,Finn Falk,finn@example.org,,,Quorum
`;
const assignment = {
  title: 'Week 1',
  exercises: { [exercise]: 10 },
  due: '2026-12-10T23:59:00+01:00',
  late: { percentPerDay: 10 },
};

const temp = mkdtempSync(join(tmpdir(), 'record-'));
const dataHome = join(temp, 'data');
try {
  recordClass('sqlite', []);
  recordClass('postgres', ['--database', database]);
  recordWorkspace();
  append('classroom/store/testing/released-classes.tar.gz', [`${name}-sqlite`, `${name}-postgres`]);
  append('test/e2e/released/stored-data.tar.gz', [`workspaces/${name}`]);
} finally {
  rmSync(temp, { recursive: true });
}

function course(cwd, ...args) {
  const env = { ...process.env, XDG_DATA_HOME: dataHome, COURSE_MARKER: 'teacher' };
  const command = [resolve(courseDir, 'dist/course.js'), ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, {
    cwd,
    env,
    encoding: 'utf8',
  });
  if (status !== 0)
    throw new Error(`course ${args.join(' ')} exited with ${status}:\n${stdout}${stderr}`);
  return stdout;
}

function readSolution() {
  const reference = resolve(courseDir, 'grader/answer-keys', exercise, 'reference.ts');
  return `${readFileSync(reference, 'utf8')}// Solved with ${name}.\n`;
}

function recordClass(kind, options) {
  const dir = join(temp, `${name}-${kind}`);
  for (const student of ['ada', 'ben', 'cleo', 'eva']) {
    mkdirSync(join(dir, 'in', student, 'scheduler'), { recursive: true });
    writeFileSync(join(dir, 'in', student, `${exercise}.ts`), readSolution());
  }
  writeFileSync(join(dir, 'roster.csv'), roster);
  writeFileSync(join(dir, 'week.json'), JSON.stringify(assignment));
  const run = (...args) => course(dir, 'class', ...args, '--out', 'week');
  run(
    'grade',
    'in',
    '--roster',
    'roster.csv',
    '--assignment',
    'week.json',
    '--groups',
    'teams',
    '--sandbox',
    'auto',
    ...options,
  );
  run('override', 'cleo', exercise, '7', '--reason', 'Explained in person');
  run('comment', 'ada', exercise, '1', 'Good name');
  run('comment', 'ada', 'Well done');
  run('extend', 'ben', '1d');
  run('attempt', 'ben', '1');
  run('excuse', 'dan', '--reason', 'ill');
  run('override', 'eva', exercise, '8', '--reason', 'Teamwork', '--team');
  run('comment', 'eva', 'Good teamwork', '--team');
  run('extend', 'eva', '3d', '--team');
  writeFileSync(join(dir, 'grades.json'), run('export', '--format', 'json'));
  for (const page of ['index.html', 'feedback'])
    rmSync(join(dir, 'week', page), { recursive: true });
  if (kind === 'postgres') {
    const dump = execFileSync('pg_dump', ['--no-owner', '--inserts', database], {
      encoding: 'utf8',
    });
    // Only psql understands the lines that start with a backslash.
    writeFileSync(join(dir, 'database.sql'), dump.replace(/^\\.*\n/gm, ''));
  }
}

function recordWorkspace() {
  const parent = join(temp, 'workspaces', name);
  const dir = join(parent, 'my-cluster');
  mkdirSync(parent, { recursive: true });
  course(parent, 'init', 'my-cluster');
  course(dir, 'hint', exercise);
  writeFileSync(join(dir, `${exercise}.ts`), readSolution());
  course(dir, 'grade', exercise);
  course(dir, 'hand-in', '--from', 'Ada Abel', '--out', join(temp, 'hand-in.zip'));
  course(dir, 'reset', exercise, '--yes');
  // The course writes these again, and they would make the archive large.
  for (const file of readdirSync(dir, { recursive: true })) {
    const isOtherExercise = /^[a-z]+\/[^/]+\.(?:ts|md)$/.test(file) && !file.startsWith(exercise);
    const isGenerated = /^(?:node_modules|\.course\/types)$/.test(file);
    if (isOtherExercise || isGenerated) rmSync(join(dir, file), { recursive: true, force: true });
  }
  const progress = readdirSync(dataHome, { recursive: true }).find((file) =>
    file.endsWith('progress.json'),
  );
  cpSync(join(dataHome, progress, '..'), join(parent, 'mirror'), { recursive: true });
}

/** Appends to an archive, so that the earlier releases' files stay exactly as they are. */
function append(archive, paths) {
  const tar = join(temp, 'archive.tar');
  writeFileSync(tar, gunzipSync(readFileSync(join(root, archive))));
  execFileSync('tar', ['-rf', tar, '-C', temp, ...paths]);
  writeFileSync(join(root, archive), gzipSync(readFileSync(tar), { level: 9 }));
}
