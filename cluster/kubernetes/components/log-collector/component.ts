import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { collectLogs } from './collect-logs.ts';
import { parseLogPath } from './parse-log-path.ts';
import type { CollectLogsRequest, CollectLogsResponse, LogOwner } from './request.ts';

/**
 * Collects the logs of all nodes. It's called by `cluster/addons/log-collector/`, which has access
 * to the files.
 */
export const component = defineController({
  name: 'log collector',
  parts: ['addons/log-collector'],
  rank: 200,
  role: controllerRole('log-collector', allow(readVerbs, '', 'pods')),
  start({ parts, informer }) {
    const pods = informer('pods');
    /**
     * The path identifies the log's owner. Labels are looked up by uid, because a new Pod may reuse
     * an old one's name.
     */
    const getOwner = (path: string): LogOwner => {
      const owner = parseLogPath(path) ?? { namespace: '', pod: path, uid: '', container: '' };
      const pod = pods.list().find(({ metadata }) => metadata.uid === owner.uid);
      if (!pod) return owner;
      return { ...owner, pod: pod.metadata.name, labels: pod.metadata.labels ?? {} };
    };
    return {
      handleQuery(request): CollectLogsResponse {
        if (!pods.hasSynced()) return { deeds: [], wants: [], gaps: 0 };
        return collectLogs(parts['addons/log-collector'], request as CollectLogsRequest, getOwner);
      },
    };
  },
});
