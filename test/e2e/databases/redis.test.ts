import { expect, it } from 'vitest';
import { describeImage, printed } from './database-pods.ts';

const probe = 'redis-cli ping';

describeImage('redis:7', 'redis-server', (pods) => {
  const callService = (...args: string[]) =>
    pods.complete({ args: ['redis-cli', '--no-auth-warning', ...args] });

  it('takes flags, checks the password and keeps its data in /data', async () => {
    const options = {
      args: ['redis-server', '--appendonly', 'yes', '--requirepass', '/a b'],
      volume: '/data',
    };
    const first = await pods.serve(options, probe);
    expect((await callService('-h', 'db', 'get', 'k')).output).toContain('NOAUTH');
    expect(await callService('-h', 'db', '-a', '/a b', 'set', 'k', '-hi')).toEqual(printed('OK\n'));
    expect(await callService('-u', 'redis://default:%2Fa%20b@db:6379/0', 'get', 'k')).toEqual(
      printed('-hi\n'),
    );
    expect(await pods.stop(first, 60)).toBe(0);
    const second = await pods.serve(options, probe);
    expect(await pods.exec(second, 'REDISCLI_AUTH="/a b" redis-cli get k')).toEqual(
      printed('-hi\n'),
    );
  });

  it.each([
    { args: ['/conf/redis.conf'] },
    { command: ['redis-server', '/conf/redis.conf'] },
    { image: 'valkey/valkey', args: ['valkey-server', '/conf/redis.conf'] },
  ])('reads a config file and accepts other Pods with %j', async (container) => {
    await pods.serve({ ...container, files: { '/conf/redis.conf': 'maxmemory 2mb\n' } }, probe);
    expect(await callService('-h', 'db', 'config', 'get', 'maxmemory')).toEqual(
      printed('maxmemory\n2097152\n'),
    );
  });

  it("replicates to the guestbook's follower, which has its own directory", async () => {
    const leader = await pods.serve({ args: ['--repl-diskless-sync-delay', '0'] }, probe);
    const follower = await pods.serve({ image: 'gb-redis-follower' }, probe);
    await pods.exec(leader, 'redis-cli set k v');
    await expect.poll(() => pods.exec(follower, 'redis-cli get k')).toEqual(printed('v\n'));
    expect(await pods.exec(follower, 'redis-cli config get dir')).toEqual(
      printed(`dir\n${pods.locate(follower, '/data')}\n`),
    );
    expect((await pods.exec(leader, 'redis-cli config get bind')).output).toBe(
      pods.isolated ? 'bind\n* -::*\n' : 'bind\n127.0.0.1\n',
    );
  });
});
