import { afterEach, expect, it } from 'vitest';
import { begunProgress } from '../../fixture/ports.ts';
import { type Play, play, small } from '../../testing/play.tsx';

let stage: Play;
afterEach(() => stage.end());

const places = [
  { screen: 'exercise', id: 'etcd/watch' },
  { screen: 'lesson', id: 'etcd/revisions' },
  { screen: 'home', id: null },
] as const;

it.each(places)(
  'the help of $screen is a few pages long, and no text in it is cut',
  async (place) => {
    stage = play({ progress: { ...begunProgress, place } }, small);
    stage.press('?');
    const first = await stage.picture();
    expect(Number(/▼ (\d+) lines below/.exec(first)?.[1])).toBeLessThan(60);
    const pages = [first];
    for (let page = 0; page < 4; page++) {
      stage.press('space');
      pages.push(await stage.picture());
    }
    expect(pages.at(-1)).toContain('Each screen has its own keys.');
    expect(pages.join('\n')).not.toMatch(/\S… *│/);
  },
);
