/// <reference lib="dom" />
// The script for lesson and glossary pages, which are also readable without it.
import { workbenchPath } from '../frame/addresses.ts';
import { storageName } from '../storage/database.ts';
import { watchProgress } from '../storage/page-progress.ts';
import { markCompletedItems } from './mark-completed-items.ts';
import { trackLessonProgress } from './track-lesson-progress.ts';

const { lesson } = document.querySelector('main')!.dataset;
if (lesson) trackLessonProgress(lesson);
else watchProgress(markCompletedItems);

const sidebar = document.querySelector<HTMLElement>('.side')!;
sidebar.querySelector('.sections')?.addEventListener('click', () => sidebar.togglePopover(false));

// Only one tab can hold the workspace. While a simulation's tab holds it, open exercises in that
// tab too.
for (const eventName of ['focus', 'pageshow'])
  addEventListener(eventName, async () => {
    // This tab may have shown a simulation earlier, so drop its name.
    if (window.name === 'workbench') window.name = '';
    const locks = await navigator.locks?.query().catch(() => undefined);
    const isHeld = locks?.held?.some(({ name }) => name === storageName());
    for (const link of document.querySelectorAll('a'))
      if (link.pathname.endsWith(`/${workbenchPath}`) && !link.hash.startsWith('#simulation/'))
        link.target = isHeld ? 'workbench' : '';
  });
