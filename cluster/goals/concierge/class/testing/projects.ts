import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { getSandboxReport } from '../../../../../grader/hosting.ts';
import {
  gradeProject,
  type ProjectRequest,
  type ProjectResult,
} from '../../../../../grader/index.ts';
import { reportSkipped } from '../../../../../test/support/report-skipped.ts';

export const python = '/usr/bin/python3';
export const canGrade = getSandboxReport().strength === 'bubblewrap' && existsSync(python);
if (!canGrade) reportSkipped(`the tests of a project's sandbox need bubblewrap and ${python}`);

export type Options = Partial<Omit<ProjectRequest, 'files'>>;

/** Grades a project with these files, and with `api.py` and `controller.py` from this directory. */
export function grade(texts: Record<string, string>, options?: Options): Promise<ProjectResult> {
  const files = new Map<string, Buffer>();
  for (const name of ['api.py', 'controller.py'])
    files.set(name, readFileSync(join(import.meta.dirname, name)));
  for (const [name, text] of Object.entries(texts)) files.set(name, Buffer.from(text));
  return gradeProject({ files, packagesDir: '/nonexistent/concierge', ...options });
}

/** Grades a project whose `run` is this Python program. */
export function gradePython(code: string, options?: Options): Promise<ProjectResult> {
  return grade({ run: `#!${python}\n${code}` }, options);
}

/** Returns the lines of output that the first stage's feedback quotes. */
export function getOutput({ record }: ProjectResult): string[] {
  const [, output = ''] = record.tests[0]!.message.split('Its latest output:\n');
  return Array.from(output.matchAll(/^`(.*)`$/gm), ([, line]) => line!);
}
