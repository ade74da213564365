import { type Grader, openGrader, type ResultRecord } from '../../grader/index.ts';
import {
  checkWorkspaceExists,
  findRisks,
  gradeFiles,
  importWatcher,
  installIfNew,
  learnerFile,
  refreshStatus,
  type StatusScope,
  traceTest,
  watchWorkspace,
} from '../../learner/index.ts';
import { withDiagnostics } from '../exercise/diagnostics.ts';
import type { LearnerContext } from './learner-context.ts';
import { planTarget } from './plan-target.ts';
import type { EarlyFailureCallback, GraderPort } from './ports.ts';

/** A grader port that must be closed when the UI exits. */
export interface ClosableGraderPort extends GraderPort {
  close(): Promise<void>;
}

/** Grades exercises for a front end. The grader is opened on first use and stays warm. */
export function createGraderPort(context: LearnerContext): ClosableGraderPort {
  let opened: Promise<Grader> | undefined;
  const grader = () => {
    opened ??= openGrader();
    return opened;
  };
  const grade = async (
    id: string,
    signal: AbortSignal,
    onEarly?: EarlyFailureCallback,
    trigger?: 'watch',
  ) =>
    gradeFiles(
      await grader(),
      context.requiredSession.workspace,
      {
        exercise: context.exercise(id),
        signal,
        onEarly,
      },
      trigger,
    );
  /** The exercise that's open, whose status its watcher keeps current. */
  let watched: string | undefined;
  const getUnwatched = (): StatusScope | null => {
    const { session } = context;
    return session && { ...session, catalog: session.catalog.filter(({ id }) => id !== watched) };
  };

  return {
    gradeNow: async (id, signal, onEarly) =>
      withTypes(id, await grade(id, signal, onEarly), signal),
    watch: (id, listener) => {
      installIfNew(context.requiredSession.workspace, context.exercise(id));
      const path = learnerFile(context.requiredSession.workspace, context.exercise(id));
      const work = {
        grade: (signal: AbortSignal, onEarly: EarlyFailureCallback) =>
          grade(id, signal, onEarly, 'watch'),
        withTypeErrors: (record: ResultRecord, signal: AbortSignal) =>
          withTypes(id, record, signal),
      };
      watched = id;
      const stop = startOnceLoaded(
        importWatcher(),
        ({ watchGrading }) => watchGrading(path, work, { ...listener, typed: listener.graded }),
        listener.failed,
      );
      return () => {
        watched = undefined;
        stop();
      };
    },
    refreshStatus: async (onRegrade) => {
      const scope = getUnwatched();
      if (!scope) return;
      checkWorkspaceExists(context.path);
      await refreshStatus(scope, grader, onRegrade);
    },
    reviewReset: async (id, target) => {
      const replacement = planTarget(context, id, target);
      const scope = { ...context.requiredSession, getGrader: grader };
      return replacement ? (await findRisks(scope, replacement)).map(({ message }) => message) : [];
    },
    watchWorkspace: (onChange) => watchWorkspace(getUnwatched, onChange),
    trace: async (exercise, test) => {
      const request = { exercise: context.exercise(exercise), root: context.path, test };
      const outcome = await traceTest(await grader(), request);
      return 'steps' in outcome ? outcome : null;
    },
    // Ignore a failure to open the grader, which was already reported when it was first used.
    close: async () => (await opened?.catch(() => undefined))?.close(),
  };

  async function withTypes(
    id: string,
    record: ResultRecord,
    signal: AbortSignal,
  ): Promise<ResultRecord> {
    const options = { grader: await grader(), signal };
    return withDiagnostics(record, context.requiredSession, context.exercise(id), options);
  }
}

/**
 * Starts a watcher once its module has loaded. The returned function stops it, even if it hasn't
 * started yet.
 */
function startOnceLoaded<Module>(
  module: Promise<Module>,
  start: (module: Module) => { stop(): Promise<void> },
  onError: (error: Error) => void,
): () => void {
  const stopping = new AbortController();
  const waitAndStart = async () => {
    const loaded = await module;
    if (stopping.signal.aborted) return;
    const watch = start(loaded);
    stopping.signal.addEventListener('abort', () => void watch.stop());
  };
  waitAndStart().catch(onError);
  return () => stopping.abort();
}
