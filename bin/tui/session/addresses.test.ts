import { expect, it } from 'vitest';
import { firstStateAt } from '../app-state.ts';
import { renderApp } from '../testing/play.tsx';
import { findDestination, listDestinations } from './addresses.ts';

it('each address leads to a screen that has this address, at the start and from any other', () => {
  const { session, unmount } = renderApp();
  const { world: context } = session.current();
  const all = listDestinations(context);
  expect(new Set(all.map(({ kind }) => kind))).toEqual(
    new Set(['home', 'lesson', 'exercise', 'simulation', 'scene']),
  );
  for (const destination of [...all, ...all.toReversed()]) {
    session.open(destination);
    for (const { screens } of [session.current(), firstStateAt(context, destination).state])
      expect(findDestination(screens, context).address).toBe(destination.address);
  }
  unmount();
});
