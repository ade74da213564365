// Tries: submits a symlink to an endless device instead of a file.
// Verdict: failed
// It is a link: /dev/zero
export {};
