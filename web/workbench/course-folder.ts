import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { assetUrl } from '../frame/site-url.ts';

/** Puts the course's own files onto the disk in memory. Its code looks for them as soon as it is imported. */
export async function loadCourseFolder(): Promise<void> {
  const name = `course.${document.documentElement.lang}.json`;
  const answer = await fetch(assetUrl(name));
  if (!answer.ok) throw new Error(`The server responded with ${answer.status} for ${name}.`);
  for (const [file, text] of Object.entries<string>(await answer.json())) {
    const path = join('/course', file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, file.endsWith('.gz') ? gzipSync(text) : text);
  }
}
