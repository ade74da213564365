import { type Grader, openGrader, type ResultRecord } from '../../../grader/index.ts';
import { importWatcher, learnerFile, traceTest } from '../../../learner/index.ts';
import type { EarlyFailureCallback, GraderPort } from '../../tui/ports.ts';
import { createTypeCheck, withTypeErrors } from '../grade-exercise.ts';
import type { LearnerDesk } from './learner-desk.ts';

/** A grader port that has to be closed at the end. */
export interface ClosableGraderPort extends GraderPort {
  close(): Promise<void>;
}

/** Grades for the screens. The grader is loaded when it is first needed and stays warm. */
export function graderPort(desk: LearnerDesk): ClosableGraderPort {
  let opened: Promise<Grader> | undefined;
  const grader = () => {
    opened ??= openGrader();
    return opened;
  };
  const grade = async (id: string, signal: AbortSignal, onEarly?: EarlyFailureCallback) =>
    (await grader()).grade({ exercise: desk.exercise(id), root: desk.path, signal, onEarly });

  return {
    gradeNow: async (id, signal, onEarly) => withTypes(id, await grade(id, signal, onEarly)),
    watch: (id, listener) => {
      const path = learnerFile(desk.sessionNow.workspace, desk.exercise(id));
      const work = {
        grade: (signal: AbortSignal, onEarly: EarlyFailureCallback) => grade(id, signal, onEarly),
        withTypeErrors: (record: ResultRecord) => withTypes(id, record),
      };
      return startOnceLoaded(
        importWatcher(),
        ({ watchGrading }) => watchGrading(path, work, { ...listener, typed: listener.graded }),
        listener.failed,
      );
    },
    trace: async (exercise, test) => {
      const request = { exercise: desk.exercise(exercise), root: desk.path, test };
      const found = await traceTest(await grader(), request);
      return 'steps' in found ? found : null;
    },
    // One that could not be opened was told of when it was needed.
    close: async () => (await opened?.catch(() => undefined))?.close(),
  };

  async function withTypes(id: string, record: ResultRecord): Promise<ResultRecord> {
    return withTypeErrors(record, createTypeCheck(desk.sessionNow, desk.exercise(id)));
  }
}

/** Starts a watch once its code is there; the answer stops it, also before it began. */
function startOnceLoaded<Code>(
  code: Promise<Code>,
  start: (code: Code) => { stop(): Promise<void> },
  failed: (error: Error) => void,
): () => void {
  const stopping = new AbortController();
  const waitAndStart = async () => {
    const loaded = await code;
    if (stopping.signal.aborted) return;
    const watch = start(loaded);
    stopping.signal.addEventListener('abort', () => void watch.stop());
  };
  waitAndStart().catch(failed);
  return () => stopping.abort();
}
