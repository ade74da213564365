// Entry point of the browser page on which teachers mark a class. It shows one student's exercise
// (a "work") at a time, with the student list, the code and a panel of points. Every change (a
// "decision") goes straight to the server, and the page polls for other markers' changes. Drafts
// are inputs that may not be saved yet, and the page won't leave a work until they are.

import type { SaveResult } from '../apply-mark-request.ts';
import type { ClassView, WorkView } from '../marking-view.ts';
import { type Decision, fetchClass, fetchVersion, fetchWork, sendMark } from './api-client.ts';
import { CodeView } from './code-view.ts';
import type { Draft } from './comment-box.ts';
import { createButton, createElement } from './dom.ts';
import { type Binding, Keyboard } from './keyboard.ts';
import { LearnerList } from './learner-list.ts';
import { describeRecipients, TeamChoice } from './team-choice.ts';
import { WorkPanel } from './work-panel.ts';

/** How often to poll for other markers' changes. */
const pollIntervalMs = 3000;

const app = document.querySelector<HTMLElement>('#app')!;
const statusLine = createElement('span', { aria: { live: 'polite' } });
const panel = createElement('aside', { aria: { label: 'Points and verdict' } });
const positionLabel = createElement('b', { className: 'name', aria: { live: 'polite' } });
const marked = createButton('Marked', () => void setMarked(!currentWork?.marked), 'm');
const exerciseSelect = createElement('select', {
  aria: { label: 'Exercise' },
  onchange: () => void open(learner, exerciseSelect.value),
});
const teamChoice = new TeamChoice(() => codeView.focusLine());
const codeView = new CodeView({
  phrases: () => classView.phrases,
  createCommentSaver: (work, line) => async (text, was, sent) => {
    const result = await saveDecision(work, { do: 'comment', line, text, was, sent });
    if (result instanceof Error) return result;
    return result.saved ? undefined : (result.work.comments[line] ?? null);
  },
});

let classView: ClassView;
let learnerList: LearnerList;
let currentWork: WorkView | undefined;
let workPanel: WorkPanel | undefined;
let learner = '';

const bindings: readonly Binding[] = [
  { keys: ['n', 'p'], help: 'student', run: (isReverse) => stepLearner(isReverse ? -1 : 1) },
  { keys: [']', '['], help: 'exercise', run: (isReverse) => stepExercise(isReverse ? -1 : 1) },
  {
    keys: ['ArrowDown', 'ArrowUp'],
    help: 'line',
    run: (isReverse) => codeView.move(isReverse ? -1 : 1),
  },
  {
    keys: ['j', 'k'],
    help: 'student’s lines',
    run: (isReverse) => codeView.moveToStudentBlock(isReverse ? -1 : 1),
  },
  // If there's no code, focus the overall comment. Otherwise the typed text would trigger
  // shortcuts.
  {
    keys: ['c'],
    help: 'comment',
    run: () => codeView.editComment() || workPanel?.overall.field.focus(),
  },
  { keys: ['o'], help: 'overall comment', run: () => workPanel?.overall.field.focus() },
  {
    keys: ['g'],
    help: 'points',
    run: () => panel.querySelector<HTMLInputElement>('table input')?.select(),
  },
  {
    keys: ['m'],
    help: 'mark and continue',
    run: () => void keyboard.bufferDuring(markAndContinue),
  },
  { keys: ['u'], help: 'next unmarked', run: () => void stepToUnmarked() },
  { keys: ['/'], help: 'find', run: () => learnerList.search.focus() },
];
const keyboard = new Keyboard(bindings, () => codeView.focusLine());

async function start(): Promise<void> {
  classView = await fetchClass();
  document.title = `Mark: ${classView.title}`;
  learnerList = new LearnerList(classView.learners, (id) => void open(id, exerciseSelect.value));
  exerciseSelect.replaceChildren(
    ...classView.exercises.map(({ id, title }) => new Option(title, id)),
  );
  marked.prepend(createElement('span', { className: 'state' }));
  const footer = createElement(
    'footer',
    {},
    statusLine,
    createElement('div', {}, ...bindings.map(renderBinding)),
  );
  app.replaceChildren(renderHeader(), learnerList.element, codeView.element, panel, footer);
  const cells = classView.learners.flatMap((each) => each.cells);
  const first = classView.exercises.find(({ id }) =>
    cells.some(({ exercise, needsMarking }) => needsMarking && exercise === id),
  );
  await open(classView.learners[0]?.id ?? '', (first ?? classView.exercises[0]!).id);
  setInterval(() => void poll().catch(showError), pollIntervalMs);
}

function renderHeader(): HTMLElement {
  return createElement(
    'header',
    {},
    createElement('h1', { className: 'name', textContent: classView.title }),
    exerciseSelect,
    positionLabel,
    createButton('Previous', () => stepLearner(-1), 'p'),
    createButton('Next', () => stepLearner(1), 'n'),
    createButton('Next unmarked', () => void stepToUnmarked(), 'u'),
    marked,
  );
}

function renderBinding({ keys, help }: Binding): HTMLElement {
  const names = keys.map((key) => key.replace('ArrowDown', '↓').replace('ArrowUp', '↑'));
  return createElement(
    'span',
    { className: 'quiet' },
    ...names.map((key) => createElement('kbd', {}, key)),
    help,
  );
}

/**
 * Switches to a student's exercise. Keys pressed in the meantime are buffered, so that they apply
 * to the new one. If a draft can't be saved or loading fails, the selection reverts.
 */
function open(id: string, exercise: string): Promise<void> {
  return keyboard.bufferDuring(async () => {
    if (id === '') return;
    learner = id;
    exerciseSelect.value = exercise;
    const work = (await saveDrafts()) && (await fetchWork(id, exercise).catch(showError));
    // The marker may have typed more in the meantime.
    const canLeave = work && (await saveDrafts());
    // The marker may have moved on while this submission was loading.
    if (id !== learner || exercise !== exerciseSelect.value) return;
    if (work && canLeave) return navigateTo(work);
    learner = currentWork?.learner ?? '';
    exerciseSelect.value = currentWork?.exercise ?? exercise;
  });
}

function navigateTo(work: WorkView): void {
  show(work);
  learnerList.select(work.learner, work.exercise);
  const { position, visible } = learnerList;
  const count = position < 0 ? '' : `, ${position + 1} of ${visible.length}`;
  positionLabel.replaceChildren(createElement('bdi', {}, formatName(work)), count);
  panel.scrollTop = 0;
  codeView.focusLine(1);
}

function listDrafts(): Draft[] {
  return [...codeView.drafts, ...(workPanel?.drafts ?? [])];
}

/**
 * Saves all drafts. Returns false if any failed, in which case the page must stay on this
 * submission.
 */
async function saveDrafts(): Promise<boolean> {
  const results = await Promise.all(listDrafts().map((draft) => !draft.hasError && draft.save()));
  if (!results.includes(false)) return true;
  statusLine.textContent =
    'You have unsaved changes here. Save again, or press Esc in the field to discard them.';
  return false;
}

function show(work: WorkView): void {
  workPanel = new WorkPanel(work, (decision) => saveDecision(work, decision));
  teamChoice.show(work);
  panel.replaceChildren(teamChoice.element, workPanel.element);
  codeView.show(work);
  showMarked(work);
}

function showMarked(work: WorkView): void {
  currentWork = work;
  marked.ariaPressed = String(work.marked);
}

/**
 * Shows the latest saved state. A different upload needs a full render, because its code and tests
 * differ.
 */
function update(work: WorkView): void {
  if (work.learner !== currentWork?.learner || work.exercise !== currentWork.exercise) return;
  // Responses can arrive out of order.
  if (work.version < currentWork.version) return;
  const getLayoutKey = ({ upload, groups }: WorkView) => `${upload} ${groups.length}`;
  const isEditing = codeView.drafts.length > 0 || workPanel!.drafts.some((draft) => draft.isDirty);
  if (getLayoutKey(work) !== getLayoutKey(currentWork) && !isEditing) show(work);
  workPanel!.update(work);
  if (getLayoutKey(work) !== getLayoutKey(currentWork)) return;
  codeView.update(work);
  showMarked(work);
}

/** Sends a decision to the server and shows the result. */
async function saveDecision(work: WorkView, decision: Decision): Promise<SaveResult | Error> {
  if (decision.do === 'attempt' && !(await saveDrafts())) return new Error(statusLine.textContent!);
  try {
    const { learner, exercise, upload } = work;
    const team = teamChoice.checked;
    const result = await sendMark({ ...decision, learner, exercise, upload, team });
    update(result.work);
    statusLine.textContent = result.saved
      ? describeRecipients(formatName(result.work), result.work)
      : "Someone else just changed this, so your change wasn't saved.";
    void refresh().catch(showError);
    return result;
  } catch (error) {
    statusLine.textContent = `Not saved: ${(error as Error).message}`;
    return error as Error;
  }
}

/** Resolves to false if the change wasn't saved. */
async function setMarked(marked: boolean): Promise<boolean> {
  const work = currentWork;
  if (!work || !(await saveDrafts())) return false;
  const result = await saveDecision(work, { do: 'marked', marked, was: work.upload });
  return !(result instanceof Error) && result.saved;
}

async function markAndContinue(): Promise<void> {
  if (!(await setMarked(true))) return;
  // Refresh first, or a fast marker could wrap around to a submission that the list still shows as
  // unmarked.
  await refresh().catch(showError);
  await stepToUnmarked();
}

function showError(error: Error): undefined {
  statusLine.textContent = error.message;
  return undefined;
}

async function refresh(): Promise<void> {
  const latest = await fetchClass();
  if (latest.version < classView.version) return;
  classView = latest;
  learnerList.update(latest.learners);
}

/** Fetches other markers' changes without disturbing edits in progress. */
async function poll(): Promise<void> {
  if ((await fetchVersion().catch(() => classView.version)) === classView.version) return;
  await refresh();
  if (currentWork) update(await fetchWork(currentWork.learner, currentWork.exercise));
}

function stepLearner(offset: number): void {
  const { visible } = learnerList;
  const next =
    visible[visible.findIndex((entry) => entry.some(({ id }) => id === learner)) + offset]?.[0];
  if (next) void open(next.id, exerciseSelect.value);
  else
    statusLine.textContent =
      offset > 0 ? 'That was the last student.' : 'This is the first student.';
}

function formatName({ learner, name }: WorkView): string {
  const hasNamesake = classView.learners.find(({ id }) => id === learner)?.hasNamesake;
  return hasNamesake ? `${name} (${learner})` : name;
}

function stepExercise(offset: number): void {
  const next = classView.exercises[exerciseSelect.selectedIndex + offset];
  if (next) void open(learner, next.id);
}

async function stepToUnmarked(): Promise<void> {
  const next = learnerList.findUnmarked();
  if (next) await open(next, exerciseSelect.value);
  else statusLine.textContent = 'Nothing else in this list needs marking.';
}

// Save drafts when the page closes. If one has a save error, the browser asks for confirmation
// first.
addEventListener('pagehide', () => void saveDrafts());
addEventListener('beforeunload', (event) => {
  if (listDrafts().some(({ hasError }) => hasError)) event.preventDefault();
});

start().catch((error: Error) => {
  app.textContent = error.message;
});
