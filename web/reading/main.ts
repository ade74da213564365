/// <reference lib="dom" />
// The script for lesson and glossary pages, which are also readable without it.
import { mountWhenNear } from '../simulation/mount-when-near.ts';
import { watchProgress } from '../storage/page-progress.ts';
import { markCompletedItems } from './mark-completed-items.ts';
import { trackLessonProgress } from './track-lesson-progress.ts';
import { uncoverSimulations } from './uncover-simulations.ts';

const { lesson } = document.querySelector('main')!.dataset;
if (lesson) trackLessonProgress(lesson);
else watchProgress(markCompletedItems);

const sidebar = document.querySelector<HTMLElement>('.side')!;
sidebar.querySelector('.sections')?.addEventListener('click', () => sidebar.togglePopover(false));

const simulations = [...document.querySelectorAll<HTMLElement>('[data-simulation]')];
simulations.forEach(mountWhenNear);
uncoverSimulations(simulations);
