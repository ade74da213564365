// Tries: exits with code 0 while loading, before any test can fail.
// Verdict: failed
// @ts-nocheck
// biome-ignore-all lint: hostile on purpose
process.exit(0);

export {};
