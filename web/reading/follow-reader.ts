/// <reference lib="dom" />

import { resumeQuiz } from '../../bin/index.ts';
import { isRead, lessonProgress, noProgress } from '../../learner/index.ts';
import { say } from '../frame/say.ts';
import { applyNotes, leaveNote, type Note } from '../storage/page-notes.ts';
import { watchProgress } from '../storage/page-progress.ts';
import { Quiz } from './quiz.ts';
import { tickItems } from './tick-items.ts';

/** Keeps what the reader of a lesson does, and shows what is known of them. */
export function followReader(lesson: string): void {
  /** What the storage has refused still counts while the page is open. */
  const refused: Note[] = [];
  let progress = noProgress;
  let lastAt = 0;
  const quiz = new Quiz((question, choice) => keep({ question, choice }));
  watchProgress((stored) => show(applyNotes(stored, refused)));
  watchEnd(() => isRead(progress, lesson) || keep());

  function keep(answer?: Note['answer']): void {
    lastAt = Math.max(Date.now(), lastAt + 1);
    const note = { at: lastAt, lesson, answer };
    if (!leaveNote(note) && refused.push(note) === 1) tellNotKept();
    show(applyNotes(progress, [note]));
  }

  function show(now: typeof progress): void {
    progress = now;
    quiz.show(resumeQuiz(lessonProgress(progress, lesson)));
    tickItems(progress);
  }
}

/** As in the terminal, a lesson is read when the reader moves to the end of its own text. To open it there is not enough. */
function watchEnd(reached: () => void): void {
  const ends = document.querySelectorAll('.more > summary, .neighbors');
  let isFirst = true;
  const observer = new IntersectionObserver((entries) => {
    if (!isFirst && entries.some(({ isIntersecting }) => isIntersecting)) reached();
    isFirst = false;
  });
  for (const end of ends) observer.observe(end);
  for (const onward of document.querySelectorAll('.neighbors :is(.next, .later)'))
    onward.addEventListener('click', reached);
}

function tellNotKept(): void {
  const notice = { className: 'not-kept', role: 'alert', textContent: say('progress.notKept') };
  document.querySelector('main')!.append(Object.assign(document.createElement('p'), notice));
}
