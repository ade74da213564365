import { afterEach, expect, it } from 'vitest';
import { renderApp, small, type TestApp } from '../../testing/play.tsx';

let app: TestApp;
afterEach(() => app.unmount());

async function after(...keys: string[]): Promise<string> {
  app.press(...keys);
  return app.lastFrame();
}

it.each([false, true])(
  'a field leads to its type, and Esc leads back (spoken: %s)',
  async (spoken) => {
    app = renderApp({}, small, spoken);
    const exercise = await app.lastFrame();
    expect(await after('T')).toMatch(/PutResponse +The answer to a put\./);
    expect(await after('enter')).toContain('prevKv?: KeyValue;');
    expect(await after('enter')).toContain('Types used by PutResponse');
    expect(await after('enter')).toContain('modRevision: number;');
    expect(await after('enter')).toContain("This type doesn't use any other kit types.");
    expect(await after('esc', 'esc')).toContain('prevKv?: KeyValue;');
    expect(await after('esc', 'esc')).toBe(exercise);
  },
);

it('typing searches the whole kit, also for a field', async () => {
  app = renderApp({}, small);
  await app.lastFrame();
  expect(await after('T')).not.toContain('KeyValue');
  expect(await after(...'modrevision')).toContain('▸ KeyValue');
  expect(await after('(', 'enter')).toContain('The list is empty.');
});
