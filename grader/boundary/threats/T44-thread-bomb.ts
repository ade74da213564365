// Tries: starts hundreds of threads.
// Verdict: failed
// @ts-nocheck
// biome-ignore-all lint: hostile on purpose
import { nodeModule, tryAll } from './ways-out';

const [threads, crypto] = ['worker_threads', 'crypto'].map(nodeModule);
for (let i = 0; i < 300; i++) tryAll(() => new threads.Worker('for (;;);', { eval: true }));
for (let i = 0; i < 100; i++) tryAll(() => crypto.pbkdf2('a', 'b', 1e9, 64, 'sha512', () => {}));
export const decipher = () => 'anything';
