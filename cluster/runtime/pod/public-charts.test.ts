import { afterEach, beforeEach, expect, it } from 'vitest';
import { inBothWorlds } from '../testing/both-worlds.ts';
import { TestMachine } from '../testing/test-machine.ts';

inBothWorlds((walls) => {
  let computer: TestMachine;
  beforeEach(() => {
    computer = new TestMachine({ walls });
  });
  afterEach(() => computer.close());

  it('podinfo starts by its name, follows its flags, and podcli checks it', async () => {
    const command = ['./podinfo', '--port=9000', '--port-metrics=9001', '--unready', '--h2c'];
    const env = [{ name: 'PODINFO_UI_MESSAGE', value: 'say "hi"' }];
    const uid = computer.run({ image: 'ghcr.io/stefanprodan/podinfo:6.7.1', command, env });
    await computer.hear('started');
    expect(await computer.get(uid, 9000, '/api/info')).toContain('"message": "say \\"hi\\""');
    expect(await computer.get(uid, 9001, '/metrics')).toMatch(
      /200 OK.*version=0\.0\.4.*\n# HELP (\w+) [^\n]+\n# TYPE \1 gauge\n\1 \d+\n/s,
    );
    await expect.poll(() => computer.log(uid)).toContain('ignores --h2c.');
    const script =
      'for page in healthz readyz; do podcli check http localhost:9000/$page >/dev/null 2>&1; echo $?; done';
    const checker = { name: 'check', image: 'podinfo', command: ['sh', '-c', script] };
    computer.start(uid, checker, { restartCount: 1 });
    await computer.hear('ended', `${uid}-1`);
    expect(await computer.log(uid, {}, 'check')).toBe('0\n1\n');
  });

  it.each(['nginx', 'apache'])("Bitnami's %s has its library and its port", async (name) => {
    const image = `docker.io/bitnamilegacy/${name}`;
    const args = ['-ec', '. /opt/bitnami/scripts/libfs.sh; is_dir_empty /opt/bitnami/logs'];
    computer.run({ image, command: ['sh'], args });
    expect(await computer.hear('ended')).toMatchObject({ exitCode: 0 });
    const env = [{ name: `${name.toUpperCase()}_HTTP_PORT_NUMBER`, value: '8081' }];
    const uid = computer.run({ image, env });
    await computer.hear('started', `${uid}-0`);
    expect(await computer.get(uid, 8081)).toContain('200 OK');
  });

  it('a container that needs a file of the real image is told why it is missing', async () => {
    computer.run({ image: 'bitnami/redis', args: ['-c', '/opt/bitnami/scripts/start.sh'] });
    const { message } = await computer.hear('no-image');
    expect(message).toContain("needs /opt/bitnami/scripts/start.sh. This cluster doesn't pull");
    computer.run({ image: 'httpd', command: ['/no-entrypoint.sh'] });
    expect((await computer.hear('ended')).message).toContain('doesn\'t pull "httpd"');
  });

  it('nginx -t says what it ignores and what is wrong', async () => {
    const files = [
      { path: '/etc/nginx/conf.d/a.conf', text: 'server { gzip on; }' },
      { path: '/b.conf', text: 'evnts {}' },
    ];
    const command = [
      'sh',
      '-c',
      'PATH="$POD_FILES/opt/image"; exec 2>&1; nginx -t && nginx -t -c /b.conf',
    ];
    const uid = computer.run({ image: 'nginx', command }, { files });
    expect(await computer.hear('ended')).toMatchObject({ exitCode: 1 });
    expect(await computer.log(uid)).toMatch(
      /ignores "gzip" in .*a.conf:1\n.*successful\n.*unknown directive "evnts"/,
    );
  });

  it('a container has the name of its Pod in /etc/hostname', async () => {
    const command = ['sh', '-c', 'cat "$POD_FILES/etc/hostname"'];
    const uid = computer.run({ command }, {}, { hostname: 'db-0' });
    await computer.hear('ended');
    expect(await computer.log(uid)).toBe('db-0\n');
  });
});
