import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { CourseClass } from '../class.ts';
import { MarkingServer } from './marking-server.ts';
import { getClassView, getWorkView } from './marking-view.ts';

const database = join(import.meta.dirname, '../../store/testing/class-of-december.db.gz');
const out = mkdtempSync(join(tmpdir(), 'marking '));
const exercise = 'scheduler/taints-tolerations';
let course: CourseClass;
let marking: MarkingServer;

beforeAll(async () => {
  writeFileSync(join(out, 'class.db'), gunzipSync(readFileSync(database)));
  course = await CourseClass.open(out, readCatalog(courseRoot));
  marking = await MarkingServer.open(course, 0);
});
afterAll(async () => {
  await marking.close();
  await course.close();
  rmSync(out, { recursive: true });
});

const key = () => marking.address.split('#')[1]!;

/** Sends a raw HTTP request with arbitrary headers. */
function sendRequest(
  path: string,
  headers: Record<string, string>,
  mark?: object | string,
): Promise<{ status: number; body: string }> {
  const { port } = new URL(marking.address);
  const method = mark ? 'POST' : 'GET';
  return new Promise((resolve, reject) => {
    const clientRequest = request(
      { port, host: '127.0.0.1', path, headers, method },
      async (response) => {
        let body = '';
        for await (const part of response) body += part;
        resolve({ status: response.statusCode!, body });
      },
    );
    clientRequest.on('error', reject).end(typeof mark === 'object' ? JSON.stringify(mark) : mark);
  });
}

it('serves no class data without the key, or under another host name', async () => {
  const page = await sendRequest('/', {});
  expect(page.status).toBe(200);
  for (const text of ['ada', 'Ada', key()]) expect(page.body).not.toContain(`"${text}`);
  for (const headers of [{}, { 'x-course-key': 'x' }, { 'x-course-key': `${key()}x` }])
    expect(await sendRequest('/class', headers as Record<string, string>)).toMatchObject({
      status: 403,
    });
  const foreignHost = { 'x-course-key': key(), host: 'evil.example' };
  expect(await sendRequest('/class', foreignHost)).toMatchObject({ status: 403 });
  expect(await sendRequest('/class', { 'x-course-key': key() })).toMatchObject({ status: 200 });
});

it('accepts points based on the current value, and rejects a stale update with 409', async () => {
  const mark = { do: 'points', learner: 'ada', exercise, group: null, points: 9, reason: 'r' };
  const send = (was: number | null, points = 9) =>
    sendRequest('/mark', { 'x-course-key': key() }, { ...mark, was, points });
  expect(await send(null)).toMatchObject({ status: 200 });
  const stale = await send(null, 3);
  expect(stale.status).toBe(409);
  expect(JSON.parse(stale.body)).toMatchObject({ override: { points: 9 } });
  expect(await send(9, 3)).toMatchObject({ status: 200 });
  const { overrides } = { overrides: await course.store.data.adjustments.list('overrides') };
  expect(overrides.map(({ points }) => points).slice(-2)).toEqual([9, 3]);
});

it('accepts the rest of a comment while its first part is still unacknowledged', async () => {
  // The fixture database doesn't include the submitted files.
  vi.spyOn(course, 'readSubmittedFile').mockResolvedValue('let taints;\n');
  const mark = { do: 'comment', learner: 'ada', exercise, line: 1, was: null };
  const send = async (fields: object) =>
    (await sendRequest('/mark', { 'x-course-key': key() }, { ...mark, ...fields })).status;
  expect(await send({ text: 'Half' })).toBe(200);
  expect(await send({ text: 'Half a sentence', sent: 'Half' })).toBe(200);
  expect(await send({ text: 'Of somebody else', sent: 'Half' })).toBe(409);
});

it('responds with 400 and the reason for an invalid change', async () => {
  const headers = { 'x-course-key': key() };
  const unknownLearner = {
    do: 'excuse',
    learner: 'nobody',
    exercise,
    excused: true,
    reason: '',
    was: false,
  };
  const response = await sendRequest('/mark', headers, unknownLearner);
  expect([response.status, response.body]).toEqual([400, expect.stringContaining('no student')]);
  expect(await sendRequest('/mark', headers, { do: 'delete' })).toMatchObject({ status: 400 });
});

it('rejects cross-origin requests, even with the key', async () => {
  const { origin } = new URL(marking.address);
  const getStatusFrom = async (origin: string) =>
    (await sendRequest('/class', { 'x-course-key': key(), origin })).status;
  for (const other of ['https://other.example', 'null', 'http://127.0.0.1:1', `${origin}.example`])
    expect(await getStatusFrom(other), other).toBe(403);
  expect(await getStatusFrom(origin)).toBe(200);
});

it('responds to a malformed request with 400 and keeps running', async () => {
  for (const body of ['{"do":', 'null', '[]', ' '])
    expect(await sendRequest('/mark', { 'x-course-key': key() }, body), body).toMatchObject({
      status: 400,
    });
  expect(await sendRequest('//', {})).toMatchObject({ status: 400 });
});

it('has written the feedback by the time it confirms a change', async () => {
  const mark = { do: 'overall', learner: 'ada', exercise, text: 'Well argued', was: null };
  await sendRequest('/mark', { 'x-course-key': key() }, mark);
  expect(readFileSync(join(out, 'feedback/ada.md'), 'utf8')).toContain('Well argued');
});

it('flags students who have the same name', async () => {
  const { data } = course.store;
  const names = ['Wei Zhang', 'Zhang, Wei', 'Wei Li'];
  const learners = (await data.learners()).map((one, i) => ({
    ...one,
    name: names[i] ?? one.name,
  }));
  const spy = vi.spyOn(data, 'learners').mockResolvedValue(learners);
  onTestFinished(() => spy.mockRestore());
  const flagged = (await getClassView(course)).learners.filter((one) => one.hasNamesake);
  expect(flagged.map(({ name }) => name)).toEqual(names.slice(0, 2));
});

it('explains why work has no grade', async () => {
  const work = await getWorkView(course, 'cleo', exercise);
  expect(work).toMatchObject({ isDecided: false, status: 'could not be graded' });
  expect(work.causes).toEqual([expect.stringMatching(/^The upload couldn't be read: \w/)]);
});

it('shows a student as marked once all their work is, until they upload again', async () => {
  const readRow = async () => (await course.gradebook()).rows.find((r) => r.learner.id === 'ada')!;
  const send = async (exercise: string, was: string) => {
    const mark = { do: 'marked', learner: 'ada', exercise, marked: true, was };
    return (await sendRequest('/mark', { 'x-course-key': key() }, mark)).status;
  };
  expect(await send(exercise, 'an earlier upload')).toBe(409);
  for (const { exercise, status } of (await readRow()).cells) {
    if (status === 'not-submitted') continue;
    expect((await readRow()).marked).toBeUndefined();
    expect(await send(exercise, (await getWorkView(course, 'ada', exercise)).upload)).toBe(200);
  }
  expect((await readRow()).marked).toBe(true);
  const { data } = course.store;
  const learners = (await data.learners()).map((learner) => ({
    ...learner,
    tree: `new ${learner.tree}`,
  }));
  await data.enroll(learners, await data.works());
  expect((await readRow()).marked).toBeUndefined();
});
