import { expect, it } from 'vitest';
import { renderApp, small, type TestApp } from '../../testing/render-app.tsx';

let app: TestApp;

async function press(...keys: string[]): Promise<string> {
  app.press(...keys);
  return app.lastFrame();
}

it.each([false, true])(
  'Enter follows a field to its type, and Esc goes back (screen reader: %s)',
  async (screenReader) => {
    app = renderApp({}, small, screenReader);
    const exercise = await app.lastFrame();
    expect(await press('T')).toMatch(/PutResponse +The answer to a put\./);
    expect(await press('enter')).toContain('prevKv?: KeyValue;');
    expect(await press('enter')).toContain('Types used by PutResponse');
    expect(await press('enter')).toContain('modRevision: number;');
    expect(await press('enter')).toContain("This type doesn't use any other kit types.");
    expect(await press('esc', 'esc')).toContain('prevKv?: KeyValue;');
    expect(await press('esc', 'esc')).toBe(exercise);
  },
);

it('typing searches the whole kit, including field names', async () => {
  app = renderApp({}, small);
  await app.lastFrame();
  expect(await press('T')).not.toContain('KeyValue');
  expect(await press(...'modrevision')).toContain('▸ KeyValue');
  expect(await press('(', 'enter')).toContain('The list is empty.');
});
