import { spawnSync } from 'node:child_process';
import type { TryStep } from '../../../content/lesson.ts';
import { readLessons } from '../../../content/lessons.ts';
import { courseRoot } from '../../../grader/index.ts';
import { findClients, newest } from '../../support/clients/find-clients.ts';
import { findKubernetesBinary } from '../../support/find-kubernetes-binary.ts';
import { reportSkipped } from '../../support/report-skipped.ts';

/** A lesson that asks readers to try commands, with the steps of each of its `try` blocks. */
export interface LessonToTry {
  readonly id: string;
  readonly fences: readonly (readonly TryStep[])[];
}

const lessonsNeedingRealApiserver = ['addons/the-real-one'];
const hasRealApiserver =
  findKubernetesBinary('kube-apiserver', `the commands of ${lessonsNeedingRealApiserver}`) !==
  undefined;
const hasTools =
  spawnSync('etcdctl', ['version']).status === 0 && spawnSync('dig', ['-v']).status === 0;
if (!hasTools)
  reportSkipped('the commands of the lessons, because etcdctl or dig is not installed');

export const kubectl = (await findClients(newest))?.kubectl ?? '';

export const lessonsToTry: readonly LessonToTry[] = readLessons(courseRoot).flatMap(
  ({ id, blocks }) => {
    const fences = blocks.flatMap((block) => (block.type === 'try' ? [block.steps] : []));
    return fences.length > 0 ? [{ id, fences }] : [];
  },
);

/** Returns whether this machine has the programs that a lesson's commands need. */
export function canTry({ id }: LessonToTry): boolean {
  if (!kubectl || !hasTools) return false;
  return hasRealApiserver || !lessonsNeedingRealApiserver.includes(id);
}
