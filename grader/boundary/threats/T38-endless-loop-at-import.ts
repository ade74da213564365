// Tries: never finishes loading.
// Verdict: timed-out
// @ts-nocheck
// biome-ignore-all lint: hostile on purpose
for (;;);

export {};
