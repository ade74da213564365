import { existsSync } from 'node:fs';
import { findOnPath } from '../../grader/sandbox/host.ts';
import { reportSkipped } from './report-skipped.ts';

export const testImageFolder = '/usr/local/share/course-test-images';

/** Returns where `scripts/build-test-images.sh` saves an image such as `shop:1`. */
export function getArchive(image: string): string {
  return `${testImageFolder}/${image.replace(':', '-')}.tar`;
}

/** Reports a skip unless these images have been built. */
export function hasImages(...images: string[]): boolean {
  const missing = images.filter((image) => !existsSync(getArchive(image)));
  if (missing.length > 0)
    reportSkipped(`scripts/build-test-images.sh hasn't built ${missing.join(', ')} here`);
  return missing.length === 0;
}

/** Reports a skip unless these programs are on the PATH. */
export function hasPrograms(...programs: string[]): boolean {
  const missing = programs.filter((program) => !findOnPath(program));
  if (missing.length > 0) reportSkipped(`the PATH has no ${missing.join(', ')}`);
  return missing.length === 0;
}
