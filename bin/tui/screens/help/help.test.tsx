import { expect, it } from 'vitest';
import { partialProgress } from '../../fixture/ports.ts';
import { renderApp, small } from '../../testing/render-app.tsx';

const places = [
  { screen: 'exercise', id: 'etcd/watch' },
  { screen: 'lesson', id: 'etcd/revisions' },
  { screen: 'home', id: null },
] as const;

it.each(places)(
  'the help for $screen is only a few pages long and truncates no text',
  async (place) => {
    const app = renderApp({ progress: { ...partialProgress, place } }, small);
    app.press('?');
    const first = await app.lastFrame();
    expect(Number(/▼ (\d+) lines below/.exec(first)?.[1])).toBeLessThan(40);
    const pages = [first];
    for (let page = 0; page < 4; page++) {
      app.press('space');
      pages.push(await app.lastFrame());
    }
    expect(pages.at(-1)).toContain('Each screen has its own keys.');
    expect(pages.join('\n')).not.toMatch(/\S… *│/);
  },
);
