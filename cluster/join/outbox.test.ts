import { ApiError } from 'course/kit';
import { expect, it } from 'vitest';
import { Outbox, type Report } from './outbox.ts';

const refusal = (code: number) => new ApiError({ code, message: `refused with ${code}` });
const event = (text: string): Report => ({ what: 'event', pod: 'web-1', call: { text } });

/** Sends the reports to an apiserver that fails so many times, and lets five minutes pass. */
async function play(error: Error, failures: number, reports = [event('first')]) {
  const seen = { tries: [] as number[], written: [] as unknown[], printed: [] as string[] };
  let seconds = 0;
  const call = async (body: unknown) => {
    if (seen.tries.push(seconds) <= failures) throw error;
    seen.written.push(body);
  };
  const outbox = new Outbox(
    { call },
    (text) => seen.printed.push(text),
    () => seconds * 1000,
  );
  for (const report of reports) await outbox.send(report);
  for (; seconds < 300; seconds++) await outbox.retry();
  return seen;
}

it.each([new Error('socket hang up'), refusal(409), refusal(429), refusal(503)])(
  'an event is written later after "%s"',
  async (error) => {
    expect(await play(error, 2)).toEqual({
      tries: [0, 1, 3],
      written: [{ text: 'first' }],
      printed: [],
    });
  },
);

it('an event that fails for a minute is given up, and a line says why', async () => {
  const { tries, printed } = await play(refusal(503), 100);
  expect(tries.at(-1)).toBe(61);
  expect(printed).toEqual(["Couldn't write the event for web-1: refused with 503"]);
});

it('missing rights are told at once', async () => {
  const printed = ["Couldn't write the event for web-1: refused with 403"];
  expect(await play(refusal(403), 100)).toMatchObject({ tries: [0], printed });
});

it.each([404, 409])('a Pod that is gone or has moved on (%i) needs no line', async (code) => {
  expect((await play(refusal(code), 100)).printed).toEqual([]);
});

it('an old report never follows a newer one', async () => {
  const { written } = await play(refusal(503), 1, [event('first'), event('second')]);
  expect(written).toEqual([{ text: 'second' }]);
});
