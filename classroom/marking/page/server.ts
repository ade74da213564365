import type { Mark } from '../mark-work.ts';
import type { ClassView, WorkView } from '../marking-view.ts';

/** A decision about the work that is shown. */
export type Decision = Mark extends infer Each
  ? Each extends Mark
    ? Omit<Each, 'learner' | 'exercise'>
    : never
  : never;

/** `kept` is false if somebody else has changed the same meanwhile. */
export interface Answer {
  readonly kept: boolean;
  readonly work: WorkView;
}

/** Keeps a decision. Resolves with an Error where the command refuses it, or does not answer. */
export type Decide = (decision: Decision) => Promise<Answer | Error>;

/** After such a pause, what was typed until then is kept: a page can be closed at any moment. */
export const pauseMs = 700;

/** The key that only the address of this page tells. */
const key = location.hash.slice(1);

async function ask(path: string, options: RequestInit = {}): Promise<Response> {
  return fetch(path, { ...options, headers: { 'x-course-key': key } }).catch((cause) => {
    throw new Error("`class mark` isn't responding. Is it still running?", { cause });
  });
}

async function read<Result>(response: Response): Promise<Result> {
  const answer = await response.json();
  if (response.ok || response.status === 409) return answer;
  throw new Error(answer.problem);
}

export async function fetchClass(): Promise<ClassView> {
  return read(await ask('/class'));
}

export async function fetchVersion(): Promise<number> {
  return (await read<{ version: number }>(await ask('/version'))).version;
}

export async function fetchWork(learner: string, exercise: string): Promise<WorkView> {
  return read(await ask(`/work?${new URLSearchParams({ learner, exercise })}`));
}

/** Keeps a decision, also if the page is closed right after. */
export async function sendMark(mark: Mark): Promise<Answer> {
  const response = await ask('/mark', {
    method: 'POST',
    body: JSON.stringify(mark),
    keepalive: true,
  });
  return { kept: response.status !== 409, work: await read(response) };
}
