import { expect, it } from 'vitest';
import { explainRequest } from './explain-request.ts';
import { formatRequest, formatSender } from './format-request.ts';
import { isRoutine, type LoggedRequest } from './parse-request.ts';

const request = (what: string, overrides: Partial<LoggedRequest> = {}): LoggedRequest => ({
  at: 0,
  kind: 'request',
  who: 'scheduler',
  what,
  status: 200,
  own: false,
  ...overrides,
});

it.each([
  ['create pods web-1', 'creates Pod web-1'],
  ['create pods/binding web-1', 'binds Pod web-1'],
  ['patch pods/status web-1', 'reports on Pod web-1'],
  ['update deployments/scale web', 'scales Deployment web'],
  ['watch endpointslices', 'watches EndpointSlices'],
  ['list networkpolicies', 'lists NetworkPolicies'],
  ['list endpoints', 'lists Endpoints'],
  ['get widgets blue', 'reads widgets blue'],
  ['update websites.course.example/status menu', 'reports on Website menu'],
])('formats "%s" as "%s"', (what, expected) => {
  expect(formatRequest(request(what))).toBe(expected);
});

it('uses the base verb for the learner\'s requests and "your" for their code', () => {
  expect(formatRequest(request('create deployments web', { who: 'you' }))).toBe(
    'create Deployment web',
  );
  const kubelet = { who: 'node-1', part: 'kubelet/compute-pod-actions', own: true };
  expect(formatSender(request('patch pods/status web-1', kubelet))).toBe('your kubelet on node-1');
  expect(formatSender(request('list pods'))).toBe('scheduler');
});

it('treats reads by components as routine, but not reads by users', () => {
  expect(isRoutine(request('list pods', { part: 'scheduler/scheduling-cycle' }))).toBe(true);
  expect(isRoutine(request('list pods', { who: 'you' }))).toBe(false);
});

it('explains why a request was rejected', () => {
  expect(explainRequest(request('create pods web-1', { status: 403 }))).toBe(
    'Rejected with 403. No role allows this request.',
  );
});
