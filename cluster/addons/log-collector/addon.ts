import { setTimeout as wait } from 'node:timers/promises';
import { msg } from '../../../text/messages.ts';
import type { CollectLogsResponse } from '../../kubernetes/components/log-collector/request.ts';
import type { Addon } from '../addon.ts';
import { Collector } from './collector.ts';

const pollIntervalMs = 500;
/** The delay after a failure in the learner's code or on disk. */
const retryDelayMs = 5000;

/**
 * The add-on that collects the logs of all Pods, so that they can still be read after the Pods are
 * deleted.
 */
export const logCollector: Addon = {
  name: msg('Logs'),
  id: 'log-collector',
  async open({ callComponent, machines, folder }) {
    const collector = new Collector({
      folder,
      logs: machines.logs,
      callCore: async (request) =>
        (await callComponent('log collector', request)) as CollectLogsResponse,
    });
    const abortController = new AbortController();
    const { signal } = abortController;
    const loop = (async () => {
      while (!signal.aborted) {
        const delayMs = await collector.collect().then(
          () => pollIntervalMs,
          () => retryDelayMs,
        );
        await wait(delayMs, undefined, { signal }).catch(() => {});
      }
      collector.close();
    })();
    return {
      use: 'npx course cluster logs --since 10m',
      close() {
        abortController.abort();
        return loop;
      },
    };
  },
};
