import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import type { UnpackedImage } from '../shim/messages.ts';
import { createLoadedImage, planContainer } from './loaded-image.ts';

const emptyConfig = {
  ...{ User: '', WorkingDir: '', StopSignal: '' },
  ...{ Env: [], Entrypoint: [], Cmd: ['sh'], ExposedPorts: [], Volumes: [] },
};
const accounts = {
  '/etc/passwd': 'root:x:0:0::/root:/bin/sh\npostgres:x:999:998::/var/lib/postgresql:/bin/sh\n',
  '/etc/group': 'root:x:0:\nstaff:x:50:\n',
};

function createRoot(files: Record<string, string>) {
  const root = createTempDir('root-');
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return root;
}

function plan(config: object, container = {}, root = createRoot(accounts)) {
  const context = {
    container: { name: 'app', ...container },
    hostname: 'web',
    ip: '',
    onPortsChange() {},
  };
  const planned = planContainer({ ...emptyConfig, ...config }, context, '1', root);
  const { fakedCapabilities } = planned.image as UnpackedImage;
  return { ...planned, ...planned.getIdentity(planned.command), fakedCapabilities };
}

it.each([
  [{}, ['entry', '$(A)']],
  [{ args: ['$(A)', '$(B)'] }, ['entry', 'pod', '$(B)']],
  [{ command: ['own'] }, ['own']],
  [{ command: ['own'], args: ['arg'] }, ['own', 'arg']],
])('combines the entrypoint and the command with %j', (spec, command) => {
  const config = { Entrypoint: ['entry'], Cmd: ['$(A)'], Env: ['B=image'] };
  expect(plan(config, { ...spec, env: [{ name: 'A', value: 'pod' }] }).command).toEqual(command);
});

it('rejects a container for which nothing names a program', () => {
  expect(() => plan({ Cmd: [] })).toThrow('no command specified');
});

it("lets the spec override the image's variables and working directory", () => {
  const config = { Env: ['PATH=/app', 'A=image', 'B=x=y', 'broken'], WorkingDir: '/app' };
  expect(plan(config).folder).toBe('/app');
  const { env, folder } = plan(config, { env: [{ name: 'A', value: 'pod' }], workingDir: '/tmp' });
  expect(env).toEqual({ PATH: '/app', A: 'pod', B: 'x=y', HOME: '/root', HOSTNAME: 'web' });
  expect(folder).toBe('/tmp');
});

it.each(['SIGQUIT', 'quit', '3'])('understands the stop signal %s', (StopSignal) => {
  expect(plan({ StopSignal }).stopSignal).toBe(constants.signals.SIGQUIT);
});

it.each([
  ['SIGRTMIN+3', 37],
  ['rtmin', 34],
  ['SIGRTMAX-1', 63],
])('understands the real-time signal %s', (StopSignal, number) => {
  expect(plan({ StopSignal }).stopSignal).toBe(number);
});

it.each([
  [{}, ['CHOWN', 'SETGID', 'SETUID']],
  [{ capabilities: { drop: ['ALL'] } }, []],
  [{ capabilities: { drop: ['all'], add: ['chown', 'NET_BIND_SERVICE'] } }, ['CHOWN']],
  [{ capabilities: { drop: ['CHOWN', 'NET_RAW'] } }, ['SETGID', 'SETUID']],
  [{ capabilities: { drop: ['ALL'] }, privileged: true }, ['CHOWN', 'SETGID', 'SETUID']],
  [{ capabilities: { add: ['CHOWN'] }, runAsUser: 1000 }, []],
])('fakes only the capabilities that a real container has with %j', (securityContext, names) => {
  expect(plan({}, { securityContext }).fakedCapabilities).toEqual(names);
});

it('serves the ports that the image exposes or the spec declares', () => {
  const config = { ...emptyConfig, ExposedPorts: ['80', '443/tcp', '53/udp', '99999/tcp', 'x'] };
  const container = { name: 'app', ports: [{ containerPort: 8080 }] };
  const { ports } = createLoadedImage({ config } as never, { container } as never, {} as never);
  expect(ports).toEqual({ tcp: [80, 443, 8080], udp: [53], wildcard: [] });
});

describe('the user', () => {
  it.each([
    ['', {}, 0, 0],
    ['postgres', {}, 999, 998],
    ['999', {}, 999, 998],
    ['postgres:staff', {}, 999, 50],
    ['65532:65532', {}, 65532, 65532],
    ['postgres:staff', { runAsUser: 1000 }, 1000, 0],
    ['postgres', { runAsGroup: 7 }, 999, 7],
    ['postgres', { runAsUser: 0 }, 0, 0],
    ['postgres', { runAsGroup: 0 }, 999, 0],
  ])('for USER %j with %j is %d:%d', (User, securityContext, uid, gid) => {
    const { user, fakedCapabilities } = plan({ User }, { securityContext });
    expect([user, fakedCapabilities.length > 0]).toEqual([{ uid, gid }, uid === 0]);
  });

  it.each([
    ['postgres', 1000, true],
    ['postgres', 999, false],
    ['postgres', 0, false],
    ['999', 1000, false],
    ['root', 1000, false],
    ['', 1000, false],
  ])('for USER %j with runAsUser %d gets a notice: %s', (User, runAsUser, hasNotice) => {
    const { notice = '' } = plan({ User }, { securityContext: { runAsUser } });
    expect(notice.includes(`uid 1000, but the image's user is "postgres" (uid 999)`)).toBe(
      hasNotice,
    );
    expect(notice !== '').toBe(hasNotice);
  });

  it('must be one that the image knows', () => {
    expect(() => plan({ User: 'ada' })).toThrow('the image has no user "ada"');
    expect(() => plan({ User: 'root:wheel' })).toThrow('the image has no group "wheel"');
  });

  it("isn't looked up in this computer's files", () => {
    const root = createRoot({});
    symlinkSync(join(createRoot(accounts), 'etc'), join(root, 'etc'));
    expect(() => plan({ User: 'postgres' }, {}, root)).toThrow('no user "postgres"');
  });

  const withScript = (line: string) =>
    createRoot({ ...accounts, '/usr/local/bin/entry.sh': `#!/bin/sh\n${line}\n` });

  it.each([
    'exec gosu postgres "$BASH_SOURCE" "$@"',
    'exec su-exec "postgres:postgres" "$0" "$@"',
    'SETPRIV="/bin/setpriv --reuid postgres --regid postgres"',
    'exec setpriv --reuid=999 --clear-groups -- "$0" "$@"',
  ])('is the one that the entrypoint switches to with: %s', (line) => {
    const { user, env, notice, fakedCapabilities } = plan(
      { Entrypoint: ['entry.sh'] },
      {},
      withScript(line),
    );
    expect([user, env.HOME, fakedCapabilities.length > 0]).toEqual([
      { uid: 999, gid: 998 },
      '/var/lib/postgresql',
      true,
    ]);
    expect(notice).toContain('(uid 999) from the start, because entry.sh switches to that user');
  });

  it.each([
    [['tini', '--', 'entry.sh']],
    [['sh', '-c', 'sleep 1; exec /usr/local/bin/entry.sh db']],
  ])('is found behind %j', (command) => {
    expect(plan({}, { command }, withScript('gosu postgres')).user!.uid).toBe(999);
  });

  it('is guessed for each command, so exec is root unless it switches too', () => {
    const { getIdentity } = plan({ Entrypoint: ['entry.sh'] }, {}, withScript('gosu postgres'));
    expect(getIdentity(['su', '-', 'postgres'])).toMatchObject({
      user: { uid: 0, gid: 0 },
      env: { HOME: '/root' },
    });
    expect(getIdentity(['gosu', 'postgres', 'pg_ctl', 'stop']).user.uid).toBe(999);
  });

  it.each([
    ['a comment', '# exec gosu postgres', {}],
    ['a variable', 'exec gosu "$APP_USER" "$0"', {}],
    ['an unknown user', 'gosu nobody true', {}],
    ['runAsUser', 'exec gosu postgres "$0"', { runAsUser: 0 }],
    ['dropped capabilities', 'exec gosu postgres "$0"', { capabilities: { drop: ['ALL'] } }],
  ])("isn't guessed with %s", (_, line, securityContext) => {
    const { user, notice } = plan(
      { Entrypoint: ['entry.sh'] },
      { securityContext },
      withScript(line),
    );
    expect([user!.uid, notice]).toEqual([0, undefined]);
  });
});
