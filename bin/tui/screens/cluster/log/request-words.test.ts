import { expect, it } from 'vitest';
import { explainRequest } from './explain-request.ts';
import { type AnsweredRequest, isRoutine } from './read-request.ts';
import { askerOf, requestWords } from './request-words.ts';

const ask = (what: string, more: Partial<AnsweredRequest> = {}): AnsweredRequest => ({
  at: 0,
  kind: 'request',
  who: 'scheduler',
  what,
  status: 200,
  own: false,
  ...more,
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
])('%s reads as: %s', (what, words) => {
  expect(requestWords(ask(what))).toBe(words);
});

it('you do something, and your code is called yours', () => {
  expect(requestWords(ask('create deployments web', { who: 'you' }))).toBe('create Deployment web');
  const kubelet = { who: 'node-1', part: 'kubelet/compute-pod-actions', own: true };
  expect(askerOf(ask('patch pods/status web-1', kubelet))).toBe('your kubelet on node-1');
  expect(askerOf(ask('list pods'))).toBe('scheduler');
});

it('what components read is routine, what people read is not', () => {
  expect(isRoutine(ask('list pods', { part: 'scheduler/scheduling-cycle' }))).toBe(true);
  expect(isRoutine(ask('list pods', { who: 'you' }))).toBe(false);
});

it('a refusal says why', () => {
  expect(explainRequest(ask('create pods web-1', { status: 403 }))).toBe(
    'Rejected with 403. No role allows this request.',
  );
});
