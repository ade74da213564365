// The marking page's client for the HTTP API of `class mark`.
import type { SaveResult } from '../apply-mark-request.ts';
import type { MarkRequest } from '../mark-request.ts';
import type { ClassView, WorkView } from '../marking-view.ts';

/** A change to the submission on screen, such as points or a comment. */
export type Decision = MarkRequest extends infer Each
  ? Each extends MarkRequest
    ? Omit<Each, 'learner' | 'exercise'>
    : never
  : never;

/** Saves a decision. Resolves to an Error if the server rejects it or doesn't respond. */
export type SaveDecision = (decision: Decision) => Promise<SaveResult | Error>;

/** How long typing must pause before it's autosaved, since the page can be closed at any time. */
export const autosaveDelayMs = 700;

/** The access key, which is only available from the page's URL. */
const accessKey = location.hash.slice(1);

async function request(path: string, options: RequestInit = {}): Promise<Response> {
  return fetch(path, { ...options, headers: { 'x-course-key': accessKey } }).catch((cause) => {
    throw new Error("`class mark` isn't responding. Is it still running?", { cause });
  });
}

async function parseResponse<Result>(response: Response): Promise<Result> {
  const body = await response.json();
  if (response.ok || response.status === 409) return body;
  throw new Error(body.problem);
}

export async function fetchClass(): Promise<ClassView> {
  return parseResponse(await request('/class'));
}

export async function fetchVersion(): Promise<number> {
  return (await parseResponse<{ version: number }>(await request('/version'))).version;
}

export async function fetchWork(learner: string, exercise: string): Promise<WorkView> {
  return parseResponse(await request(`/work?${new URLSearchParams({ learner, exercise })}`));
}

/** Saves a decision. The request completes even if the page is closed right away. */
export async function sendMark(mark: MarkRequest): Promise<SaveResult> {
  const response = await request('/mark', {
    method: 'POST',
    body: JSON.stringify(mark),
    keepalive: true,
  });
  return { saved: response.status !== 409, work: await parseResponse(response) };
}
