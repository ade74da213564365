import { expect, test } from 'vitest';
import { Saver } from './saver.ts';

const filesOf = (texts: Record<string, string>) => new Map(Object.entries(texts));

/** Creates a saver whose writes stay pending until the test settles them. */
function createManualSaver(stored: Record<string, string>) {
  const writes: { paths: readonly string[]; resolve(): void; reject(error: Error): void }[] = [];
  const write = (paths: readonly string[]) =>
    new Promise<void>((resolve, reject) => writes.push({ paths, resolve, reject }));
  return { saver: new Saver(write, filesOf(stored)), writes };
}

test('writes only changed, created and deleted files', async () => {
  const { saver, writes } = createManualSaver({ same: '1', changed: '1', deleted: '1' });
  expect(await saver.save(filesOf({ same: '1', changed: '1', deleted: '1' }))).toBe(false);
  saver.save(filesOf({ same: '1', changed: '2', made: '' }));
  expect(writes.map(({ paths }) => paths)).toEqual([['changed', 'deleted', 'made']]);
});

test('retries a failed write with the next one', async () => {
  const { saver, writes } = createManualSaver({});
  const failed = saver.save(filesOf({ a: '1' }));
  writes[0]!.reject(new Error('full'));
  await expect(failed).rejects.toThrow('full');
  expect(saver.isSaved).toBe(false);
  const next = saver.save(filesOf({ a: '1', b: '1' }));
  writes[1]!.resolve();
  await next;
  expect([writes[1]!.paths, saver.isSaved]).toEqual([['a', 'b'], true]);
});

test('counts a change that is reverted mid-write as saved only after the second write', async () => {
  const { saver, writes } = createManualSaver({ a: '1' });
  const first = saver.save(filesOf({ a: '2' }));
  const second = saver.save(filesOf({ a: '1' }));
  writes[0]!.resolve();
  await first;
  expect(saver.isSaved).toBe(false);
  writes[1]!.resolve();
  await second;
  expect(saver.isSaved).toBe(true);
});
