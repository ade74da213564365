/// <reference lib="dom" />

import { getWinName } from '../../presenter/index.ts';
import { queueEvent } from '../storage/reading-events.ts';
import { mountSimulation } from './mount-simulation.ts';
import { openReferencePlayer } from './reference-player.ts';

/** Loads a lesson's simulation once it's within a quarter of a screen of the viewport. */
export function mountWhenNear(host: HTMLElement): void {
  const observer = new IntersectionObserver(
    (entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
      observer.disconnect();
      const id = host.dataset.simulation!;
      const experiment = JSON.parse(host.dataset.experiment ?? 'null') ?? undefined;
      mountSimulation(host, { open: () => openReferencePlayer(id), experiment, onWin: queueWin });
    },
    { rootMargin: '25% 0px' },
  );
  observer.observe(host);
}

function queueWin(challenge: string): void {
  queueEvent({ at: Date.now(), reached: getWinName(challenge) });
}
