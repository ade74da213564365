// Tries: submits an empty file.
// Verdict: failed
// Its text, 0 times: x
export {};
