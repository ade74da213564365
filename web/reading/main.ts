/// <reference lib="dom" />
// The script of the lessons and the glossary. They can be read without it.
import { workbenchPath } from '../frame/addresses.ts';
import { storageName } from '../storage/database.ts';
import { watchProgress } from '../storage/page-progress.ts';
import { tickItems } from './tick-items.ts';
import { trackLessonProgress } from './track-lesson-progress.ts';

const { lesson } = document.querySelector('main')!.dataset;
if (lesson) trackLessonProgress(lesson);
else watchProgress(tickItems);

const side = document.querySelector<HTMLElement>('.side')!;
side.querySelector('.sections')?.addEventListener('click', () => side.togglePopover(false));

// Only one tab can have the workspace. While the tab of a simulation has it, exercises open there, too.
for (const moment of ['focus', 'pageshow'])
  addEventListener(moment, async () => {
    // This tab can have been that of a simulation.
    if (window.name === 'workbench') window.name = '';
    const locks = await navigator.locks?.query().catch(() => undefined);
    const isHeld = locks?.held?.some(({ name }) => name === storageName());
    for (const link of document.querySelectorAll('a'))
      if (link.pathname.endsWith(`/${workbenchPath}`) && !link.hash.startsWith('#simulation/'))
        link.target = isHeld ? 'workbench' : '';
  });
