import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Container } from 'course/kit';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { renderScript } from '../../goals/engine/goal-scripts.ts';
import type { StartContainerCommand } from '../../runtime/pod/local-pod.ts';
import { ConsentGate } from './consent-gate.ts';
import { readConsent, saveConsent } from './stored-consent.ts';

type Mounts = Partial<StartContainerCommand>;

let home: string;
let workspace: string;
let gate: ConsentGate;

beforeEach(() => {
  home = createTempDir('consent-');
  workspace = join(home, 'my-cluster');
  mkdirSync(join(workspace, '.course'), { recursive: true });
  vi.stubEnv('XDG_DATA_HOME', home);
  gate = new ConsentGate(workspace);
});
afterEach(() => void vi.unstubAllEnvs());

function mayStart(container: Partial<Container>, mounts: Mounts = {}, namespace = 'default') {
  return gate.mayStart({
    ...{ type: 'start-container', id: 'id', sandbox: 'sandbox', restartCount: 0 },
    pod: { namespace, name: 'pod', uid: 'uid' },
    container: { name: 'app', image: 'nginx', ...container },
    ...{ files: [], shared: {}, ...mounts },
  } as StartContainerCommand);
}

const exec = { exec: { command: ['date'] } };
const env = (name: string, value = 'x') => ({ env: [{ name, value }] });
const file = (path: string) => ({ files: [{ path, text: '' }] });

it.each<[string, Partial<Container>, Mounts?]>([
  ['a command', { image: 'busybox', command: ['sleep', '3600'] }],
  ['arguments that replace a server', { args: ['date'] }],
  ['flags for a host program', { image: 'redis', args: ['--loadmodule', 'x.so'] }],
  ['a shell on stdin', { image: 'busybox', stdin: true }],
  ["agnhost's remote shell", { image: 'agnhost:2.53', args: ['netexec'] }],
  ['an exec probe', { startupProbe: exec }],
  ['a hook', { lifecycle: { preStop: exec } }],
  ['NODE_OPTIONS', env('NODE_OPTIONS')],
  ['LD_PRELOAD', { image: 'pause', ...env('LD_PRELOAD') }],
  ['BASH_ENV', { image: 'postgres', ...env('BASH_ENV') }],
  ['flags that a script evaluates', { image: 'postgres', ...env('POSTGRES_INITDB_ARGS') }],
  ["SQL in a database's name", { image: 'mysql', ...env('MYSQL_DATABASE', 'a`; select 1') }],
  ['data outside its directory', { image: 'postgres', ...env('PGDATA', '/../data') }],
  ['an init script', { image: 'postgres' }, file('/docker-entrypoint-initdb.d/a.sh')],
  ["a database's config", { image: 'mysql' }, file('/root/.my.cnf')],
  ['a replaced program', { image: 'pause' }, file('/etc/../opt/shims/sleep')],
  ['a volume over the programs', { image: 'pause' }, { shared: { '/opt': 'tools' } }],
  ['a file left on the disk', {}, { ...file('/data/a.conf'), shared: { '/data': '/volumes/a' } }],
])('a container with %s waits until the learner agrees', (_, container, mounts) => {
  expect(mayStart(container, mounts)).toBe(false);
  saveConsent(workspace, false);
  expect(mayStart(container, mounts)).toBe(false);
  saveConsent(workspace, true);
  expect(mayStart(container, mounts)).toBe(true);
});

it.each<[string, Partial<Container>, Mounts?]>([
  ['a page', env('NODE_NAME'), file('/usr/share/nginx/html/index.html')],
  ['its usual command', { command: ['nginx', '-g', 'daemon off;'] }],
  ['flags for a built-in program', { image: 'http-echo', args: ['-text=hi'] }],
  ["a Service's variables", env('PYTHON_SERVICE_HOST', '127.96.0.9')],
  [
    'a password, a token and a data volume',
    { image: 'postgres', ...env('POSTGRES_PASSWORD') },
    {
      ...file('/var/run/secrets/kubernetes.io/serviceaccount/token'),
      shared: { '/var/lib/postgresql/data': '/volumes/a' },
    },
  ],
])('a supplied program with %s starts without consent', (_, container, mounts) => {
  expect(mayStart(container, mounts)).toBe(true);
});

describe("the course's own Pods", () => {
  it("start, but a goal's namespace doesn't cover other commands", () => {
    const bank = { image: 'busybox', command: ['sleep', '86400'] };
    expect(mayStart(bank, {}, 'bank')).toBe(true);
    expect(mayStart(bank)).toBe(false);
    expect(mayStart({ ...bank, command: ['date'] }, {}, 'bank')).toBe(false);
    expect(mayStart({ ...bank, ...env('LD_PRELOAD') }, {}, 'bank')).toBe(false);
  });

  it('wait if a variable changes their command', () => {
    const renderer = { image: 'busybox', command: ['sh', '-c', '$(RENDERER)'] };
    expect(mayStart({ ...renderer, ...env('RENDERER', renderScript) }, {}, 'film-lab')).toBe(true);
    expect(mayStart({ ...renderer, ...env('RENDERER', 'date') }, {}, 'film-lab')).toBe(false);
    const script = 'while true; do curl -sS -m 2 "$PARCELS_URL"; sleep 3; done';
    const courier = { image: 'busybox', command: ['sh', '-c', script] };
    expect(mayStart({ ...courier, ...env('PARCELS_URL') }, {}, 'courier')).toBe(true);
    expect(mayStart({ ...courier, ...env('PARCELS_URL', '-Kx') }, {}, 'courier')).toBe(false);
  });

  it('start in the namespaces that a check has announced', () => {
    gate.trustNamespaces('check-1a-');
    expect(mayStart({ command: ['date'] }, {}, 'check-1a-0')).toBe(true);
    expect(mayStart({ command: ['date'] }, {}, 'check-2b-0')).toBe(false);
  });
});

describe('the answer', () => {
  it("doesn't travel with a copy of the workspace, or to another user", () => {
    saveConsent(workspace, true);
    cpSync(workspace, join(home, 'copy'), { recursive: true });
    expect(readConsent(join(home, 'copy'))).toBeUndefined();
    vi.stubEnv('XDG_DATA_HOME', join(home, 'other'));
    expect(readConsent(workspace)).toBeUndefined();
  });

  it("isn't inherited by another workspace at the same path", () => {
    saveConsent(workspace, true);
    rmSync(join(workspace, '.course', 'consent-id.json'));
    expect(readConsent(workspace)).toBeUndefined();
    writeFileSync(join(workspace, '.course', 'consent-id.json'), '"theirs"');
    expect(readConsent(workspace)).toBeUndefined();
  });

  it('can be read in its first format', () => {
    const name = createHash('sha256').update(realpathSync(workspace)).digest('hex');
    mkdirSync(join(home, 'course', 'consent'), { recursive: true });
    writeFileSync(
      join(home, 'course', 'consent', `${name}.json`),
      '{"format":"course/consent/v1","workspace":"/home/ada/my-cluster","id":"1","isGiven":true}',
    );
    writeFileSync(join(workspace, '.course', 'consent-id.json'), '"1"');
    expect(readConsent(workspace)).toBe(true);
  });
});
