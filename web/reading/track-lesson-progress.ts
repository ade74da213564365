/// <reference lib="dom" />

import { findStepToSkip, isRead, lessonProgress, moveOn, noProgress } from '../../learner/index.ts';
import { resumeQuiz } from '../../presenter/index.ts';
import { t } from '../../text/messages.ts';
import { acceptsNextClick, hasModifier, worksInBrowser } from '../frame/site-steps.ts';
import { watchProgress } from '../storage/page-progress.ts';
import { applyReadingEvents, type LessonEvent, queueEvent } from '../storage/reading-events.ts';
import { markCompletedItems } from './mark-completed-items.ts';
import { readPageOutline } from './page-outline.ts';
import { Quiz } from './quiz.ts';
import { showNext } from './show-next.ts';

/**
 * Records the reader's progress on a lesson page (quiz answers, reaching the end and skipping), and
 * displays their saved progress.
 */
export function trackLessonProgress(lesson: string): void {
  /** Events that couldn't be stored still count while the page is open. */
  const unsaved: LessonEvent[] = [];
  let progress = noProgress;
  let lastAt = 0;
  const quiz = new Quiz((question, choice) => record({ question, choice }));
  const { outline } = readPageOutline();
  watchProgress((stored) => show(applyReadingEvents(stored, unsaved)), outline);
  watchEnd(() => isRead(progress, lesson) || record());
  // This listener comes after the one that may mark the lesson as read, which leaves nothing to skip.
  document.querySelector<HTMLElement>('.next-bar a')!.addEventListener('click', (event) => {
    if (hasModifier(event)) return;
    const from = { kind: 'lesson', id: lesson };
    if (!acceptsNextClick(event, findStepToSkip(outline, progress, from, worksInBrowser)))
      return event.preventDefault();
    const { skips } = moveOn(outline, progress, from, worksInBrowser);
    if (skips.length > 0) queueEvent({ at: Date.now(), skips: [...skips] });
  });

  function record(answer?: LessonEvent['answer']): void {
    lastAt = Math.max(Date.now(), lastAt + 1);
    const event = { at: lastAt, lesson, answer };
    if (!queueEvent(event) && unsaved.push(event) === 1) showNotSavedWarning();
    show(applyReadingEvents(progress, [event]));
  }

  function show(updated: typeof progress): void {
    progress = updated;
    quiz.show(resumeQuiz(lessonProgress(progress, lesson)));
    markCompletedItems(progress);
    // Clicking Next changes the progress, and that click must still lead where the link said.
    setTimeout(() => showNext(lesson, progress));
  }
}

/**
 * Calls `onReached` when the reader scrolls down to the end of the main text, or follows a link
 * onward while that end is on screen. Opening the page at or below it, as a search result may,
 * doesn't count.
 */
function watchEnd(onReached: () => void): void {
  const end = document.querySelector('.more > summary')!;
  let wasAhead = false;
  const observer = new IntersectionObserver(
    (entries) => {
      for (const { isIntersecting } of entries) {
        if (wasAhead && isIntersecting) onReached();
        wasAhead = !isIntersecting;
      }
    },
    // Include everything above the viewport, since a fast scroll can skip over the end.
    { rootMargin: '1000000px 0px 0px' },
  );
  observer.observe(end);
  for (const nextLink of document.querySelectorAll('.next-bar a, .neighbors .later'))
    nextLink.addEventListener('click', () => {
      const { top, bottom } = end.getBoundingClientRect();
      if (bottom > 0 && top < innerHeight) onReached();
    });
}

function showNotSavedWarning(): void {
  const notice = {
    className: 'not-kept',
    role: 'alert',
    textContent: t('This browser doesn’t allow the page to save your progress.'),
  };
  document.querySelector('main')!.append(Object.assign(document.createElement('p'), notice));
}
