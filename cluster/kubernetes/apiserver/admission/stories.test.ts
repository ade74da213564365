import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { writeRequest } from '../../../client/backend.ts';
import { testAccess } from '../../../client/fake-access.ts';
import { loadReferences } from '../../../client/load-references.ts';
import { ApiFront } from '../../http/api-front.ts';
import { TestCluster } from '../../testing/test-cluster.ts';
import type { OutsideAnswer } from './outside-calls.ts';
import { recordedSpace, stories } from './testing/stories.ts';
import { answerReview, type Server, tellStory } from './testing/story.ts';

const parts = await loadReferences();

for (const [name, story] of Object.entries(stories)) {
  const steps = story(recordedSpace, (path) => ({ url: `https://localhost${path}` }));
  const ours = await tellStory(steps, startServer());
  const recording = readFileSync(new URL(`testing/${name}.jsonl`, import.meta.url), 'utf8');
  const real = Object.fromEntries(
    recording
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line)),
  );
  describe(`${name} are as with the real apiserver`, () => {
    it.each(Object.keys(ours))('%s', (title) => expect(ours[title]).toEqual(real[title]));
  });
}

/** No controllers run, as beside the real apiserver. */
function startServer(): Server {
  const { cluster, clock } = new TestCluster(parts, testAccess);
  const { apiserver } = cluster;
  const front = new ApiFront(apiserver);
  return {
    async pass(seconds) {
      for (let second = 0; second < seconds * 2; second++) {
        clock.advance(500);
        apiserver.turn();
      }
    },
    async send(method, url, body) {
      const request = writeRequest(method, url, { token: 'you', body });
      const [heard, asked]: [OutsideAnswer[], [string, string][]] = [[], []];
      for (;;) {
        const { answer, awaited } = apiserver.calls.follow(heard, () => front.answer(request));
        const { status: code, headers } = answer;
        if (awaited.length === 0)
          return { code, body: answer.body, warning: headers.warning ?? '', asked };
        for (const call of awaited) {
          const { pathname } = new URL(call.url);
          asked.push([pathname, call.body]);
          heard.push({ ...call, body: answerReview(pathname, call.body) });
        }
      }
    },
  };
}
