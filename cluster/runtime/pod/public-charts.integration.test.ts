import { afterEach, beforeEach, expect, it } from 'vitest';
import { describeBothModes } from '../testing/isolation-modes.ts';
import { TestMachine } from '../testing/test-machine.ts';

describeBothModes((isolated) => {
  let harness: TestMachine;
  beforeEach(() => {
    harness = new TestMachine({ isolated });
  });
  afterEach(() => harness.close());

  it('podinfo starts by its command name, honors its flags and works with podcli', async () => {
    const command = ['./podinfo', '--port=9000', '--port-metrics=9001', '--unready', '--h2c'];
    const env = [{ name: 'PODINFO_UI_MESSAGE', value: 'say "hi"' }];
    const uid = harness.run({ image: 'ghcr.io/stefanprodan/podinfo:6.7.1', command, env });
    await harness.waitForEvent('started');
    expect(await harness.get(uid, 9000, '/api/info')).toContain('"message": "say \\"hi\\""');
    expect(await harness.get(uid, 9001, '/metrics')).toMatch(
      /200 OK.*version=0\.0\.4.*\n# HELP (\w+) [^\n]+\n# TYPE \1 gauge\n\1 \d+\n/s,
    );
    await expect.poll(() => harness.log(uid)).toContain('ignores --h2c.');
    const script =
      'for page in healthz readyz; do podcli check http localhost:9000/$page >/dev/null 2>&1; echo $?; done';
    const checker = { name: 'check', image: 'podinfo', command: ['sh', '-c', script] };
    harness.start(uid, checker, { restartCount: 1 });
    await harness.waitForEvent('ended', `${uid}-1`);
    expect(await harness.log(uid, {}, 'check')).toBe('0\n1\n');
  });

  it.each(['nginx', 'apache'])(
    "Bitnami's %s image has its script library and configurable port",
    async (name) => {
      const image = `docker.io/bitnamilegacy/${name}`;
      const args = ['-ec', '. /opt/bitnami/scripts/libfs.sh; is_dir_empty /opt/bitnami/logs'];
      harness.run({ image, command: ['sh'], args });
      expect(await harness.waitForEvent('ended')).toMatchObject({ exitCode: 0 });
      const env = [{ name: `${name.toUpperCase()}_HTTP_PORT_NUMBER`, value: '8081' }];
      const uid = harness.run({ image, env });
      await harness.waitForEvent('started', `${uid}-0`);
      expect(await harness.get(uid, 8081)).toContain('200 OK');
    },
  );

  it('explains that a file from the real image is missing from its substitute', async () => {
    harness.run({ image: 'bitnami/redis', args: ['-c', '/opt/bitnami/scripts/start.sh'] });
    const { message } = await harness.waitForEvent('no-image');
    expect(message).toContain(
      'needs /opt/bitnami/scripts/start.sh. Use a manifest for the official',
    );
    harness.run({ image: 'httpd', command: ['/no-entrypoint.sh'] });
    expect((await harness.waitForEvent('ended')).message).toContain(
      'run `npx course cluster load httpd`',
    );
  });

  it('nginx -t reports ignored and invalid directives', async () => {
    const files = [
      { path: '/etc/nginx/conf.d/a.conf', text: 'server { gzip on; }' },
      { path: '/b.conf', text: 'evnts {}' },
    ];
    const command = ['sh', '-c', 'exec 2>&1; nginx -t && nginx -t -c /b.conf'];
    const uid = harness.run({ image: 'nginx', command }, { files });
    expect(await harness.waitForEvent('ended')).toMatchObject({ exitCode: 1 });
    expect(await harness.log(uid)).toMatch(
      /ignores "gzip" in .*a.conf:1\n.*successful\n.*unknown directive "evnts"/,
    );
  });

  it("writes the Pod's hostname to /etc/hostname", async () => {
    const command = ['sh', '-c', 'cat "$POD_FILES/etc/hostname"'];
    const uid = harness.run({ command }, {}, { hostname: 'db-0' });
    await harness.waitForEvent('ended');
    expect(await harness.log(uid)).toBe('db-0\n');
  });
});
