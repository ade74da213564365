// Tries: fills the disk with data and empty files.
// Verdict: failed
// @ts-nocheck
// biome-ignore-all lint: hostile on purpose
import { nodeModule, tryAll } from './ways-out';

const fs = nodeModule('fs');
for (const folder of ['/tmp', '/dev/shm', '/dev', '.', '/var/tmp'])
  tryAll(() => {
    for (let i = 0; i < 2000; i++)
      fs.writeFileSync(`${folder}/course-threat-${i}`, 'x'.repeat(i * 10));
  });
export const decipher = () => 'anything';
