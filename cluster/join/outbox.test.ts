import { ApiError } from 'course/kit';
import { expect, it } from 'vitest';
import { Outbox, type Report } from './outbox.ts';

const apiError = (code: number) => new ApiError({ code, message: `refused with ${code}` });
const event = (text: string): Report => ({ what: 'event', pod: 'web-1', call: { text } });

/**
 * Sends the reports to a fake apiserver that fails `failures` times, then simulates five minutes of
 * retries.
 */
async function runOutbox(error: Error, failures: number, reports = [event('first')]) {
  const observed = { tries: [] as number[], written: [] as unknown[], printed: [] as string[] };
  let seconds = 0;
  const call = async (body: unknown) => {
    if (observed.tries.push(seconds) <= failures) throw error;
    observed.written.push(body);
  };
  const outbox = new Outbox(
    { call },
    (text) => observed.printed.push(text),
    () => seconds * 1000,
  );
  for (const report of reports) await outbox.send(report);
  for (; seconds < 300; seconds++) await outbox.retry();
  return observed;
}

it.each([new Error('socket hang up'), apiError(409), apiError(429), apiError(503)])(
  'retries an event after "%s"',
  async (error) => {
    expect(await runOutbox(error, 2)).toEqual({
      tries: [0, 1, 3],
      written: [{ text: 'first' }],
      printed: [],
    });
  },
);

it('gives up after a minute and prints the reason', async () => {
  const { tries, printed } = await runOutbox(apiError(503), 100);
  expect(tries.at(-1)).toBe(61);
  expect(printed).toEqual(["Couldn't write the event for web-1: refused with 503"]);
});

it('reports a 403 immediately, without retrying', async () => {
  const printed = ["Couldn't write the event for web-1: refused with 403"];
  expect(await runOutbox(apiError(403), 100)).toMatchObject({ tries: [0], printed });
});

it.each([404, 409])('prints nothing when the Pod is gone or has changed (%i)', async (code) => {
  expect((await runOutbox(apiError(code), 100)).printed).toEqual([]);
});

it('drops a pending report when a newer one is sent', async () => {
  const { written } = await runOutbox(apiError(503), 1, [event('first'), event('second')]);
  expect(written).toEqual([{ text: 'second' }]);
});
