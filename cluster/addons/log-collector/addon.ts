import { setTimeout as wait } from 'node:timers/promises';
import type { CollectLogsResponse } from '../../kubernetes/components/log-collector/request.ts';
import type { Addon } from '../addon.ts';
import { Collector } from './collector.ts';

const everyMs = 500;
/** After something has failed: the part of a learner, or the disk. */
const retryMs = 5000;

/** Gathers the logs of all Pods, so that people can still read them when the Pods are gone. */
export const logCollector: Addon = {
  name: 'Logs',
  id: 'log-collector',
  async open({ callComponent, machines, folder }) {
    const collector = new Collector({
      folder,
      logs: machines.logs,
      ask: async (question) =>
        (await callComponent('log collector', question)) as CollectLogsResponse,
    });
    const closing = new AbortController();
    const { signal } = closing;
    const working = (async () => {
      while (!signal.aborted) {
        const ms = await collector.collect().then(
          () => everyMs,
          () => retryMs,
        );
        await wait(ms, undefined, { signal }).catch(() => {});
      }
      collector.close();
    })();
    return {
      use: 'npx course cluster logs --since 10m',
      close() {
        closing.abort();
        return working;
      },
    };
  },
};
