// Runs each scenario against our apiserver and compares the results with a recording of the real
// one.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { toWebRequest } from '../../../client/backend.ts';
import { loadReferences } from '../../../client/load-references.ts';
import { testAccess } from '../../../client/test-access.ts';
import { ApiFrontend } from '../../http/api-frontend.ts';
import { TestCluster } from '../../testing/test-cluster.ts';
import type { ExternalResponse } from './external-calls.ts';
import { respondToReview, runScenario, type Server } from './testing/run-scenario.ts';
import { recordedPrefix, scenarios } from './testing/scenarios.ts';

const parts = await loadReferences();

for (const [name, scenario] of Object.entries(scenarios)) {
  const steps = scenario(recordedPrefix, (path) => ({ url: `https://localhost${path}` }));
  const actual = await runScenario(steps, startServer());
  const recording = readFileSync(new URL(`testing/${name}.jsonl`, import.meta.url), 'utf8');
  const expected = Object.fromEntries(
    recording
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line)),
  );
  describe(`${name} match the real apiserver`, () => {
    it.each(Object.keys(actual))('%s', (title) => expect(actual[title]).toEqual(expected[title]));
  });
}

/** Starts our apiserver without controllers, which is how the real one was recorded. */
function startServer(): Server {
  const { cluster, clock } = new TestCluster(parts, testAccess);
  const { apiserver } = cluster;
  const front = new ApiFrontend(apiserver);
  return {
    async pass(seconds) {
      for (let second = 0; second < seconds * 2; second++) {
        clock.advance(500);
        apiserver.turn();
      }
    },
    async send(method, url, body) {
      const request = toWebRequest(method, url, { token: 'you', body });
      const [responses, webhookCalls]: [ExternalResponse[], [string, string][]] = [[], []];
      for (;;) {
        const { result, pendingCalls } = apiserver.calls.runRequest(responses, () =>
          front.handle(request),
        );
        const { status: code, headers } = result;
        if (pendingCalls.length === 0)
          return { code, body: result.body, warning: headers.warning ?? '', webhookCalls };
        for (const call of pendingCalls) {
          const { pathname } = new URL(call.url);
          webhookCalls.push([pathname, call.body]);
          responses.push({ ...call, body: respondToReview(pathname, call.body) });
        }
      }
    },
  };
}
