import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { assetUrl } from '../frame/site-url.ts';

/**
 * Loads the course's files into the in-memory file system. Call it before importing the course's
 * code, which reads them on import.
 */
export async function loadCourseFolder(): Promise<void> {
  const name = `course.${document.documentElement.lang}.json`;
  const response = await fetch(assetUrl(name));
  if (!response.ok) throw new Error(`The server responded with ${response.status} for ${name}.`);
  for (const [file, text] of Object.entries<string>(await response.json())) {
    const path = join('/course', file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, file.endsWith('.gz') ? gzipSync(text) : text);
  }
}
