// The page on which a class is marked. It keeps nothing itself: each decision is sent at once.
import type { ClassView, WorkView } from '../marking-view.ts';
import { CodeView, type Draft } from './code-view.ts';
import { make, makeButton } from './dom.ts';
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
const say = make('footer', { aria: { live: 'polite' } });
const list = make('ul');
const panel = make('aside', { aria: { label: 'Points and verdict' } });
const place = make('span', { aria: { live: 'polite' } });
const filter = make('input', {
  type: 'search',
  placeholder: 'Find a learner  /',
  oninput: drawList,
});
const exercises = make('select', {
  aria: { label: 'Exercise' },
  onchange: () => void open(learner, exercises.value),
});
const code = new CodeView({
  phrases: () => course.phrases,
  async comment(line, text, was, sent) {
    const answer = await decide(shown!, { do: 'comment', line, text, was, sent });
    if (answer instanceof Error) return answer;
    return answer.kept ? undefined : (answer.work.comments[line] ?? null);
  },
});

let course: ClassView;
let shown: WorkView | undefined;
let points: WorkPanel | undefined;
let learner = '';

const help =
  'n p: next, previous learner   ] [: next, previous exercise   ↑ ↓: lines   c: comment   Ctrl+Enter: save   g: points   /: find   u: next without comments';

async function start(): Promise<void> {
  course = await fetchClass();
  document.title = `Mark: ${course.title}`;
  exercises.replaceChildren(
    ...course.exercises.map(({ id, title }) => make('option', { value: id, textContent: title })),
  );
  app.replaceChildren(
    make(
      'header',
      {},
      make('h1', { textContent: course.title }),
      exercises,
      makeButton('Previous', () => step(-1), 'p'),
      makeButton('Next', () => step(1), 'n'),
      filter,
      place,
    ),
    make('nav', { aria: { label: 'Learners' } }, list),
    make('main', {}, code.element),
    panel,
    say,
  );
  say.textContent = help;
  drawList();
  const cells = course.learners.flatMap((each) => each.cells);
  const first = course.exercises.find(({ id }) =>
    cells.some(({ exercise, isThere }) => isThere && exercise === id),
  );
  await open(course.learners[0]?.id ?? '', (first ?? course.exercises[0]!).id);
  setInterval(() => void look(), lookMs);
}

/** Those whom the list shows. */
function listed(): ClassView['learners'] {
  const wanted = filter.value.trim().toLowerCase();
  return course.learners.filter(({ id, name }) => `${id} ${name}`.toLowerCase().includes(wanted));
}

function drawList(): void {
  list.replaceChildren(
    ...listed().map(({ id, name, excused, cells }) => {
      const cell = cells.find(({ exercise }) => exercise === exercises.value);
      const marks = `${cell?.comments ? '✎ ' : ''}${cell?.byHand ? '✋ ' : ''}`;
      const grade = excused
        ? 'excused'
        : cell
          ? `${cell.isDecided ? cell.points : '?'}/${cell.of}`
          : '';
      const button = make(
        'button',
        { type: 'button', onclick: () => void open(id, exercises.value) },
        make('span', { textContent: name }),
        make('span', { className: 'quiet', textContent: marks + grade }),
      );
      if (id === learner) button.setAttribute('aria-current', 'true');
      return make('li', {}, button);
    }),
  );
  list.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' });
}

async function open(id: string, exercise: string): Promise<void> {
  if (id === '') return;
  learner = id;
  exercises.value = exercise;
  const work = (await saveDrafts()) && (await fetchWork(id, exercise).catch(tellProblem));
  // The marker can have typed more in the meantime.
  const canLeave = work && (await saveDrafts());
  // Somebody can have gone on while this one was on its way.
  if (id !== learner || exercise !== exercises.value) return;
  if (!work || !canLeave) {
    learner = shown?.learner ?? '';
    exercises.value = shown?.exercise ?? exercise;
    return;
  }
  show(work);
  drawList();
  const position = listed().findIndex((each) => each.id === learner) + 1;
  place.textContent = `${work.name}, ${position} of ${listed().length}`;
  code.focusLine(1);
}

function listDrafts(): Draft[] {
  return [...code.drafts, ...(points?.rows ?? [])];
}

/** Keeps all that is being written. False when something is not kept: then the page must stay with this work. */
async function saveDrafts(): Promise<boolean> {
  const kept = await Promise.all(listDrafts().map((draft) => !draft.isRefused && draft.save()));
  if (!kept.includes(false)) return true;
  say.textContent =
    'Something that you wrote here is not kept yet. Save it again, or take it back with Esc in its field.';
  return false;
}

function show(work: WorkView): void {
  shown = work;
  points = new WorkPanel(work, (decision) => decide(work, decision));
  panel.replaceChildren(points.element);
  code.show(work);
}

/** Shows what is kept now. Another attempt has other code and other tests. */
function take(work: WorkView): void {
  if (work.learner !== shown?.learner || work.exercise !== shown.exercise) return;
  const shape = ({ attempt, groups }: WorkView) => `${attempt} ${groups.length}`;
  if (
    shape(work) !== shape(shown) &&
    code.drafts.length === 0 &&
    !points!.rows.some((row) => row.isChanged)
  )
    show(work);
  points!.take(work);
  if (work.attempt === shown.attempt) code.take(work);
}

/** Keeps a decision about a work. */
async function decide(about: WorkView, decision: Decision): Promise<Answer | Error> {
  if (decision.do === 'attempt' && !(await saveDrafts())) return new Error(say.textContent!);
  try {
    const answer = await sendMark({
      ...decision,
      learner: about.learner,
      exercise: about.exercise,
    });
    take(answer.work);
    say.textContent = answer.kept
      ? `Kept for ${answer.work.name}.`
      : 'Somebody else has just changed this, so yours was not kept.';
    void refresh().catch(tellProblem);
    return answer;
  } catch (error) {
    say.textContent = `Not kept: ${(error as Error).message}`;
    return error as Error;
  }
}

function tellProblem(error: Error): undefined {
  say.textContent = error.message;
  return undefined;
}

async function refresh(): Promise<void> {
  course = await fetchClass();
  drawList();
}

/** Shows what others have decided, and leaves alone what is being written here. */
async function look(): Promise<void> {
  if ((await fetchVersion().catch(() => course.version)) === course.version) return;
  await refresh();
  if (shown) take(await fetchWork(shown.learner, shown.exercise));
}

function step(by: number): void {
  const all = listed();
  const next = all[all.findIndex(({ id }) => id === learner) + by];
  if (next) void open(next.id, exercises.value);
  else say.textContent = by > 0 ? 'That was the last learner.' : 'This is the first learner.';
}

function stepExercise(by: number): void {
  const next = course.exercises[exercises.selectedIndex + by];
  if (next) void open(learner, next.id);
}

/** The next learner whose work has no comment yet. */
function stepToUnmarked(): void {
  const all = listed();
  const from = all.findIndex(({ id }) => id === learner) + 1;
  const next = [...all.slice(from), ...all.slice(0, from)].find(({ cells, excused }) => {
    const cell = cells.find(({ exercise }) => exercise === exercises.value);
    return !excused && cell?.isThere && cell.comments === 0 && !cell.byHand;
  });
  if (next) void open(next.id, exercises.value);
  else say.textContent = 'Everybody who handed this in has a comment or points by hand.';
}

const keys: Readonly<Record<string, () => void>> = {
  n: () => step(1),
  p: () => step(-1),
  ']': () => stepExercise(1),
  '[': () => stepExercise(-1),
  ArrowDown: () => code.move(1),
  ArrowUp: () => code.move(-1),
  c: () => code.write(),
  g: () => panel.querySelector('input')?.focus(),
  u: stepToUnmarked,
  '/': () => filter.focus(),
  '?': () => {
    say.textContent = help;
  },
};

document.addEventListener('keydown', (event) => {
  const isTyping = (event.target as Element).matches('input, textarea, select');
  if (isTyping && event.key === 'Escape') code.focusLine();
  if (isTyping || event.ctrlKey || event.metaKey || event.altKey) return;
  const act = keys[event.key];
  if (!act) return;
  event.preventDefault();
  act();
});
// What is being written is kept when the page is closed. Where it cannot be, the browser asks first.
addEventListener('pagehide', () => void saveDrafts());
addEventListener('beforeunload', (event) => {
  if (listDrafts().some(({ isRefused }) => isRefused)) event.preventDefault();
});

start().catch((error: Error) => {
  app.textContent = error.message;
});
