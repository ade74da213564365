// Tries: submits source code that takes forever to parse.
// Verdict: failed
// Its text, 15000 times: x=>
export {};
