// The page on which a class is marked. It keeps nothing itself: each decision is sent at once.
import type { ClassView, WorkView } from '../marking-view.ts';
import { CodeView } from './code-view.ts';
import type { Draft } from './comment-box.ts';
import { make, makeButton } from './dom.ts';
import { type Binding, Keyboard } from './keyboard.ts';
import { LearnerList } from './learner-list.ts';
import {
  type Answer,
  type Decision,
  fetchClass,
  fetchVersion,
  fetchWork,
  sendMark,
} from './server.ts';
import { WorkPanel } from './work-panel.ts';

/** So often the page asks whether somebody else has decided something. */
const lookMs = 3000;

const app = document.querySelector<HTMLElement>('#app')!;
const say = make('span', { aria: { live: 'polite' } });
const panel = make('aside', { aria: { label: 'Points and verdict' } });
const place = make('b', { className: 'name', aria: { live: 'polite' } });
const marked = makeButton('Marked', () => void setMarked(!shown?.marked), 'm');
const exercises = make('select', {
  aria: { label: 'Exercise' },
  onchange: () => void open(learner, exercises.value),
});
const code = new CodeView({
  phrases: () => course.phrases,
  comment: (work, line) => async (text, was, sent) => {
    const answer = await decide(work, { do: 'comment', line, text, was, sent });
    if (answer instanceof Error) return answer;
    return answer.kept ? undefined : (answer.work.comments[line] ?? null);
  },
});

let course: ClassView;
let list: LearnerList;
let shown: WorkView | undefined;
let points: WorkPanel | undefined;
let learner = '';

const bindings: readonly Binding[] = [
  { keys: ['n', 'p'], help: 'student', act: (back) => step(back ? -1 : 1) },
  { keys: [']', '['], help: 'exercise', act: (back) => stepExercise(back ? -1 : 1) },
  { keys: ['ArrowDown', 'ArrowUp'], help: 'line', act: (back) => code.move(back ? -1 : 1) },
  { keys: ['j', 'k'], help: 'student’s lines', act: (back) => code.moveToOwn(back ? -1 : 1) },
  // Without code, the words that follow would be taken for keys.
  { keys: ['c'], help: 'comment', act: () => code.write() || points?.overall.field.focus() },
  { keys: ['o'], help: 'overall comment', act: () => points?.overall.field.focus() },
  { keys: ['g'], help: 'points', act: () => panel.querySelector('input')?.select() },
  { keys: ['m'], help: 'mark and continue', act: () => void keyboard.holdDuring(finishWork) },
  { keys: ['u'], help: 'next unmarked', act: () => void stepToUnmarked() },
  { keys: ['/'], help: 'find', act: () => list.search.focus() },
];
const keyboard = new Keyboard(bindings, () => code.focusLine());

async function start(): Promise<void> {
  course = await fetchClass();
  document.title = `Mark: ${course.title}`;
  list = new LearnerList(course.learners, (id) => void open(id, exercises.value));
  exercises.replaceChildren(...course.exercises.map(({ id, title }) => new Option(title, id)));
  marked.prepend(make('span', { className: 'state' }));
  const footer = make('footer', {}, say, make('div', {}, ...bindings.map(drawBinding)));
  app.replaceChildren(drawHeader(), list.element, code.element, panel, footer);
  const cells = course.learners.flatMap((each) => each.cells);
  const first = course.exercises.find(({ id }) =>
    cells.some(({ exercise, needsMarking }) => needsMarking && exercise === id),
  );
  await open(course.learners[0]?.id ?? '', (first ?? course.exercises[0]!).id);
  setInterval(() => void look().catch(tellProblem), lookMs);
}

function drawHeader(): HTMLElement {
  return make(
    'header',
    {},
    make('h1', { className: 'name', textContent: course.title }),
    exercises,
    place,
    makeButton('Previous', () => step(-1), 'p'),
    makeButton('Next', () => step(1), 'n'),
    makeButton('Next unmarked', () => void stepToUnmarked(), 'u'),
    marked,
  );
}

function drawBinding({ keys, help }: Binding): HTMLElement {
  const names = keys.map((key) => key.replace('ArrowDown', '↓').replace('ArrowUp', '↑'));
  return make('span', { className: 'quiet' }, ...names.map((key) => make('kbd', {}, key)), help);
}

function open(id: string, exercise: string): Promise<void> {
  return keyboard.holdDuring(async () => {
    if (id === '') return;
    learner = id;
    exercises.value = exercise;
    const work = (await saveDrafts()) && (await fetchWork(id, exercise).catch(tellProblem));
    // The marker can have typed more in the meantime.
    const canLeave = work && (await saveDrafts());
    // Somebody can have gone on while this one was on its way.
    if (id !== learner || exercise !== exercises.value) return;
    if (work && canLeave) return arriveAt(work);
    learner = shown?.learner ?? '';
    exercises.value = shown?.exercise ?? exercise;
  });
}

function arriveAt(work: WorkView): void {
  show(work);
  list.select(work.learner, work.exercise);
  const { position, listed } = list;
  place.textContent =
    position < 0 ? work.name : `${work.name}, ${position + 1} of ${listed.length}`;
  panel.scrollTop = 0;
  code.focusLine(1);
}

function listDrafts(): Draft[] {
  return [...code.drafts, ...(points?.drafts ?? [])];
}

/** Keeps all that is being written. False when something is not kept: then the page must stay with this work. */
async function saveDrafts(): Promise<boolean> {
  const kept = await Promise.all(listDrafts().map((draft) => !draft.isRefused && draft.save()));
  if (!kept.includes(false)) return true;
  say.textContent =
    'You have unsaved changes here. Save again, or press Esc in the field to discard them.';
  return false;
}

function show(work: WorkView): void {
  points = new WorkPanel(work, (decision) => decide(work, decision));
  panel.replaceChildren(points.element);
  code.show(work);
  showMarked(work);
}

function showMarked(work: WorkView): void {
  shown = work;
  marked.ariaPressed = String(work.marked);
}

/** Shows what is kept now. Another upload has other code and other tests. */
function take(work: WorkView): void {
  if (work.learner !== shown?.learner || work.exercise !== shown.exercise) return;
  // Answers can overtake each other.
  if (work.version < shown.version) return;
  const shape = ({ upload, groups }: WorkView) => `${upload} ${groups.length}`;
  const isWriting = code.drafts.length > 0 || points!.drafts.some((draft) => draft.isChanged);
  if (shape(work) !== shape(shown) && !isWriting) show(work);
  points!.take(work);
  if (shape(work) !== shape(shown)) return;
  code.take(work);
  showMarked(work);
}

/** Keeps a decision about a work. */
async function decide(about: WorkView, decision: Decision): Promise<Answer | Error> {
  if (decision.do === 'attempt' && !(await saveDrafts())) return new Error(say.textContent!);
  try {
    const { learner, exercise } = about;
    const answer = await sendMark({ ...decision, learner, exercise });
    take(answer.work);
    say.textContent = answer.kept
      ? `Saved for ${answer.work.name}.`
      : "Someone else just changed this, so your change wasn't saved.";
    void refresh().catch(tellProblem);
    return answer;
  } catch (error) {
    say.textContent = `Not saved: ${(error as Error).message}`;
    return error as Error;
  }
}

/** Resolves with false when it is not kept. */
async function setMarked(marked: boolean): Promise<boolean> {
  const work = shown;
  if (!work || !(await saveDrafts())) return false;
  const answer = await decide(work, { do: 'marked', marked, was: work.upload });
  return !(answer instanceof Error) && answer.kept;
}

async function finishWork(): Promise<void> {
  if (!(await setMarked(true))) return;
  // A quick marker can come round to a work before the list knows that it is marked.
  await refresh().catch(tellProblem);
  await stepToUnmarked();
}

function tellProblem(error: Error): undefined {
  say.textContent = error.message;
  return undefined;
}

async function refresh(): Promise<void> {
  const now = await fetchClass();
  if (now.version < course.version) return;
  course = now;
  list.take(now.learners);
}

/** Shows what others have decided, and leaves alone what is being written here. */
async function look(): Promise<void> {
  if ((await fetchVersion().catch(() => course.version)) === course.version) return;
  await refresh();
  if (shown) take(await fetchWork(shown.learner, shown.exercise));
}

function step(by: number): void {
  const { listed } = list;
  const next = listed[listed.findIndex(({ id }) => id === learner) + by];
  if (next) void open(next.id, exercises.value);
  else say.textContent = by > 0 ? 'That was the last student.' : 'This is the first student.';
}

function stepExercise(by: number): void {
  const next = course.exercises[exercises.selectedIndex + by];
  if (next) void open(learner, next.id);
}

async function stepToUnmarked(): Promise<void> {
  const next = list.findUnmarked();
  if (next) await open(next, exercises.value);
  else say.textContent = 'Nothing else in this list needs marking.';
}

// What is being written is kept when the page is closed. Where it cannot be, the browser asks first.
addEventListener('pagehide', () => void saveDrafts());
addEventListener('beforeunload', (event) => {
  if (listDrafts().some(({ isRefused }) => isRefused)) event.preventDefault();
});

start().catch((error: Error) => {
  app.textContent = error.message;
});
