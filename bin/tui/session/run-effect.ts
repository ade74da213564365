import { importHighlighter } from '../../../content/index.ts';
import { builtWords } from '../../built/wording.ts';
import type { Lesson } from '../ports.ts';
import { messages } from '../screens/exercise/wording.ts';
import { messages as goalMessages } from '../screens/goal/wording.ts';
import type { Effect } from './effect.ts';
import type { Helpers } from './helpers.ts';
import { openInEditor } from './open-in-editor.ts';
import { troubleText } from './trouble.ts';

/** Runs an effect. Errors are shown to the learner and written to the log. */
export function runEffect(effect: Effect, helpers: Helpers): void {
  const handleError = (error: unknown) => reportEffectError(effect, error as Error, helpers);
  try {
    const pending = effectHandlers[effect.effect](effect as never, helpers);
    if (pending) pending.catch(handleError);
  } catch (error) {
    handleError(error);
  }
}

function reportEffectError({ effect }: Effect, error: Error, helpers: Helpers): void {
  const message = troubleText(error, helpers.ports.log);
  if (effect === 'read-lesson' || effect === 'read-exercise') helpers.giveUp();
  if (effect === 'create-workspace') helpers.dispatch({ type: 'not-created', error: message });
  else helpers.dispatch({ type: 'said', message });
}

type EffectHandlers = {
  readonly [Kind in Effect['effect']]: (
    effect: Extract<Effect, { effect: Kind }>,
    helpers: Helpers,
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
  'turn-language': (_, helpers) => switchLanguage(helpers),
  watch: ({ exercise }, { gradings }) => gradings.watch(exercise),
  grade: ({ exercise }, { gradings }) => gradings.gradeNow(exercise),
  edit: (effect, helpers) => void openInEditor(effect, helpers),
  diff: ({ exercise, against }, { ports, dispatch }) => {
    const lines = ports.workspace.diff(exercise, against);
    dispatch({ type: 'diff-made', exercise, against, lines });
  },
  solution: ({ exercise }, { ports, keeping, dispatch }) => {
    const text = ports.workspace.solution(exercise);
    keeping.keepNow((progress) => progress.keepSolutionSeen(exercise));
    dispatch({ type: 'solution-read', exercise, text });
  },
  trace: (effect, helpers) => void replayTest(effect, helpers),
  debug: ({ exercise, test }, { ports, terminal }) =>
    terminal.lend(() => ports.debugger.run(exercise, test)),
  reset: ({ exercise }, { ports, dispatch }) => {
    ports.workspace.reset(exercise);
    dispatch({ type: 'undo-changed', exercise, canUndo: ports.workspace.canUndo(exercise) });
    dispatch({ type: 'said', message: messages.wasReset });
  },
  undo: ({ exercise }, { ports, dispatch }) => {
    const undone = ports.workspace.undo(exercise);
    dispatch({ type: 'undo-changed', exercise, canUndo: ports.workspace.canUndo(exercise) });
    dispatch({ type: 'said', message: undone ? messages.wasUndone : messages.nothingToUndo });
  },
  'keep-brief': ({ exercise, position }, { keeping }) =>
    keeping.keepSoon((progress) => progress.keepBrief(exercise, position)),
  'keep-hint': ({ exercise, group, revealed }, { keeping }) =>
    keeping.keepNow((progress) => progress.keepHint(exercise, group, revealed)),
  'keep-answer': ({ lesson, question, choice }, { keeping }) =>
    keeping.keepNow((progress) => progress.keepAnswer(lesson, question, choice)),
  'keep-read': ({ lesson }, { keeping }) =>
    keeping.keepNow((progress) => progress.keepRead(lesson)),
  'keep-shows-all': ({ showsAll }, { keeping }) =>
    keeping.keepNow((progress) => progress.keepShowsAll(showsAll)),
  'keep-seen-end': ({ end }, { keeping }) =>
    keeping.keepNow((progress) => progress.keepSeenEnd(end)),
  'keep-place': ({ place }, { keeping }) =>
    keeping.keepNow((progress) => progress.keepPlace(place)),
  'keep-position': ({ lesson, position }, { keeping }) =>
    keeping.keepSoon((progress) => progress.keepPosition(lesson, position)),
  play: (effect, { simulations }) => void simulations.play(effect),
  'play-on': ({ runId, inputs }, { simulations }) => void simulations.playOn(runId, inputs),
  'run-simulation': ({ everyMs }, { simulations }) => simulations.runEvery(everyMs),
  'end-simulation': (_, { simulations }) => simulations.end(),
  'play-scene': ({ scene, paced }, { scenes }) => scenes.play(scene, paced),
  'resume-scene': (_, { scenes }) => scenes.resume(),
  'stop-scene': (_, { scenes }) => scenes.stop(),
  'measure-built': (_, { ports, dispatch }) =>
    dispatch({ type: 'built-measured', stats: ports.workspace.measureBuilt() }),
  'save-built': (_, { ports, dispatch }) =>
    dispatch({ type: 'said', message: builtWords.savedInWorkspace(ports.workspace.saveBuilt()) }),
  'follow-cluster': ({ goal }, { live }) => live.follow(goal),
  'leave-cluster': (_, { live }) => live.leave(),
  'start-cluster': (_, { live }) => live.start(),
  interfere: ({ action, note }, { live }) => live.interfere(action, note),
  'follow-goal': ({ goal }, { goals }) => goals.follow(goal),
  'set-up-goal': ({ goal }, { goals }) => goals.setUp(goal),
  'leave-goal': ({ goal }, { goals }) => goals.leave(goal),
  'open-shell': ({ goal }, { ports, terminal }) => terminal.lend(() => ports.goals.runShell(goal)),
  'open-pane': async (_, { ports, dispatch }) => {
    await ports.goals.openPane();
    dispatch({ type: 'said', message: goalMessages.paneOpened });
  },
  'keep-goal-hint': ({ goal, hints }, { keeping }) =>
    keeping.keepNow((progress) => progress.keepGoalHint(goal, hints)),
  'create-workspace': (_, { ports, dispatch, begin }) => {
    ports.workspace.create();
    dispatch({ type: 'progress-changed', progress: ports.progress.read() });
    begin();
    dispatch({
      type: 'said',
      message: `Your code is in ${ports.workspace.storageName ?? ports.workspace.path}.`,
    });
  },
  suspend: (_, { terminal, keeping }) => {
    keeping.flush();
    return terminal.suspend();
  },
  quit: (_, { terminal }) => terminal.quit(),
};

/** Switches the language and reloads the open screens, which stay at the same paragraph. */
async function switchLanguage(helpers: Helpers): Promise<void> {
  const { ports, dispatch, screens } = helpers;
  if (!ports.language)
    return dispatch({ type: 'said', message: "Use the page's language setting instead." });
  const message = await ports.language.switchToNext();
  dispatch({ type: 'outline-read', outline: ports.content.outline() });
  for (const { kind, id } of screens()) {
    if (id && kind === 'lesson') runEffect({ effect: 'read-lesson', id }, helpers);
    if (id && kind === 'exercise')
      dispatch({ type: 'text-read', exercise: id, text: ports.content.exercise(id) });
  }
  dispatch({ type: 'said', message });
}

/** Replays a failing test. The verdict stays on screen in the meantime. */
async function replayTest(
  { exercise, test }: Extract<Effect, { effect: 'trace' }>,
  { ports, dispatch }: Helpers,
): Promise<void> {
  try {
    const trace = await ports.grader.trace(exercise, test);
    if (trace) dispatch({ type: 'trace-made', exercise, trace });
    else dispatch({ type: 'said', message: messages.noLongerFails });
  } catch (error) {
    dispatch({ type: 'said', message: troubleText(error as Error, ports.log) });
  }
}

/**
 * Loads the highlighter lazily, when the first text opens, because it's large. Until then, code is
 * uncolored.
 */
function loadHighlighter({ ports, dispatch }: Pick<Helpers, 'ports' | 'dispatch'>): void {
  importHighlighter().then(
    ({ highlight }) => dispatch({ type: 'highlighter-loaded', highlight }),
    (error: Error) => void troubleText(error, ports.log),
  );
}
