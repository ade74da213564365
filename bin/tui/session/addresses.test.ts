import { expect, it } from 'vitest';
import { createInitialStateAt } from '../app-state.ts';
import { renderApp } from '../testing/render-app.tsx';
import { findDestination, listDestinations } from './addresses.ts';

it('every address opens its screen, both at startup and from any other screen', () => {
  const { session, unmount } = renderApp();
  const { context } = session.current();
  const destinations = listDestinations(context);
  expect(new Set(destinations.map(({ kind }) => kind))).toEqual(
    new Set(['home', 'lesson', 'exercise', 'simulation', 'scene']),
  );
  for (const destination of [...destinations, ...destinations.toReversed()]) {
    session.open(destination);
    for (const { screens } of [session.current(), createInitialStateAt(context, destination).state])
      expect(findDestination(screens, context).address).toBe(destination.address);
  }
  unmount();
});
