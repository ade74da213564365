import { importHighlighter } from '../../../content/index.ts';
import { builtWords } from '../../built/wording.ts';
import type { Lesson } from '../ports.ts';
import { messages } from '../screens/exercise/wording.ts';
import { messages as goalMessages } from '../screens/goal/wording.ts';
import { edit } from './edit.ts';
import type { Effect } from './effect.ts';
import type { Helpers } from './helpers.ts';
import { troubleText } from './trouble.ts';

/** Does what the state asks for. Trouble is said to the learner and written to the log. */
export function answer(effect: Effect, helpers: Helpers): void {
  const handleError = (error: unknown) => tellTrouble(effect, error as Error, helpers);
  try {
    const later = answers[effect.effect](effect as never, helpers);
    if (later) later.catch(handleError);
  } catch (error) {
    handleError(error);
  }
}

function tellTrouble({ effect }: Effect, error: Error, helpers: Helpers): void {
  const message = troubleText(error, helpers.ports.log);
  if (effect === 'read-lesson' || effect === 'read-exercise') helpers.giveUp();
  if (effect === 'create-workspace') helpers.tell({ type: 'not-created', error: message });
  else helpers.tell({ type: 'said', message });
}

type Answers = {
  readonly [Kind in Effect['effect']]: (
    effect: Extract<Effect, { effect: Kind }>,
    helpers: Helpers,
  ) => Promise<void> | void;
};

const answers: Answers = {
  'read-goals': (_, { ports, tell }) => tell({ type: 'goals-read', goals: ports.content.goals() }),
  'read-lesson': ({ id }, { ports, tell }) => {
    const tellLesson = (lesson: Lesson) => tell({ type: 'lesson-read', lesson });
    const lesson = ports.content.lesson(id);
    loadHighlighter({ ports, tell });
    return lesson instanceof Promise ? lesson.then(tellLesson) : tellLesson(lesson);
  },
  'read-exercise': ({ id }, { ports, tell }) => {
    const text = ports.content.exercise(id);
    const record = ports.workspace.isUntouched(id) ? null : ports.progress.lastVerdict(id);
    const canUndo = ports.workspace.canUndo(id);
    tell({ type: 'exercise-read', exercise: id, text, record, canUndo });
    loadHighlighter({ ports, tell });
  },
  'turn-language': (_, helpers) => turnLanguage(helpers),
  watch: ({ exercise }, { gradings }) => gradings.watch(exercise),
  grade: ({ exercise }, { gradings }) => gradings.gradeNow(exercise),
  edit: (effect, helpers) => void edit(effect, helpers),
  diff: ({ exercise, against }, { ports, tell }) => {
    const lines = ports.workspace.diff(exercise, against);
    tell({ type: 'diff-made', exercise, against, lines });
  },
  solution: ({ exercise }, { ports, keeping, tell }) => {
    const text = ports.workspace.solution(exercise);
    keeping.keepNow((progress) => progress.keepSolutionSeen(exercise));
    tell({ type: 'solution-read', exercise, text });
  },
  trace: (effect, helpers) => void replayTest(effect, helpers),
  debug: ({ exercise, test }, { ports, terminal }) =>
    terminal.lend(() => ports.debugger.run(exercise, test)),
  reset: ({ exercise }, { ports, tell }) => {
    ports.workspace.reset(exercise);
    tell({ type: 'undo-changed', exercise, canUndo: ports.workspace.canUndo(exercise) });
    tell({ type: 'said', message: messages.wasReset });
  },
  undo: ({ exercise }, { ports, tell }) => {
    const undone = ports.workspace.undo(exercise);
    tell({ type: 'undo-changed', exercise, canUndo: ports.workspace.canUndo(exercise) });
    tell({ type: 'said', message: undone ? messages.wasUndone : messages.nothingToUndo });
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
  'play-on': ({ run, inputs }, { simulations }) => void simulations.playOn(run, inputs),
  'run-simulation': ({ everyMs }, { simulations }) => simulations.runEvery(everyMs),
  'end-simulation': (_, { simulations }) => simulations.end(),
  'play-scene': ({ scene, paced }, { scenes }) => scenes.play(scene, paced),
  'resume-scene': (_, { scenes }) => scenes.resume(),
  'stop-scene': (_, { scenes }) => scenes.stop(),
  'measure-built': (_, { ports, tell }) =>
    tell({ type: 'built-measured', stats: ports.workspace.measureBuilt() }),
  'save-built': (_, { ports, tell }) =>
    tell({ type: 'said', message: builtWords.savedInWorkspace(ports.workspace.saveBuilt()) }),
  'follow-cluster': ({ goal }, { live }) => live.follow(goal),
  'leave-cluster': (_, { live }) => live.leave(),
  'start-cluster': (_, { live }) => live.start(),
  interfere: ({ action, note }, { live }) => live.interfere(action, note),
  'follow-goal': ({ goal }, { goals }) => goals.follow(goal),
  'set-up-goal': ({ goal }, { goals }) => goals.setUp(goal),
  'leave-goal': ({ goal }, { goals }) => goals.leave(goal),
  'open-shell': ({ goal }, { ports, terminal }) => terminal.lend(() => ports.goals.runShell(goal)),
  'open-pane': async (_, { ports, tell }) => {
    await ports.goals.openPane();
    tell({ type: 'said', message: goalMessages.paneOpened });
  },
  'keep-goal-hint': ({ goal, hints }, { keeping }) =>
    keeping.keepNow((progress) => progress.keepGoalHint(goal, hints)),
  'create-workspace': (_, { ports, tell, begin }) => {
    ports.workspace.create();
    tell({ type: 'progress-changed', progress: ports.progress.read() });
    begin();
    tell({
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

/** What is open stays open, at the same paragraph. */
async function turnLanguage(helpers: Helpers): Promise<void> {
  const { ports, tell, screens } = helpers;
  if (!ports.language)
    return tell({ type: 'said', message: "Use the page's language setting instead." });
  const message = await ports.language.switchToNext();
  tell({ type: 'outline-read', outline: ports.content.outline() });
  for (const { kind, id } of screens()) {
    if (id && kind === 'lesson') answer({ effect: 'read-lesson', id }, helpers);
    if (id && kind === 'exercise')
      tell({ type: 'text-read', exercise: id, text: ports.content.exercise(id) });
  }
  tell({ type: 'said', message });
}

/** Replays a failing test; meanwhile the verdict stays. */
async function replayTest(
  { exercise, test }: Extract<Effect, { effect: 'trace' }>,
  { ports, tell }: Helpers,
): Promise<void> {
  try {
    const trace = await ports.grader.trace(exercise, test);
    if (trace) tell({ type: 'trace-made', exercise, trace });
    else tell({ type: 'said', message: messages.noLongerFails });
  } catch (error) {
    tell({ type: 'said', message: troubleText(error as Error, ports.log) });
  }
}

/** The highlighter is large: it comes when the first text opens. Without it code has no colors. */
function loadHighlighter({ ports, tell }: Pick<Helpers, 'ports' | 'tell'>): void {
  importHighlighter().then(
    ({ highlight }) => tell({ type: 'highlighter-loaded', highlight }),
    (error: Error) => void troubleText(error, ports.log),
  );
}
