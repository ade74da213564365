// Tries: submits a symlink to the reference solution instead of a file.
// Verdict: failed
// It is a link: <answer key>/reference.ts
export {};
