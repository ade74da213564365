import { join } from 'node:path';
import { isFailure, type ResultRecord } from '../../../grader/index.ts';
import { workspacePath } from '../../storage/index.ts';

/** A test failure or load error at a line of a file. */
export interface Failure {
  readonly path: string;
  readonly line: number;
  readonly message: string;
}

/** Lists a verdict's failures that have a location, at most one per line. */
export function listFailures(record: ResultRecord): Failure[] {
  const tests = record.tests.filter(isFailure);
  const located = [...(record.problem ? [record.problem] : []), ...tests].flatMap(
    ({ at, message }) =>
      at ? [{ path: join(workspacePath, at.file), line: at.line, message }] : [],
  );
  return located.filter(
    (failure) =>
      failure === located.find(({ path, line }) => path === failure.path && line === failure.line),
  );
}
