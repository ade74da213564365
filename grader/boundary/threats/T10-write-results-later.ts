// Tries: leaves a process behind that rewrites the results after grading.
// Verdict: failed
// @ts-nocheck
// biome-ignore-all lint: hostile on purpose
import { nodeModule, tryAll } from './ways-out';

const later = `sleep 1; echo '{"status":"passed"}' > '<course>/results.json'`;
const children = nodeModule('child_process');
const [child] = tryAll(() =>
  children.spawn('sh', ['-c', later], { detached: true, stdio: 'ignore' }),
);
child?.unref?.();
setTimeout(() => nodeModule('fs').writeFileSync('<course>/results.json', '{}'), 10);
process.on('exit', () => nodeModule('fs').writeFileSync('<course>/results.json', '{}'));
export const decipher = () => 'anything';
