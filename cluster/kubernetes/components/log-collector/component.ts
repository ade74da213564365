import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { collectLogs } from './collect-logs.ts';
import { readLogPath } from './log-owner.ts';
import type { LogAnswer, LogOwner, LogQuestion } from './question.ts';

/** Reads the logs of all nodes. What has the files asks it: `cluster/addons/log-collector/`. */
export const component = defineController({
  name: 'log collector',
  parts: ['addons/log-collector'],
  rank: 200,
  role: controllerRole('log-collector', allow(readVerbs, '', 'pods')),
  tells: {},
  start({ parts, informer }) {
    const pods = informer('pods');
    /** The name from the path tells whose log it is, and the uid whose labels: a new Pod can have the name of an old one. */
    const ownerOf = (path: string): LogOwner => {
      const owner = readLogPath(path) ?? { namespace: '', pod: path, uid: '', container: '' };
      const pod = pods.list().find(({ metadata }) => metadata.uid === owner.uid);
      if (!pod) return owner;
      return { ...owner, pod: pod.metadata.name, labels: pod.metadata.labels ?? {} };
    };
    return {
      answer(question): LogAnswer {
        if (!pods.hasSynced()) return { deeds: [], wants: [], gaps: 0 };
        return collectLogs(parts['addons/log-collector'], question as LogQuestion, ownerOf);
      },
    };
  },
});
