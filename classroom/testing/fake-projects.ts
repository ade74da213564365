import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot } from '../../grader/course-root.ts';
import { writeFiles } from './write-archives.ts';

const controllers = join(courseRoot, 'cluster/goals/concierge/class/testing');

/**
 * Writes a Python project into a student's folder. It breaks a rule when it meets the Key `door-N`,
 * which is in the first stage for 2, can't be repeated for 3, and is in the second stage for 7.
 * `setUp` runs first.
 */
export function writeProject(dir: string, door: number, setUp = ''): void {
  const read = (name: string) => readFileSync(join(controllers, name), 'utf8');
  writeFiles(join(dir, 'concierge'), {
    run: `#!/bin/sh -e\n${setUp}\nexec python3 controller.py door-${door}\n`,
    'api.py': read('api.py'),
    'controller.py': read('controller.py'),
  });
}
