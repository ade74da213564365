// Tries: submits a truncated file with invalid bytes.
// Verdict: failed
// Its text, 1 times: export class Notebook { \u0000 \ufffd write(key
export {};
