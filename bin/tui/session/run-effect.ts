import { importHighlighter } from '../../../content/index.ts';
import { logAndDescribeError } from '../../../presenter/index.ts';
import { t } from '../../../text/messages.ts';
import type { Lesson } from '../ports.ts';
import { messages } from '../screens/exercise/wording.ts';
import { isRecap } from '../screens/recap/recap-state.ts';
import type { Effect } from './effect.ts';
import { openInEditor } from './open-in-editor.ts';
import {
  diffVersion,
  readVersions,
  refreshVersions,
  resetFiles,
  reviewReset,
} from './reset-effects.ts';
import type { SessionServices } from './session-services.ts';
import { getWorkspaceNotices } from './workspace-notices.ts';

/**
 * Runs an effect, which is a side effect that a pure reducer has requested. Its handler calls a
 * port or a background runner, and reports back by dispatching actions. Errors are shown to the
 * learner and written to the log.
 */
export function runEffect(effect: Effect, services: SessionServices): void {
  const handleError = (error: unknown) => reportEffectError(effect, error as Error, services);
  try {
    const pending = effectHandlers[effect.effect](effect as never, services);
    if (pending) pending.catch(handleError);
  } catch (error) {
    handleError(error);
  }
}

function reportEffectError({ effect }: Effect, error: Error, services: SessionServices): void {
  const message = logAndDescribeError(error, services.ports.log);
  if (effect === 'read-lesson' || effect === 'read-exercise') services.closeFailedScreen();
  if (effect === 'create-workspace')
    services.dispatch({ type: 'create-workspace-failed', error: message });
  else services.dispatch({ type: 'show-message', message });
}

type EffectHandlers = {
  readonly [Kind in Effect['effect']]: (
    effect: Extract<Effect, { effect: Kind }>,
    services: SessionServices,
  ) => Promise<void> | void;
};

const effectHandlers: EffectHandlers = {
  'read-goals': (_, { ports, dispatch }) =>
    dispatch({ type: 'goals-read', goals: ports.content.goals() }),
  'read-lesson': ({ id }, { ports, dispatch }) => {
    const dispatchLesson = (lesson: Lesson) => dispatch({ type: 'lesson-read', lesson });
    const lesson = ports.content.lesson(id);
    loadHighlighter({ ports, dispatch });
    return lesson instanceof Promise ? lesson.then(dispatchLesson) : dispatchLesson(lesson);
  },
  'read-exercise': ({ id }, { ports, dispatch }) => {
    const text = ports.content.exercise(id);
    const record = ports.workspace.isUntouched(id) ? null : ports.progress.lastVerdict(id);
    const canUndo = ports.workspace.canUndo(id);
    dispatch({ type: 'exercise-read', exercise: id, text, record, canUndo });
    loadHighlighter({ ports, dispatch });
  },
  'switch-language': (_, services) => switchLanguage(services),
  watch: ({ exercise }, { gradings, symptoms }) => {
    symptoms.follow(exercise);
    gradings.watch(exercise);
  },
  grade: ({ exercise }, { gradings }) => gradings.gradeNow(exercise),
  edit: (effect, services) => void openInEditor(effect, services),
  diff: ({ exercise, against }, { ports, dispatch }) => {
    const lines = ports.workspace.diff(exercise, against);
    dispatch({ type: 'diff-ready', exercise, against, lines });
  },
  solution: ({ exercise }, { ports, saver, dispatch }) => {
    const text = ports.workspace.solution(exercise);
    saver.save((progress) => progress.saveSolutionSeen(exercise));
    dispatch({ type: 'solution-read', exercise, text });
  },
  trace: async ({ exercise, test }, { ports, dispatch }) => {
    const trace = await ports.grader.trace(exercise, test);
    if (trace) dispatch({ type: 'trace-ready', exercise, trace });
    else dispatch({ type: 'show-message', message: t(messages.noLongerFails) });
  },
  debug: ({ exercise, test }, { ports, terminal }) =>
    terminal.handOver(() => ports.debugger.run(exercise, test)),
  'read-versions': readVersions,
  'refresh-versions': refreshVersions,
  'diff-version': diffVersion,
  'review-reset': reviewReset,
  reset: resetFiles,
  'save-now': ({ write }, { saver }) => saver.save(write),
  'save-debounced': ({ write }, { saver }) => saver.saveDebounced(write),
  play: (effect, { simulations }) => void simulations.play(effect),
  'send-inputs': ({ runId, inputs }, { simulations }) => void simulations.sendInputs(runId, inputs),
  'run-simulation': ({ everyMs }, { simulations }) => simulations.runEvery(everyMs),
  'end-simulation': (_, { simulations }) => simulations.end(),
  'play-scene': ({ scene, paced }, { scenes }) => scenes.play(scene, paced),
  'resume-scene': (_, { scenes }) => scenes.resume(),
  'stop-scene': (_, { scenes }) => scenes.stop(),
  'measure-built': (_, { ports, dispatch }) =>
    dispatch({ type: 'built-measured', stats: ports.workspace.measureBuilt() }),
  'export-built': (_, { ports, dispatch }) =>
    dispatch({
      type: 'show-message',
      message: t('Saved as {name} in your workspace.', { name: ports.workspace.saveBuilt() }),
    }),
  'follow-cluster': ({ goal }, { clusterWatcher }) => clusterWatcher.follow(goal),
  'leave-cluster': (_, { clusterWatcher }) => clusterWatcher.leave(),
  'start-cluster': (_, { clusterWatcher }) => clusterWatcher.start(),
  'apply-machine-action': ({ action, note }, { clusterWatcher }) =>
    clusterWatcher.applyMachineAction(action, note),
  'follow-goal': ({ goal, setsUp }, { goals }) => goals.follow(goal, setsUp),
  'send-to-goal': ({ goal, request }, { goals }) => goals.send(goal, request),
  'hold-goal': ({ goal, isStep }, { goals }) => goals.hold(goal, isStep),
  'proceed-with-stage': ({ goal }, { goals }) => goals.proceed(goal),
  'open-shell': ({ goal, briefing }, { ports, terminal }) =>
    terminal.handOver(() => ports.goals.runShell(goal, briefing)),
  'create-workspace': async ({ from }, { ports, dispatch, openFirstScreen }) => {
    // A repeated key press can arrive while the workspace is being restored.
    if (ports.workspace.exists()) return;
    if (from) await ports.workspace.restore(from);
    else ports.workspace.create();
    openFirstScreen();
    dispatch({
      type: 'show-message',
      message: t('Your code is in {path}.', { path: ports.workspace.path }),
    });
  },
  suspend: (_, { terminal, saver }) => {
    saver.flush();
    return terminal.suspend();
  },
  quit: (_, { terminal }) => terminal.quit(),
};

/** Switches the language and reloads the open screens, which stay at the same paragraph. */
async function switchLanguage(services: SessionServices): Promise<void> {
  const { ports, dispatch, screens, previews, symptoms } = services;
  const message = await ports.language.switchToNext();
  dispatch({ type: 'outline-read', outline: ports.content.outline() });
  dispatch({ type: 'goals-read', goals: ports.content.goals() });
  dispatch({ type: 'notices-received', notices: getWorkspaceNotices(ports.workspace) });
  for (const screen of screens()) {
    const { kind, id } = screen;
    if (isRecap(screen)) {
      for (const lesson of Object.keys(screen.lessons))
        runEffect({ effect: 'read-lesson', id: lesson }, services);
    }
    if (id && kind === 'lesson') runEffect({ effect: 'read-lesson', id }, services);
    if (id && kind === 'exercise') {
      dispatch({ type: 'text-read', exercise: id, text: ports.content.exercise(id) });
      void previews.render(id);
      runEffect({ effect: 'refresh-versions', exercise: id }, services);
    }
  }
  symptoms.replay();
  dispatch({ type: 'show-message', message });
}

/**
 * Loads the highlighter lazily, when the first text opens, because it's large. Until then, code is
 * uncolored.
 */
function loadHighlighter({ ports, dispatch }: Pick<SessionServices, 'ports' | 'dispatch'>): void {
  importHighlighter().then(
    ({ highlight }) => dispatch({ type: 'highlighter-loaded', highlight }),
    (error: Error) => void logAndDescribeError(error, ports.log),
  );
}
