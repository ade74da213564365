import { expect, it } from 'vitest';
import { FailureLog } from './failure-log.ts';

const recordError = (error: string, request: string) =>
  new FailureLog().record({ at: 0, component: 'log collector', error, request }, undefined);

it("includes the request in the message, unless it is an add-on's query", () => {
  expect(recordError('Error: no', 'GET /api/v1/pods')).toBe('Error: no (GET /api/v1/pods)');
  expect(recordError('Error: no', 'a question: {"logs":[]}')).toBe('Error: no');
  expect(recordError('CoreLost: it does not end', 'a question: {"logs":[')).toBe('it does not end');
});

it("keeps a component's last error, however often another component fails", () => {
  const log = new FailureLog();
  const fail = (component: string, error: string) =>
    log.record({ at: 0, component, error }, undefined);
  fail('scheduler', 'Error: first');
  fail('scheduler', 'Error: second');
  for (let count = 0; count < 150; count++) fail('kube-proxy', 'Error: again');
  expect(log.lastOf('scheduler')?.message).toBe('Error: second');
  expect([log.countOf('scheduler'), log.countOf('kube-proxy')]).toEqual([2, 150]);
  log.clear('scheduler');
  expect([log.lastOf('scheduler'), log.countOf('scheduler')]).toEqual([undefined, 0]);
});
