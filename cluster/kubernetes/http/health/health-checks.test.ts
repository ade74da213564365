import { expect, it } from 'vitest';
import { handleHealthCheck } from './health-checks.ts';

const get = (url: string, ...memberProblems: string[]) =>
  handleHealthCheck(url, () =>
    Object.fromEntries(memberProblems.map((problem, index) => [`etcd-${index}`, problem])),
  );

it('lists the individual checks only in verbose mode', () => {
  expect(get('/livez', '')?.body).toBe('ok');
  expect(get('/livez?verbose', '')?.body).toBe(
    '[+]ping ok\n[+]log ok\n[+]etcd ok\nlivez check passed\n',
  );
  expect(get('/readyz/etcd', '')?.body).toBe('ok');
  expect(get('/readyz/tea', '')).toBeUndefined();
});

it('fails while etcd has no quorum, unless the etcd check is excluded', () => {
  expect(get('/healthz', '', '', 'stopped')?.status).toBe(200);
  expect(get('/healthz', '', 'stopped', 'stopped')).toMatchObject({
    status: 500,
    body: expect.stringContaining('[-]etcd failed'),
  });
  expect(get('/healthz?exclude=etcd', 'stopped')?.body).toBe('ok');
});
