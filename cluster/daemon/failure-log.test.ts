import { expect, it } from 'vitest';
import { FailureLog } from './failure-log.ts';

const recordError = (error: string, request: string) =>
  new FailureLog().record({ at: 0, component: 'log collector', error, request }, undefined);

it("includes the request in the message, unless it is an add-on's query", () => {
  expect(recordError('Error: no', 'GET /api/v1/pods')).toBe('Error: no (GET /api/v1/pods)');
  expect(recordError('Error: no', 'a question: {"logs":[]}')).toBe('Error: no');
  expect(recordError('CoreLost: it does not end', 'a question: {"logs":[')).toBe('it does not end');
});
