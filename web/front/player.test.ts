import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { type Playback, Player } from './player.ts';
import type { PlaygroundFrame } from './playground/frame.ts';

let player: Player;
let shown: Playback;

/** Plays for as long as the player wants to, and returns the text that it stops at. */
function playOut(): string {
  vi.runAllTimers();
  return shown.frame.text;
}

// A fake cluster that numbers its frames and settles at every fifth.
beforeEach(() => {
  vi.useFakeTimers();
  let count = 0;
  const respond = () =>
    player.receive({
      text: `${++count}`,
      picture: {},
      isSettled: count % 5 === 0,
    } as PlaygroundFrame);
  player = new Player(
    () => setTimeout(respond),
    (playback) => {
      shown = playback;
    },
  );
  player.send(null);
  vi.advanceTimersToNextTimer();
});
afterEach(() => vi.useRealTimers());

it('pauses, steps, and plays on until the cluster settles', () => {
  player.togglePause();
  expect(playOut()).toBe('1');
  player.step();
  expect(playOut()).toBe('2');
  player.togglePause();
  expect(playOut()).toBe('5');
  player.step();
  expect([playOut(), shown.isAtEnd]).toEqual(['5', true]);
});

it('steps back as far as the first frame, and replays from there', () => {
  playOut();
  for (let i = 0; i < 9; i++) player.back();
  expect([playOut(), shown.isAtStart, shown.latest.text]).toEqual(['1', true, '5']);
  player.togglePause();
  expect([shown.frame.text, playOut()]).toEqual(['2', '5']);
});

it('stays on an earlier frame when a new one arrives', () => {
  playOut();
  player.send({ do: 'scale', by: 1 });
  player.back();
  expect(playOut()).toBe('4');
});

it('stays paused after an action, unless the visitor had stepped back', () => {
  player.togglePause();
  player.send({ do: 'scale', by: 1 });
  expect(playOut()).toBe('2');
  player.back();
  player.send({ do: 'scale', by: 1 });
  expect(playOut()).toBe('5');
});
