import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { execa } from 'execa';
import { expect, onTestFinished } from 'vitest';
import {
  findPostgres,
  TestPostgres,
} from '../../../../classroom/store/postgres/testing/start-postgres.ts';
import { findCluster } from '../../../../cluster/daemon/running-cluster.ts';
import { getThrowawayRoot } from '../../../../cluster/daemon/throwaway-info.ts';
import { goalLabel } from '../../../../cluster/goals/engine/goal-label.ts';
import { saveSnapshot } from '../../../../cluster/servers/etcd/snapshot/save-snapshot.ts';
import { builtFile } from '../../../../grader/bundle/built-file.ts';
import { listDescendants } from '../../../../grader/sandbox/process-tree.ts';
import { findKubernetesBinary } from '../../../support/find-kubernetes-binary.ts';
import { reportSkipped } from '../../../support/report-skipped.ts';
import type { TestHome } from './test-home.ts';

/** A command, and a moment at which to interrupt it. */
export interface Row {
  readonly command: string;
  readonly setUp?: (home: TestHome) => unknown;
  /** Text on the screen, or a condition. By default, it's when the command has started a sandbox. */
  readonly when?: string | RegExp | ((home: TestHome, pid: number) => boolean);
  /** Whether it reads lines, so that Ctrl+D cancels it too. */
  readonly isPrompt?: boolean;
  /** The line that ends a program to which the command has given the terminal, and so Ctrl+C. */
  readonly leaveWith?: string;
  /** The exit code after Ctrl+C. It's left out if the command may finish first. */
  readonly code?: number;
  /** Checks what the command has left. It's retried, and isn't called after `kill -9`. */
  readonly check?: (home: TestHome) => unknown;
  readonly isNightly?: boolean;
  readonly canRun?: () => boolean;
}

const warmUp = 'my-cluster/start/warm-up.ts';
const draft = 'export function chooseNode() { return "draft"; }\n';
const endless = 'export function chooseNode() { for (;;); }\n';
const bookshopJobs = '/apis/batch/v1/namespaces/bookshop/jobs';
const gradeClass = 'class grade class --out results --assignment week.json --sandbox auto --jobs 1';

const writeDraft = (home: TestHome) => home.write(warmUp, draft);
const writeEndless = (home: TestHome) => home.write(warmUp, endless);
const keepsDraft = (home: TestHome) => expect(home.read(warmUp)).toBe(draft);
const startCluster = (home: TestHome) => home.startCluster();
const hasDaemon = (home: TestHome) => home.listProcesses().join().includes('cluster-program');

/** Returns whether a process that the command has started has used a second of CPU time. */
function hasBusyChild(_: TestHome, pid: number): boolean {
  return /[1-9]/.test(describeDescendants(pid, 'time'));
}

export function hasSandbox(_: TestHome, pid: number): boolean {
  return /^\S*node .*--trace-sigint/m.test(describeDescendants(pid, 'args'));
}

function describeDescendants(pid: number, column: string): string {
  const args = ['-ww', '-o', `${column}=`, '-p', listDescendants(pid).join()];
  return spawnSync('ps', args, { encoding: 'utf8' }).stdout;
}

function passWarmUp(home: TestHome): void {
  home.write(warmUp, home.course('solution start/warm-up --unlock'));
  home.course('grade start/warm-up');
}

function loseWorkspace(home: TestHome): void {
  passWarmUp(home);
  rmSync(home.workspace, { recursive: true });
}

function writeClass(home: TestHome, students = 300): void {
  home.write('week.json', JSON.stringify({ title: 'Week', exercises: { 'start/warm-up': 1 } }));
  for (let i = 0; i < students; i++)
    home.write(`class/student${i}/start/warm-up.ts`, draft.replace('draft', `node-${i}`));
}

function gradeSmallClass(home: TestHome): void {
  writeClass(home, 2);
  home.course(gradeClass);
}

const questions: readonly Row[] = [
  {
    command: 'quiz etcd/revisions',
    when: 'Your answer',
    check: (home) =>
      expect(home.read('my-cluster/.course/progress.json') ?? '').not.toContain('etcd/revisions'),
  },
  {
    command: 'init',
    setUp: loseWorkspace,
    when: 'Restore it instead of starting over?',
    check: (home) => expect(existsSync(home.workspace)).toBe(false),
  },
  { command: 'init --fresh', setUp: writeDraft, when: 'Start fresh?', check: keepsDraft },
  {
    command: 'init my-cluster --restore',
    setUp(home) {
      loseWorkspace(home);
      home.course('init');
      writeDraft(home);
      home.course('grade start/warm-up');
    },
    when: 'Add that work to this workspace?',
    check: keepsDraft,
  },
  { command: 'reset start/warm-up', setUp: writeDraft, when: '(y/N)', check: keepsDraft },
  {
    command: 'undo',
    setUp(home) {
      home.write(warmUp, '// An earlier draft');
      home.course('reset start/warm-up --yes');
      writeDraft(home);
    },
    when: '(y/N)',
    check: keepsDraft,
  },
  {
    command: 'hand-in --out work.zip',
    setUp: writeDraft,
    when: 'Your full name',
    check: (home) => expect(readdirSync(home.dir)).not.toContain('work.zip'),
  },
  { command: 'debug start/warm-up --port 0 --stay', setUp: passWarmUp, when: 'Press Enter' },
  {
    command: 'cluster restore snapshot.db',
    async setUp(home) {
      const api = await home.startCluster();
      home.write('snapshot.db', await saveSnapshot((await findCluster(home.workspace))!.request));
      await api.request('POST', '/api/v1/namespaces', { metadata: { name: 'newer' } });
    },
    when: 'Restore the snapshot?',
    check: async (home) => expect(await home.listNamespaces()).toContain('newer'),
  },
  {
    command: gradeClass.replace('week.json', 'other.json'),
    setUp(home) {
      gradeSmallClass(home);
      home.write('other.json', JSON.stringify({ title: 'Other', exercises: { 'etcd/watch': 1 } }));
    },
    when: 'Replace those grades?',
    check: (home) =>
      expect(home.course('class export --out results --format json')).toContain('warm-up'),
  },
];

const learnerCommands: readonly Row[] = [
  { command: 'launch', when: 'q quit', code: 0 },
  {
    command: 'open start/warm-up',
    setUp(home) {
      home.write('editor', "#!/bin/sh\ntrap '' INT\necho Editing\nread -r line\n");
      home.env.EDITOR = home.path('editor');
    },
    when: 'Editing',
    leaveWith: 'quit',
    code: 0,
  },
  { command: 'grade start/warm-up --watch', when: 'Watching', code: 1 },
  { command: 'grade start/warm-up --watch --reporter lines' },
  { command: 'debug start/warm-up --port 0', when: 'Waiting for a debugger', code: 1 },
  ...[
    'grade start/warm-up',
    'list',
    'hint start/warm-up',
    'hand-in --from Student',
    'scene start/warm-up',
  ].map((command) => ({ command, setUp: writeEndless, when: hasBusyChild })),
  ...[
    'trace etcd/raft-leader-election',
    'simulate etcd/mvcc-store --with etcd/mvcc-store',
    'story --with controllers/replicaset --bisect',
    'doctor',
    'author check etcd/mvcc-store',
  ].map((command) => ({ command })),
  {
    command: 'nftables --references',
    when: (_, pid) => describeDescendants(pid, 'args').includes('node '),
  },
  {
    command: 'author mutate etcd/mvcc-store',
    when: (home) => home.listTempFiles().length > 0,
    code: 130,
  },
];

const clusterCommands: readonly Row[] = [
  { command: 'cluster up', when: hasDaemon },
  { command: 'cluster blame --with controllers/replicaset', when: hasBusyChild },
  { command: 'cluster check --references', when: ' checks', code: 130 },
  { command: 'cluster check --fresh', when: hasDaemon, code: 130 },
  {
    command: 'cluster check',
    setUp: startCluster,
    when: ' checks',
    code: 130,
    check: async (home) => expect(await home.listNamespaces()).not.toContain('check-'),
  },
  {
    command: 'cluster goal bakery',
    setUp: startCluster,
    when: 'Not yet',
    isPrompt: true,
    code: 1,
    check: async (home) => expect(await home.listNamespaces()).toContain('bakery'),
  },
  { command: 'cluster goal town-hall', when: 'Not yet', isPrompt: true, code: 1 },
  { command: 'cluster goal bookshop --references', when: hasDaemon, code: 130 },
  {
    command: 'cluster goal bookshop --check',
    isNightly: true,
    async setUp(home) {
      home.course('cluster goal bookshop --references --no-wait');
      const api = await home.connect(getThrowawayRoot(home.workspace));
      await api.request('DELETE', `${bookshopJobs}?propagationPolicy=Background`);
      await expect
        .poll(() => home.course('cluster goal bookshop --check'), { timeout: 180_000 })
        .toMatch(/ready\s+for\s+the\s+test/);
    },
    when: 'Watching the shop',
    code: 130,
    check: async (home) => expect((await home.api!.get(bookshopJobs)).items).toEqual([]),
  },
  {
    command: 'cluster drill --domain storage --goals 1 --seed 1',
    setUp: startCluster,
    when: 'Not yet',
    isPrompt: true,
    code: 1,
    async check(home) {
      const { items } = await home.api!.get(`/api/v1/namespaces?labelSelector=${goalLabel}`);
      expect(items).toEqual([]);
    },
  },
  {
    command: 'cluster shell',
    setUp: startCluster,
    when: /Run `exit`.*\n.*[$#]/s,
    leaveWith: 'exit',
    code: 0,
  },
  {
    command: 'cluster logs --follow',
    async setUp(home) {
      const containers = [
        { name: 'main', image: 'busybox', command: ['sh', '-c', 'echo Hello; sleep 600'] },
      ];
      await (await home.startCluster()).request('POST', '/api/v1/namespaces/default/pods', {
        metadata: { name: 'talker' },
        spec: { containers },
      });
    },
    when: 'Hello',
    code: 130,
  },
  {
    command: 'cluster join --kubeconfig my-cluster/.course/cluster/kubeconfig',
    async setUp(home) {
      const metadata = { name: 'course', labels: { 'course/join': 'allowed' } };
      await (await home.startCluster()).request('POST', '/api/v1/namespaces', { metadata });
    },
    when: 'Ctrl+C',
    code: 0,
  },
  {
    command: 'cluster real-apiserver',
    canRun: () => findKubernetesBinary('kube-apiserver', 'interrupting it') !== undefined,
    setUp: startCluster,
    when: (home) => home.listProcesses().join().includes('--etcd-servers'),
    code: 130,
  },
];

const classCommands: readonly Row[] = [
  { command: gradeClass, setUp: writeClass, when: 'of 300 graded', code: 130 },
  {
    command: `${gradeClass} --dry-run`,
    setUp: (home) => writeClass(home, 1000),
    when: (home) => home.listTempFiles().length > 0,
  },
  {
    command: `${gradeClass} --preview`,
    setUp(home) {
      gradeSmallClass(home);
      writeClass(home);
    },
    when: (home) => home.listTempFiles().length > 0,
  },
  {
    command: 'class add student0 late --submitted 2026-01-01T12:00Z --out results --sandbox auto',
    setUp(home) {
      gradeSmallClass(home);
      home.write('late/start/warm-up.ts', draft);
    },
  },
  { command: 'class mark --out results', setUp: gradeSmallClass, when: 'Ctrl+C', code: 0 },
  {
    command: 'class work --database "$DATABASE" --sandbox auto --jobs 1',
    canRun() {
      if (!findPostgres()) reportSkipped('interrupting a worker needs PostgreSQL');
      return findPostgres() !== undefined;
    },
    async setUp(home) {
      const server = await TestPostgres.start();
      onTestFinished(() => server.destroy());
      home.env.DATABASE = server.address;
      // Queue the jobs, and leave them to the worker.
      writeClass(home);
      const args = [builtFile('course.js'), ...gradeClass.split(' '), '--database', server.address];
      const grading = execa(process.execPath, args, {
        cwd: home.dir,
        env: home.env,
        reject: false,
      });
      const listProcesses = () => home.listProcesses().join();
      await expect.poll(listProcesses, { timeout: 90_000 }).toContain('lane-process');
      grading.kill();
      await grading;
    },
    when: 'of 300 graded',
  },
];

export const rows: readonly Row[] = [
  ...questions.map((row) => ({ ...row, isPrompt: true, code: 130 })),
  ...learnerCommands,
  ...clusterCommands,
  ...classCommands,
];
